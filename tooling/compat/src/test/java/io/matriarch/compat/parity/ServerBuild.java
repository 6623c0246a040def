package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.process.ProcessCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A product under test, with its name in the results.
 *
 * @param launcher the {@code bin/matriarch} of an unpacked tarball, or empty for ZooKeeper
 */
public record ServerBuild(String name, Optional<Path> launcher, List<String> jvmFlags) {
    static final String REFERENCE = "zookeeper";

    private static final String FIRST_TIER_ONLY = "-XX:TieredStopAtLevel=1";

    private static final List<String> LIGHT_ZOOKEEPER = List.of(
            FIRST_TIER_ONLY,
            "-XX:Tier3InvocationThreshold=2000",
            "-XX:Tier3MinInvocationThreshold=1000",
            "-XX:Tier3CompileThreshold=10000",
            "-XX:Tier3BackEdgeThreshold=20000");

    /** The launcher multiplies the thresholds for the JDK's code, so higher ones would leave TLS in the interpreter. */
    private static final List<String> LIGHT_MATRIARCH = List.of(FIRST_TIER_ONLY, "-Dmatriarch.rehearsal=false");

    /** Returns ZooKeeper with the options of zkServer.sh. JMX is off, as with {@code JMXDISABLE=true}, which makes a start cheaper. */
    static ServerBuild zooKeeper(String name, List<String> moreFlags) {
        return new ServerBuild(
                name,
                Optional.empty(),
                Stream.concat(
                                Stream.of("-XX:+HeapDumpOnOutOfMemoryError", "-XX:OnOutOfMemoryError=kill -9 %p"),
                                moreFlags.stream())
                        .toList());
    }

    /** Returns Matriarch with the defaults of its launcher, after creating the class archive that a first start would create. */
    public static ServerBuild matriarch(String name, Path launcher) {
        String command = ProcessCommand.of(launcher.toString(), "server")
                .withJavaHome()
                .env("MATRIARCH_DRY_RUN", "true")
                .run()
                .output();
        if (!command.contains("-XX:SharedArchiveFile") && !command.contains("-XX:AOTCache")) {
            ProcessCommand.of(launcher.toString(), "prepare")
                    .withJavaHome()
                    .env("MATRIARCH_ARCHIVE_KIND", "server")
                    .run(Duration.ofMinutes(5))
                    .checked();
        }
        return new ServerBuild(name, Optional.of(launcher), List.of());
    }

    /** Returns a copy whose JVM compiles little. The servers need less CPU time, but not that of production. */
    public ServerBuild withLightJit() {
        List<String> light = launcher.isPresent() ? LIGHT_MATRIARCH : LIGHT_ZOOKEEPER;
        return new ServerBuild(
                name, launcher, Stream.concat(jvmFlags.stream(), light.stream()).toList());
    }

    boolean hasLightJit() {
        return jvmFlags.contains(FIRST_TIER_ONLY);
    }

    EnsembleOptions options(Path directory, int count) {
        EnsembleOptions options = EnsembleOptions.of(
                        directory, launcher.isPresent() ? Flavor.MATRIARCH : Flavor.APACHE, count)
                .withHeapMegabytes(0)
                .withJvmFlag("-Xmx1000m");
        for (String flag : jvmFlags) {
            options = options.withJvmFlag(flag);
        }
        return launcher.map(options::withLauncher).orElse(options);
    }
}
