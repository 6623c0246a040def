package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Creates a class archive (CDS) for ZooKeeper. Matriarch's launcher uses one, and server starts are most of a trial's CPU time. */
final class ZooKeeperArchive {
    private static final String CLASS_LIST = "classes.log";
    private static final String TRAINING = "voters=2 observers=0 tls=quorum tick=2000 latency=0 members=reconfig:";

    private ZooKeeperArchive() {}

    /** Returns the archive for this JVM and these jars, which is kept between runs. */
    static Path prepare(SharedFixtures fixtures) throws IOException {
        Path jars = Installation.apacheLibrary();
        Path directory = Files.createDirectories(
                Installation.home().orElseThrow().resolve("tooling/compat/target/class-archives"));
        Path archive;
        try (Stream<Path> files = Files.list(jars)) {
            long version = files.mapToLong(jar -> jar.toFile().lastModified()).sum();
            archive = directory.resolve("parity-" + Runtime.version() + "-" + Long.toHexString(version) + ".jsa");
        }
        if (!Files.exists(archive)) {
            Path list = Files.write(fixtures.directory().resolve(CLASS_LIST), loadedClasses(fixtures));
            Path written = Files.createTempFile(directory, "parity", ".new");
            ProcessCommand.of(ProcessCommand.JAVA, "-Xshare:dump", "-Xmx1000m", "-XX:SharedClassListFile=" + list)
                    .arguments(
                            "-XX:SharedArchiveFile=" + written,
                            "-cp",
                            jars.resolve("*").toString())
                    .run(Duration.ofMinutes(5))
                    .checked();
            Files.move(written, archive, StandardCopyOption.ATOMIC_MOVE);
        }
        return archive;
    }

    private static Set<String> loadedClasses(SharedFixtures fixtures) throws IOException {
        Path logs = fixtures.directory().resolve("training");
        ServerBuild build = ServerBuild.zooKeeper("training", List.of("-XX:DumpLoadedClassList=" + CLASS_LIST));
        if (!new SequenceTrial(fixtures, build, EventSequence.parse(TRAINING), logs)
                .run("training", 1)
                .hasValues()) {
            throw new IllegalStateException(
                    "ZooKeeper does not start:\n" + Files.readString(logs.resolve(Timeline.FILE)));
        }
        Set<String> classes = new LinkedHashSet<>();
        for (String server : List.of("server1", "server2")) {
            List<String> lines = Files.readAllLines(logs.resolve(server).resolve(CLASS_LIST));
            // The ids of two lists conflict, and the last line of a killed process may be incomplete.
            lines.subList(0, lines.size() - 1).forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return classes;
    }
}
