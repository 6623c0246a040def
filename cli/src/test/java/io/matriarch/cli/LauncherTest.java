package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/matriarch} in a directory that looks built, with a program in the JVM's place that records its arguments. */
@VerifyTier
class LauncherTest {
    private static final Duration BOUND = Duration.ofSeconds(30);

    /** Writes the archive of classes that it is asked for, as the JVM does, and its arguments. */
    private static final String RECORDER = """
            #!/bin/sh
            for word in "$@"; do
                case $word in -XX:*=*.new) : > "${word#*=}" ;; esac
            done
            printf '%s\\n' "$@" > "$RECORD"
            """;

    @TempDir
    Path directory;

    private final Map<String, String> environment =
            new HashMap<>(Map.of("JAVA_TOOL_OPTIONS", "", "JDK_JAVA_OPTIONS", "", "_JAVA_OPTIONS", ""));
    private Path launcher;
    private Path jdk;

    @BeforeEach
    void looksBuilt() throws IOException {
        launcher = directory.resolve("checkout/bin/matriarch");
        Files.createDirectories(launcher.getParent());
        Files.copy(Path.of("../bin/matriarch"), launcher);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("checkout/dist/src")).resolve("libexec"),
                Path.of("../dist/src/libexec").toAbsolutePath());
        Path target = directory.resolve("checkout/cli/target");
        Files.createDirectories(target.resolve("launcher"));
        Files.writeString(target.resolve("launcher/stamp"), "");
        Files.writeString(target.resolve("launcher/matriarch.jar"), "classes");
        jdk = directory.resolve("jdk");
        Files.createDirectories(jdk.resolve("bin"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.writeString(jdk.resolve("bin/java"), RECORDER);
        assertThat(jdk.resolve("bin/java").toFile().setExecutable(true)).isTrue();
        // Whoever builds in these tests is told so by this, and fails.
        Path mvn = Files.createDirectories(directory.resolve("tools")).resolve("mvn");
        Files.writeString(mvn, "#!/bin/sh\n: > '" + directory.resolve("built") + "'\nexit 1\n");
        assertThat(mvn.toFile().setExecutable(true)).isTrue();
    }

    private void editSource() throws IOException {
        Path source = directory.resolve("checkout/core/src/main/Edited.java");
        Files.createDirectories(source.getParent());
        Files.writeString(source, "");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
    }

    /** A supervisor restarts them in the middle of an outage, perhaps without Maven or a network. */
    @ParameterizedTest
    @ValueSource(strings = {"server zoo.cfg", "elect --path /x -- ./service"})
    void whatSupervisorsRestart_runsTheLastBuildWhateverWasEdited(String line)
            throws IOException, InterruptedException {
        editSource();
        assertThat(run(jdk, "", line.split(" "))).containsSubsequence(line.split(" "));
        assertThat(output()).contains("using the last build", "'matriarch build'");
        assertThat(directory.resolve("built")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "help", "help demo", "demo --help", "ensemble status -h", "--version", "version"})
    void help_buildsNothing(String line) throws IOException, InterruptedException {
        editSource();
        assertThat(run(jdk, "", line.split(" "))).containsSubsequence(line.split(" "));
        assertThat(directory.resolve("built")).doesNotExist();
    }

    @Test
    void helpBeforeTheFirstBuild_needsNoJvm() throws IOException, InterruptedException {
        Files.delete(directory.resolve("checkout/cli/target/launcher/matriarch.jar"));
        assertThat(start(directory.resolve("no-jdk"), "")).isZero();
        assertThat(output()).contains("Usage: matriarch COMMAND", "matriarch build", "not built yet");
        assertThat(directory.resolve("built")).doesNotExist();
    }

    @Test
    void helpOfBenchBeforeItsBuild_namesACommandThatBuildsIt() throws IOException, InterruptedException {
        Files.delete(directory.resolve("checkout/cli/target/launcher/matriarch.jar"));
        assertThat(start(directory.resolve("no-jdk"), "", "bench", "--help")).isZero();
        assertThat(output()).contains("matriarch bench --quick").doesNotContain("matriarch build");
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "build"})
    void otherCommands_buildWhatWasEdited(String command) throws IOException, InterruptedException {
        editSource();
        assertThat(start(jdk, "", command)).isNotZero();
        assertThat(directory.resolve("built")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {".git", "../main clone/.git/worktrees/checkout"})
    void aNewCommit_makesTheBuildStale(String gitDirectory) throws IOException, InterruptedException {
        Path checkout = directory.resolve("checkout");
        Path logs = Files.createDirectories(
                checkout.resolve(gitDirectory).normalize().resolve("logs"));
        if (!gitDirectory.equals(".git")) {
            Files.writeString(checkout.resolve(".git"), "gitdir: " + logs.getParent() + "\n");
        }
        Path reflog = Files.setLastModifiedTime(Files.createFile(logs.resolve("HEAD")), FileTime.fromMillis(0));
        run(jdk, "", "version");
        assertThat(output()).doesNotContain("using the last build");

        Files.setLastModifiedTime(reflog, FileTime.from(Instant.now().plusSeconds(60)));
        run(jdk, "", "version");
        assertThat(output()).contains("using the last build");
        assertThat(start(jdk, "", "build")).isNotZero();
        assertThat(directory.resolve("built")).exists();
    }

    @Test
    void bench_ignoresTheJarOfAnEarlierVersion() throws IOException, InterruptedException {
        Path target = directory.resolve("checkout/tooling/bench/target");
        Files.createFile(Files.createDirectories(target.resolve("launcher")).resolve("stamp"));
        Files.setLastModifiedTime(Files.createFile(target.resolve("matriarch-bench-1.jar")), FileTime.fromMillis(0));
        Files.createFile(target.resolve("matriarch-bench-2.jar"));
        assertThat(String.join(" ", run(jdk, "", "bench")))
                .contains("matriarch-bench-2.jar")
                .doesNotContain("matriarch-bench-1.jar");
    }

    /** The benches name the JDK by its real path, and users by a link. */
    @Test
    void archivedClassesAreFoundByEveryNameOfTheJvm() throws IOException, InterruptedException {
        Path link = Files.createSymbolicLink(directory.resolve("default-java"), jdk);
        run(link, "", "demo");
        assertThat(run(jdk, "", "server", "zoo.cfg")).anyMatch(word -> word.startsWith("-XX:AOTCache="));
        assertThat(run(link, "", "server", "zoo.cfg")).anyMatch(word -> word.startsWith("-XX:AOTCache="));
    }

    @Test
    void archivedClassesOfAnotherJvmAreLeftAlone() throws IOException, InterruptedException {
        run(jdk, "", "demo");
        Files.writeString(jdk.resolve("bin/java"), RECORDER + "# a newer release\n");
        assertThat(run(jdk, "", "server", "zoo.cfg")).noneMatch(word -> word.startsWith("-XX:AOTCache="));
    }

    /** Within a minute a rebuilt jar has the same date and size. */
    @Test
    void archivedClassesOfAnOlderJarAreLeftAloneAndReplaced() throws IOException, InterruptedException {
        Path target = directory.resolve("checkout/cli/target/launcher");
        Path jar = target.resolve("matriarch.jar");
        Instant minute = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(120);
        Files.setLastModifiedTime(jar, FileTime.from(minute.plusSeconds(5)));
        run(jdk, "", "demo");
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(target, "*.aot")) {
            Files.setLastModifiedTime(archives.iterator().next(), FileTime.from(minute.plusSeconds(10)));
        }
        Files.setLastModifiedTime(jar, FileTime.from(minute.plusSeconds(20)));
        assertThat(run(jdk, "", "server", "zoo.cfg")).noneMatch(word -> word.startsWith("-XX:AOTCache="));
        run(jdk, "", "demo");
        assertThat(run(jdk, "", "server", "zoo.cfg")).anyMatch(word -> word.startsWith("-XX:AOTCache="));
    }

    /** The JVM refuses to start with two archives. */
    @Test
    void archiveIsUsedUnlessTheUserHasOne() throws IOException, InterruptedException {
        run(jdk, "", "demo");
        assertThat(run(jdk, "-Xmx1g", "server", "zoo.cfg"))
                .contains("-XX:+UseCompactObjectHeaders")
                .anyMatch(word -> word.matches("-XX:AOTCache=.*/cli/target/launcher/classes-[0-9]+\\.aot"));
        assertThat(run(jdk, "-Xshare:off", "server", "zoo.cfg")).noneMatch(word -> word.startsWith("-XX:AOTCache="));
    }

    @Test
    void archiveOfOneJvmOutlivesThatOfAnother() throws IOException, InterruptedException {
        run(jdk, "", "demo");
        Path other = directory.resolve("other");
        Files.createDirectories(other.resolve("bin"));
        Files.copy(jdk.resolve("release"), other.resolve("release"));
        Files.copy(jdk.resolve("bin/java"), other.resolve("bin/java"), StandardCopyOption.COPY_ATTRIBUTES);
        run(other, "", "demo");
        assertThat(run(jdk, "", "server", "zoo.cfg")).anyMatch(word -> word.startsWith("-XX:AOTCache="));
    }

    @Test
    void optionsOfTheUserComeLast() throws IOException, InterruptedException {
        List<String> words = run(jdk, "-XX:MaxNewSize=1g -Xmx2g", "server", "zoo.cfg");
        assertThat(words).containsSubsequence("-XX:MaxNewSize=96m", "-XX:MaxNewSize=1g", "-Xmx2g", "server", "zoo.cfg");
    }

    /** With a young generation of 96 MB in a heap of 128 MB, the serial collector runs out of memory at 35 MB of data. */
    @ParameterizedTest
    @CsvSource({
        "-Xmx128m, -XX:MaxNewSize=25m -XX:+UseG1GC",
        "-Xmx131072K, -XX:MaxNewSize=25m -XX:+UseG1GC",
        "-Xmx134217728, -XX:MaxNewSize=25m -XX:+UseG1GC",
        "-Xmx1g -XX:MaxHeapSize=0128m, -XX:MaxNewSize=25m -XX:+UseG1GC",
        "-Xmx128m -Xmx1G, -XX:MaxNewSize=96m -XX:+UseG1GC",
        "'', -XX:MaxNewSize=96m -XX:+UseG1GC",
        "-XX:MaxRAMPercentage=25, -XX:MaxNewSize=96m -XX:+UseG1GC",
        "-Xmxlarge, -XX:MaxNewSize=96m -XX:+UseG1GC",
        "-XX:+UseG1GC, -XX:MaxNewSize=96m -XX:+UseG1GC",
        "-XX:+UseSerialGC, -XX:NewRatio=4 -XX:+UseSerialGC",
        "-XX:+UseParallelGC -Xmx1g, -XX:MaxNewSize=96m -XX:+UseParallelGC"
    })
    void theOldGenerationHoldsAFullTreeHoweverTheHeapIsSized(String flags, String expected)
            throws IOException, InterruptedException {
        assertThat(run(jdk, flags, "server", "zoo.cfg"))
                .filteredOn(word -> word.matches("-XX:(MaxNewSize=.*|NewRatio=.*|[+]Use.*GC)"))
                .containsExactly(expected.split(" "));
    }

    /** Status 3, which ExitOnOutOfMemoryError alone would give, tells systemd not to restart the server. */
    @Test
    void aServerThatRunsOutOfMemoryIsKilledAfterTheUsersOwnCommand() throws IOException, InterruptedException {
        String kill = "-XX:OnOutOfMemoryError=kill -9 %p # the server ran out of memory: increase -Xmx";

        assertThat(run(jdk, "-XX:OnOutOfMemoryError=/notify", "server", "zoo.cfg"))
                .containsSubsequence("-XX:OnOutOfMemoryError=/notify", kill);
        assertThat(run(jdk, "-XX:-ExitOnOutOfMemoryError", "server", "zoo.cfg")).doesNotContain(kill);
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "JDK_JAVA_OPTIONS, \"-XX:+UseParallelGC\"",
        "_JAVA_OPTIONS, -XX:+UseZGC",
        "JVMFLAGS, -Da=b\t-XX:+UseG1GC",
        "JVMFLAGS, @options",
        "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=options"
    })
    void theUsersCollectorReplacesTheDefault(String variable, String value) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("options"), "-Da=b\n-XX:+UseG1GC\n");
        environment.put(variable, value);
        assertThat(run(jdk, "", "status")).doesNotContain("-XX:+UseSerialGC");
        assertThat(run(jdk, "", "shell"))
                .filteredOn("-XX:+UseG1GC"::equals)
                .hasSize(variable.equals("JVMFLAGS") && value.contains("G1") ? 1 : 0);
    }

    @Test
    void otherOptionsKeepTheDefaultCollector() throws IOException, InterruptedException {
        assertThat(run(jdk, "-XX:+UseCompressedOops -XX:+DisableExplicitGC --add-opens a/b=c", "status"))
                .contains("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkout", "installation"})
    void bothLaunchersPassTheWidthOfTheTerminal(String home) throws IOException, InterruptedException {
        Path script = Path.of("/usr/bin/script");
        assumeTrue(
                OS.LINUX.isCurrentOs() && Files.isExecutable(script),
                "needs script from util-linux for a pseudoterminal");
        Path installation = directory.resolve("installation");
        Path installed = Files.createDirectories(installation.resolve("bin")).resolve("matriarch");
        Files.copy(Path.of("../dist/src/bin/matriarch"), installed);
        assertThat(installed.toFile().setExecutable(true)).isTrue();
        Files.createFile(Files.createDirectories(installation.resolve("lib")).resolve("matriarch.jar"));
        Files.createSymbolicLink(
                installation.resolve("libexec"), Path.of("../dist/src/libexec").toAbsolutePath());
        environment.put("SHELL", "/bin/sh");
        // An installation creates its archive in the background, and that JVM would overwrite the record.
        environment.put("MATRIARCH_CLASSES", "none");

        launcher = directory.resolve(home).resolve("bin/matriarch");
        assertThat(run(jdk, "", "shell")).noneMatch(word -> word.matches("-Dmatriarch\\.(terminal|columns)=.*"));

        launcher = script;
        assertThat(run(jdk, "", "-qec", "stty cols 72 && " + home + "/bin/matriarch shell", "/dev/null"))
                .contains("-Dmatriarch.terminal=true", "-Dmatriarch.columns=72");
    }

    @Test
    void theArchiveIsCreatedWithoutTheUsersOptions() throws IOException, InterruptedException {
        Files.writeString(jdk.resolve("bin/java"), RECORDER + "echo \"[$JAVA_TOOL_OPTIONS$_JAVA_OPTIONS]\" >> seen\n");
        environment.put("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC");
        environment.put("_JAVA_OPTIONS", "-XX:+UseG1GC");
        run(jdk, "", "build");
        assertThat(Files.readAllLines(directory.resolve("seen"))).containsOnly("[]");
    }

    @Test
    void aFailedArchive_isNotTriedAgain() throws IOException, InterruptedException {
        Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\n");
        assertThat(start(jdk, "", "demo")).isZero();
        assertThat(output()).contains("could not create the class archive");
        assertThat(start(jdk, "", "demo")).isZero();
        assertThat(output()).isEmpty();
    }

    @Test
    void aSpaceInsideAnOptionIsReported() throws IOException, InterruptedException {
        assertThat(start(jdk, "-Dzookeeper.root.logger=INFO, CONSOLE", "server", "zoo.cfg"))
                .isEqualTo(1);
        assertThat(output()).contains("'CONSOLE'", "-Dzookeeper.root.logger=INFO,", "JVMFLAGS");
    }

    /** Starts a real JVM with the launcher's options, because security properties can override them. */
    @ParameterizedTest
    @CsvSource({
        "server, JVMFLAGS, -Da=b, 1 1",
        "elect, JAVA_TOOL_OPTIONS, -Dsun.net.inetaddr.ttl=60, 60 1",
        "console, JVMFLAGS, -Dsun.net.inetaddr.negative.ttl=7 -Dnetworkaddress.cache.ttl=8, 8 7",
        "server, JDK_JAVA_OPTIONS, -Djava.security.properties=own.security, 20 5"
    })
    void theDnsCacheIsShortUnlessTheUserSetsIt(String command, String variable, String value, String seconds)
            throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("own.security"),
                "networkaddress.cache.ttl=20\nnetworkaddress.cache.negative.ttl=5\n");
        environment.put(variable, value);
        List<String> words = run(jdk, "", command);
        ProcessResult probe = ProcessCommand.of(ProcessCommand.JAVA)
                .arguments(words.subList(0, words.indexOf("-cp")))
                .arguments("--add-exports=java.base/sun.net=ALL-UNNAMED", "-cp")
                .arguments(Path.of("target/test-classes").toAbsolutePath().toString(), DnsCacheProbe.class.getName())
                .in(directory)
                .env(environment)
                .separateErrors()
                .run(BOUND);
        assertThat(probe.lines()).containsExactly(seconds);
    }

    @Test
    void anAdministratorsNegativeTtlIsKept() throws IOException, InterruptedException {
        Path file = Files.createDirectories(jdk.resolve("conf/security")).resolve("java.security");
        Files.writeString(file, "#networkaddress.cache.ttl=-1\nnetworkaddress.cache.negative.ttl=10\n");
        assertThat(run(jdk, "", "server")).anyMatch(word -> word.startsWith("-Djava.security.properties="));
        Files.writeString(file, "networkaddress.cache.negative.ttl=100\n");
        assertThat(run(jdk, "", "server")).noneMatch(word -> word.startsWith("-Djava.security.properties="));
    }

    /** What the JVM was given. */
    private List<String> run(Path javaHome, String jvmFlags, String... arguments)
            throws IOException, InterruptedException {
        Path record = directory.resolve("record");
        Files.deleteIfExists(record);
        assertThat(start(javaHome, jvmFlags, arguments))
                .as(() -> "the launcher said: " + output())
                .isZero();
        return Files.readAllLines(record);
    }

    /** Runs it to its end; answers its exit code. */
    private int start(Path javaHome, String jvmFlags, String... arguments) {
        return ProcessCommand.of(launcher.toString())
                .arguments(arguments)
                .in(directory)
                .env("JAVA_HOME", javaHome.toString())
                .env("JVMFLAGS", jvmFlags)
                .env(environment)
                .withoutEnv("MATRIARCH_BUILD"::equals)
                .env("RECORD", directory.resolve("record").toString())
                .firstOnPath(directory.resolve("tools"))
                .outputTo(directory.resolve("output"))
                .run(BOUND)
                .exitCode();
    }

    private String output() {
        try {
            return Files.readString(directory.resolve("output"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
