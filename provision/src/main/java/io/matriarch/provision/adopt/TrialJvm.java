package io.matriarch.provision.adopt;

import io.matriarch.provision.check.ServerJvm;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The JVM that a {@link StartCommand} starts, as the launcher reports it in place of its last step. See exec_jvm in environment.sh.
 *
 * @param exports a script that restores the JVM's environment
 * @param options all options, including the class path and those from variables and files
 */
public record TrialJvm(
        ServerUser user, Path directory, String exports, String java, List<String> options, String zooCfg)
        implements ServerJvm {
    private static final String MARKER = "\0matriarch-trial\0";
    private static final int MAX_ERROR_LINES = 4;

    /** Options that would bind a port of the running server, write to one of its files or run one of its hooks. */
    private static final Pattern WITHHELD = Pattern.compile(
            "-Dcom\\.sun\\.management.*|-D(logback\\.configurationFile|java\\.util\\.logging\\.config\\.file)=.*|-Xloggc:.*"
                    + "|-XX:(On\\w*Error|StartFlightRecording|FlightRecorderOptions|Flags|LogFile|ErrorFile|PerfDataSaveFile"
                    + "|ArchiveClassesAtExit|AOTCacheOutput|DumpLoadedClassList|AllocateHeapAt)\\b.*"
                    + "|-XX:\\+(ManagementServer|HeapDump\\w+|CrashOnOutOfMemoryError|LogVMOutput|LogCompilation|PerfDataSaveToFile"
                    + "|AutoCreateSharedArchive|AlwaysPreTouch|UseLargePages)",
            Pattern.DOTALL);

    /** Withheld options whose file must be readable, or else the JVM exits. */
    private static final Pattern READS =
            Pattern.compile("^-(?:javaagent:|agentpath:|Dcom\\.sun\\.management\\.[\\w.]*\\.file=)([^=]+)");

    private static final Pattern WRITES =
            Pattern.compile("^-Xlog(?:gc|:[^:]*):(?!stdout|stderr)(?:file=)?\"?([^:\"]+)");

    /** Runs the scripts of the command as {@code user}. */
    static TrialJvm of(String commandLine, ServerUser user, FileGuard guard) throws TrialException {
        ServerUser.ScriptResult result = user.run("export MATRIARCH_TRIAL=yes MATRIARCH_BUILD=never\n" + commandLine);
        int start = result.output().indexOf(MARKER);
        List<String> fields = start < 0
                ? List.of()
                : List.of(result.output().substring(start + MARKER.length()).split("\0", -1));
        int classPath = fields.lastIndexOf("-cp");
        if (result.exitCode() != 0 || classPath < 6 || classPath + 4 >= fields.size()) {
            List<String> lines = result.output()
                    .substring(0, start < 0 ? result.output().length() : start)
                    .lines()
                    .toList();
            String last = String.join(" ", lines.subList(Math.max(0, lines.size() - MAX_ERROR_LINES), lines.size()));
            throw TrialException.failed(
                    "The start command fails as user " + user.name() + ": " + OptionWords.shownOutput(last));
        }
        Path directory = Path.of(fields.get(0));
        List<String> options = OptionWords.effective(
                fields.subList(6, classPath + 2),
                Map.of(
                        "JAVA_TOOL_OPTIONS",
                        fields.get(2),
                        "JDK_JAVA_OPTIONS",
                        fields.get(3),
                        "_JAVA_OPTIONS",
                        fields.get(4)),
                file -> read(user, guard, directory.resolve(file)));
        TrialJvm jvm =
                new TrialJvm(user, directory, fields.get(1), fields.get(5), options, fields.get(fields.size() - 2));
        for (Path code : jvm.code()) {
            guard.check(code);
        }
        return jvm;
    }

    /** Rejects a file through which another user could run code in the trial. */
    interface FileGuard {
        void check(Path file) throws TrialException;
    }

    private static String read(ServerUser user, FileGuard guard, Path file) throws TrialException {
        guard.check(file);
        ServerUser.ScriptResult text = user.run("cat " + ShellWords.quoted(file));
        if (text.exitCode() != 0) {
            throw TrialException.failed(
                    "User " + user.name() + " cannot read the JVM options in " + file + ". Check its path and mode.");
        }
        return text.output();
    }

    /** Returns the programs, libraries and login modules of this JVM, except for those that the caller is already running. */
    private List<Path> code() {
        Path ownJava = Path.of(System.getProperty("java.home"), "bin", "java");
        Path ownJar = Path.of(System.getProperty("java.class.path").split(":", -1)[0]);
        Stream<String> libraries = options.stream()
                .filter(
                        option -> option.matches(
                                "(--class-path=|--module-path=|-Xbootclasspath/a:|-Djava\\.(library\\.path|security\\.auth\\.login\\.config)=).*"))
                .flatMap(option -> Stream.of(option.split("=+|:", -1)).skip(1));
        return Stream.concat(Stream.of(java), libraries)
                .map(directory::resolve)
                .flatMap(path -> Stream.concat(
                        Stream.of(path),
                        TextFile.entries(path.endsWith("*") ? path.resolveSibling(".") : path).stream()
                                .filter(entry -> Files.isDirectory(entry)
                                        || entry.toString().matches(".*\\.(jar|class|so)"))))
                .filter(path -> !TextFile.isSame(path, ownJava) && !TextFile.isSame(path, ownJar))
                .toList();
    }

    /** Returns a copy with these heap options in place of its own. */
    TrialJvm withHeap(List<String> heap) {
        List<String> resized = Stream.concat(
                        options.stream().filter(option -> !JvmOptions.isHeap(option)), heap.stream())
                .toList();
        return new TrialJvm(user, directory, exports, java, resized, zooCfg);
    }

    /** Tests the files of the options that the trial withholds. */
    List<String> fileProblems() throws TrialException {
        List<String> problems = new ArrayList<>();
        Path logs = directory
                .resolve(JvmOptions.of(options).properties().getOrDefault("zookeeper.log.dir", ""))
                .normalize();
        boolean authenticates = !options.contains("-Dcom.sun.management.jmxremote.authenticate=false");
        for (String option : options) {
            Matcher reads = READS.matcher(option);
            Matcher writes = WRITES.matcher(option);
            if (reads.find() && (authenticates || !option.matches("-D.*\\.(password|access)\\.file=.*"))) {
                require("-r", directory.resolve(reads.group(1)), option, problems);
            } else if (writes.find()) {
                Path file = directory.resolve(writes.group(1));
                Path needed =
                        Files.exists(file) ? file : file.resolveSibling(".").normalize();
                // zkServer.sh creates the log directory.
                if (Files.exists(needed) || !needed.equals(logs)) {
                    require("-w", needed, option, problems);
                }
            }
        }
        return problems;
    }

    private void require(String test, Path file, String option, List<String> problems) throws TrialException {
        if (user.run("test " + test + " " + ShellWords.quoted(file)).exitCode() != 0) {
            problems.add("The JVM would not start with " + OptionWords.shown(option) + ", because user " + user.name()
                    + " cannot " + (test.equals("-r") ? "read " : "write to ") + file
                    + ". Correct the path or its mode, or remove the option.");
        }
    }

    /** Returns the options that are safe while the server is running. */
    static List<String> harmless(List<String> options) {
        return options.stream()
                .filter(option -> !OptionWords.isAgent(option)
                        && !WITHHELD.matcher(option).matches())
                .map(option -> option.replaceFirst("^(-Xlog:[^:]*):.*", "$1"))
                .toList();
    }

    @Override
    public Process start(String mainClass) throws IOException {
        List<String> words = new ArrayList<>(List.of(java));
        words.addAll(harmless(options));
        // Logback would open and roll the running server's log files.
        words.addAll(List.of(
                "-Xlog:disable",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Dslf4j.internal.verbosity=WARN",
                mainClass,
                zooCfg));
        return user.start(exports + "\nunset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS\ncd "
                + ShellWords.quoted(directory) + " && exec " + ShellWords.line(words));
    }

    @Override
    public String failure(String output) {
        return "The start command fails with " + java + " as user " + user.name() + ": "
                + OptionWords.shownOutput(output)
                + " If an option is the cause, remove it from zookeeper-env.sh, java.env or the service's environment.";
    }
}
