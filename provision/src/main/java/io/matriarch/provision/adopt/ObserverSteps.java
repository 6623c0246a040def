package io.matriarch.provision.adopt;

import io.matriarch.provision.check.EnsembleCommandLines;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Generates the steps that start and remove the observer of {@link ObserverLayout}. */
final class ObserverSteps {
    /** The options with which two processes would share a port, a log file or a directory. */
    private static final Pattern EXCLUSIVE = Pattern.compile("-Xms.*|-D(com\\.sun\\.management\\.|log4j|logback\\.|"
            + "zookeeper\\.(log\\.|root\\.logger|metricsProvider\\.|console\\.|matriarch\\.leader\\.)).*");

    private static final String PID_FILE = "ZOOPIDFILE";
    private static final AdoptionStep MOVE_BACK =
            new AdoptionStep("Give those clients their former connect string.", null);

    private final Adoption adoption;
    private final ServerConfig config;
    private final ServerId id;
    private final Path directory;
    private final Path zooCfg;

    /** Requires an ensemble with a free id. */
    ObserverSteps(Adoption adoption, ServerConfig config) {
        this.adoption = adoption;
        this.config = config;
        this.id = ObserverLayout.idFor(config).orElseThrow();
        this.directory = ObserverLayout.directoryFor(config);
        this.zooCfg = directory.resolve("zoo.cfg");
    }

    AdoptionStage stage() {
        if (adoption.installation().isContainer()) {
            return inContainer();
        }
        List<AdoptionStep> steps = new ArrayList<>();
        String endpoints = "the client port in " + zooCfg;
        String user = adoption.user().isEmpty() ? "" : ", as user " + adoption.user();
        List<String> lines = TextFile.settings(zooCfg);
        if (!ObserverLayout.exists(config)) {
            ObserverLayout layout =
                    new ObserverLayout(config, adoption.check().config().lines());
            steps.add(new AdoptionStep(
                    "Configure observer " + id + " on this host" + user + ". The ZooKeeper servers need no change.",
                    create(layout)));
            endpoints = layout.endpoints();
            lines = layout.lines();
        }
        String start = start().shown();
        steps.add(new AdoptionStep(
                "Start the observer" + user + (start.contains("=***") ? ", replacing *** with the real values." : "."),
                start));
        steps.add(awaitServing(lines));
        steps.add(new AdoptionStep("Point the chosen clients at " + endpoints + ".", null));
        String stop = stop();
        return new AdoptionStage(
                AdoptionStage.Kind.SERVE_READS,
                steps,
                List.of(
                        MOVE_BACK,
                        new AdoptionStep("Stop the observer" + (stop == null ? " with SIGTERM." : "."), stop),
                        new AdoptionStep("Delete its files.", "rm -r " + ShellWords.quoted(directory))));
    }

    /** {@code lines} are those of the observer's zoo.cfg. */
    private AdoptionStep awaitServing(List<String> lines) {
        EnsembleCommandLines commands = adoption.commands(config);
        int port = lines.stream()
                .filter(line -> line.matches(commands.portKey() + "\\s*=\\s*\\d{1,5}"))
                .map(line -> Integer.valueOf(line.replaceAll("\\D", "")))
                .reduce(0, (earlier, later) -> later);
        return MigrationSteps.awaitServing("the observer", commands.awaitServing(port));
    }

    private AdoptionStage inContainer() {
        return new AdoptionStage(
                AdoptionStage.Kind.SERVE_READS,
                List.of(
                        new AdoptionStep(
                                "Start the Matriarch image with empty volumes and this server's variables, but with ZOO_MY_ID="
                                        + id
                                        + " and without reconfigEnabled. In its ZOO_SERVERS, name each server's real host,"
                                        + " and add server." + id
                                        + "=0.0.0.0:2888:3888:observer;2181. The ZooKeeper servers"
                                        + " need no change.",
                                null),
                        new AdoptionStep("Point the chosen clients at that container.", null)),
                List.of(MOVE_BACK, new AdoptionStep("Remove the observer's container and volumes.", null)));
    }

    /** The directory is private, because the file can contain passwords. The command fails if the directory exists. */
    private String create(ObserverLayout layout) {
        return String.join(
                " && ",
                "D=" + ShellWords.quoted(directory),
                "mkdir -m 700 \"$D\" \"$D/data\" \"$D/data/version-2\"",
                "echo " + id + " > \"$D/data/myid\"",
                "sed -E "
                        + ShellWords.line(List.of(
                                layout.filter(),
                                adoption.installation().zooCfg().toAbsolutePath())) + " > \"$D/zoo.cfg\"",
                "printf '%s\\n' '' " + ShellWords.line(layout.lines()) + " >> \"$D/zoo.cfg\"");
    }

    /** The observer's directory has no java.env, so the command passes all options. Relative paths need the server's directory. */
    private StartCommand start() {
        StartCommand bare = StartCommand.of(zooCfg, adoption.script(), adoption.running(), new JvmOptions());
        Map<String, String> variables = new TreeMap<>(bare.variables());
        variables.computeIfPresent(PID_FILE, (name, ofServer) -> pidFile());
        if (adoption.script() != null) {
            variables.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        }
        List<String> flags = adoption.flags().stream()
                .filter(flag ->
                        !OptionWords.isAgent(flag) && !EXCLUSIVE.matcher(flag).matches())
                .map(this::expanded)
                .toList();
        return new StartCommand(
                adoption.plan().command().directory(), variables, StartCommand.JVMFLAGS, flags, bare.words());
    }

    /** An option that was read from a script can contain a variable, whose value only the trial start knows. */
    private String expanded(String flag) {
        String name = OptionWords.nameOf(flag);
        String value = adoption.plan().options().properties().get(name.substring(2));
        return flag.contains("$") && value != null ? name + "=" + value : flag;
    }

    private String pidFile() {
        return directory.resolve("data/zookeeper_server.pid").toString();
    }

    /** The operator's shell may export the server's PID file, and the command must not stop that server. */
    private @Nullable String stop() {
        Path script = adoption.script();
        if (script == null) {
            return null;
        }
        return (start().variables().containsKey(PID_FILE) ? PID_FILE + "=" + ShellWords.quoted(pidFile()) + " " : "")
                + ShellWords.line(StartCommand.scriptWords(script, zooCfg, "stop"));
    }
}
