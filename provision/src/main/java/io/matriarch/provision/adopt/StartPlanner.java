package io.matriarch.provision.adopt;

import io.matriarch.provision.check.ServerHeap;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.wire.text.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the start command. It runs the scripts to see which of ZooKeeper's JVM options they supply, and passes the others. */
final class StartPlanner {
    /** Options that ZooKeeper's script sets by itself, and for which Matriarch's script has its own defaults. */
    private static final Pattern SCRIPT_DEFAULT = Pattern.compile(
            "-Dzookeeper\\.(log\\.(file|threshold)|root\\.logger)=.*|-Dcom\\.sun\\.management\\.jmxremote(\\.local\\.only=.*)?");

    private final Installation installation;
    private final Path zooCfg;
    private final SystemSetup around;
    private final @Nullable RunningServer running;
    private final @Nullable Path script;
    private final @Nullable ServiceUnit unit;
    private final @Nullable ServerHeap heap;
    private final JvmOptions before;
    private final ConfigCheck config;
    private final Map<String, String> unitVariables = new TreeMap<>();

    /** {@code script} is Matriarch's zkServer.sh, and {@code heap} the value of --heap. */
    StartPlanner(
            Installation installation,
            SystemSetup around,
            @Nullable RunningServer running,
            @Nullable Path script,
            @Nullable ServerHeap heap) {
        this.installation = installation;
        this.zooCfg = installation.zooCfg().toAbsolutePath();
        this.around = around;
        this.running = running;
        this.script = script;
        this.unit = script != null && around.scriptInUnit() != null ? around.unitSettings() : null;
        this.heap = heap;
        this.before = running == null ? around.options() : running.options();
        this.config = ConfigCheck.of(zooCfg, before.properties(), installation.unwritten());
    }

    /** Returns the plan. The command is tried if there is a {@code launcher}, which is Matriarch's bin/matriarch. */
    StartPlan plan(@Nullable Path launcher) {
        String logs = StartCommand.logDirectory(zooCfg, before);
        if (unit != null && logs != null && !unit.sets(StartCommand.LOG_DIRECTORY)) {
            // The default is inside each product's installation, so the log would move.
            unitVariables.put(StartCommand.LOG_DIRECTORY, logs);
        }
        StartCommand bare = bareCommand();
        List<String> problems = new ArrayList<>();
        String unchecked = null;
        boolean isElsewhere = installation.isContainer() || (running != null && running.isInContainer());
        if (launcher != null && !isElsewhere && (running == null || !running.isOurs())) {
            try {
                return tried(bare, launcher);
            } catch (TrialException e) {
                if (e.isUntried) {
                    unchecked = e.getMessage();
                } else {
                    problems.add(String.valueOf(e.getMessage()));
                }
            }
        }
        List<String> flags = wanted(before);
        return new StartPlan(
                bare.withFlags(StartCommand.JVMFLAGS, flags), before, null, problems, unchecked, unitVariables);
    }

    private StartCommand bareCommand() {
        return unit != null && script != null
                ? unit.command(script, zooCfg, unitVariables)
                : StartCommand.of(zooCfg, script, running, before);
    }

    /** ZooKeeper's service usually has an older Java. It then gets the Java of this process, as a start from a shell does. */
    private TrialJvm resolveWithSuitableJava(StartCommand command, ServerUser user, Path launcher)
            throws TrialException {
        if (unit == null) {
            return resolve(command, user, launcher);
        }
        try {
            return resolve(command, user, launcher);
        } catch (TrialException e) {
            // The script fails if it finds no Java, or an old one. Any other failure recurs below.
            if (e.isUntried) {
                throw e;
            }
        }
        unitVariables.put("JAVA_HOME", System.getProperty("java.home"));
        return resolve(bareCommand(), user, launcher);
    }

    private StartPlan tried(StartCommand bare, Path launcher) throws TrialException {
        ServerUser user = user();
        for (Path file : unit == null ? around.optionFiles() : unit.files()) {
            guard(user, file);
            if (running == null
                    && unit == null
                    && user.run("test -r " + ShellWords.quoted(file)).exitCode() != 0) {
                throw TrialException.untried("User " + user.name() + " may not read the JVM options in " + file
                        + ". Change its mode, or run adopt while ZooKeeper is running.");
            }
        }
        for (Path file :
                List.of(zooCfg, zooCfg.resolveSibling("zookeeper-env.sh"), zooCfg.resolveSibling("java.env"))) {
            guard(user, file);
        }
        Path directory = running == null ? null : running.directory();
        StartCommand command =
                unit == null && directory != null && user.canEnter(directory) ? bare.in(directory) : bare;
        for (int i = 1; i < command.words().size(); i++) {
            if (command.words().get(i - 1).equals("--config")) {
                requireSame(Path.of(command.words().get(i)), zooCfg.resolveSibling("."));
            }
        }
        TrialJvm jvm = resolveWithSuitableJava(command, user, launcher);
        requireSame(jvm.directory().resolve(jvm.zooCfg()), zooCfg);
        // Without a process, the scripts and systemd know best what their own files mean.
        List<String> wanted = wanted(
                running != null || script == null ? before : unit == null ? around.outerOptions() : new JvmOptions());
        List<String> flags = missing(wanted, jvm);
        // A java.env can overwrite either variable. In the last round, the JVM reads the options itself.
        for (String variable : List.of(StartCommand.JVMFLAGS, "SERVER_JVMFLAGS", "JDK_JAVA_OPTIONS")) {
            if (unit == null && !missing(wanted, jvm).isEmpty()) {
                StartCommand other = command.withFlags(variable, flags);
                TrialJvm result = resolve(other, user, launcher);
                if (missing(wanted, result).size() < missing(wanted, jvm).size()) {
                    command = other;
                    jvm = result;
                }
            }
        }
        if (heap != null) {
            jvm = jvm.withHeap(before.heap());
        }
        List<String> problems = new ArrayList<>(jvm.fileProblems());
        for (String option : missing(wanted, jvm)) {
            if (!JvmOptions.isHeap(option) && !SCRIPT_DEFAULT.matcher(option).matches()) {
                problems.add("ZooKeeper has the option " + OptionWords.shown(option)
                        + ", but Matriarch would not get it. Add it to" + " SERVER_JVMFLAGS in "
                        + zooCfg.resolveSibling("java.env") + ", or restart ZooKeeper without it first.");
            }
        }
        return new StartPlan(
                unit == null ? command : bareCommand(),
                JvmOptions.of(jvm.options()),
                jvm,
                problems,
                null,
                unitVariables);
    }

    private void requireSame(Path used, Path inspected) throws TrialException {
        if (!TextFile.isSame(used, inspected)) {
            throw TrialException.failed("The start command would use " + used + " instead of " + zooCfg
                    + ". Run adopt on that path, or correct" + " it in the service, zookeeper-env.sh or java.env.");
        }
    }

    /** An unprivileged server that is running has already executed these files. In any other case, the trial would lend them a user. */
    private void guard(ServerUser user, Path file) throws TrialException {
        if (running == null || user.uid() == 0) {
            user.requireControlOf(file);
        }
    }

    /** Runs the command as if the user had typed it in this directory. */
    private TrialJvm resolve(StartCommand command, ServerUser user, Path launcher) throws TrialException {
        String path =
                launcher.getParent() + ":" + Objects.requireNonNullElse(System.getenv("PATH"), ServerUser.SYSTEM_PATH);
        String home = user.name().matches("\\w[\\w.-]*") ? "~" + user.name() : "/";
        String login = "HOME=" + home + "; export HOME USER=" + ShellWords.quoted(user.name()) + " PATH="
                + ShellWords.quoted(path) + "; cd "
                + ShellWords.quoted(Path.of("").toAbsolutePath()) + " 2> /dev/null\n";
        return TrialJvm.of(login + command.line(), user, file -> guard(user, file));
    }

    private ServerUser user() throws TrialException {
        if (running != null) {
            ServerUser user = ServerUser.of(running.process());
            // Anybody can start a process that looks like the server. It must not receive the secrets in the service's
            // environment.
            if (unit != null && unitUser(unit).uid() != user.uid()) {
                throw TrialException.failed(
                        "Process " + running.pid() + " runs as user " + user.name() + ", but " + around.unit()
                                + " names another user. Set User= in that file, or restart ZooKeeper through the service first.");
            }
            return user;
        } else if (unit != null) {
            return unitUser(unit);
        }
        String owner = config.config().map(StoredFiles::owner).orElse("");
        if (owner.isEmpty()) {
            owner = TextFile.owner(zooCfg).equals("root") ? ServerUser.callerId() : TextFile.owner(zooCfg);
        }
        return ServerUser.named(owner.equals("0") ? "root" : owner, "");
    }

    private static ServerUser unitUser(ServiceUnit service) throws TrialException {
        return ServerUser.named(service.get("User", "root"), service.get("Group", ""));
    }

    /** Returns the options that Matriarch needs in order to behave, log and be monitored like ZooKeeper. */
    private List<String> wanted(JvmOptions source) {
        List<String> wanted = new ArrayList<>(heap == null ? source.heap() : before.heap());
        wanted.addAll(source.carried(config));
        wanted.removeIf(option -> (running == null && option.contains("$"))
                || (script != null && option.startsWith("-Dzookeeper.log.dir=")));
        Path conf = zooCfg.resolveSibling(".").normalize();
        if (!before.properties().containsKey("logback.configurationFile")) {
            (running == null ? Stream.of(conf) : running.classPath().stream())
                    .filter(directory -> Files.isRegularFile(directory.resolve("logback.xml")))
                    .findFirst()
                    .filter(directory -> script == null || !TextFile.isSame(directory, conf))
                    .ifPresent(
                            directory -> wanted.add("-Dlogback.configurationFile=" + directory.resolve("logback.xml")));
        }
        return wanted;
    }

    /** An agent counts as present whatever its arguments are, because a second copy would bind the same port. */
    private static List<String> missing(List<String> wanted, TrialJvm jvm) {
        Map<String, String> present = new HashMap<>();
        jvm.options()
                .forEach(option -> present.put(OptionWords.nameOf(option), option.replaceFirst("^([^=]*)=$", "$1")));
        return wanted.stream()
                .filter(option -> OptionWords.isAgent(option)
                        ? !present.containsKey(OptionWords.nameOf(option))
                        : !option.equals(present.get(OptionWords.nameOf(option))))
                .toList();
    }
}
