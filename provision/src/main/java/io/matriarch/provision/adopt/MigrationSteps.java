package io.matriarch.provision.adopt;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.HierarchicalVerifier;
import io.matriarch.core.quorum.MajorityVerifier;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.provision.check.EnsembleCommandLines;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.provision.check.ShellVariable;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.text.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the migration and rollback steps for one server, with commands for its specific installation. */
public final class MigrationSteps {
    private static final Pattern SECURITY_OPTION =
            Pattern.compile("^-D(zookeeper\\.(ssl\\.quorum|quorum\\.auth)|java\\.security|sun\\.security)\\.");

    /** ZooKeeper can write to its log until it has exited, which neither kill nor its zkServer.sh waits for. */
    private static final String AWAIT_EXIT =
            "timeout 120 sh -c 'while grep -qs zookeeper /proc/$0/cmdline; do sleep 0.2; done' ";

    private final Adoption adoption;
    private final ServerConfig config;
    private final Path zooCfg;
    private final boolean isAlone;
    private final EnsembleCommandLines commands;

    /** Requires a valid configuration. */
    public MigrationSteps(Adoption adoption, ServerConfig config) {
        this.adoption = adoption;
        this.config = config;
        this.zooCfg = adoption.installation().zooCfg().toAbsolutePath();
        this.isAlone = config.isStandalone();
        this.commands = adoption.commands(config);
    }

    /** Returns the steps to migrate this server from ZooKeeper to Matriarch, as one of all servers. */
    public List<AdoptionStep> migration() {
        return AdoptionStep.withVariables(forward());
    }

    /** Returns the steps to roll back to ZooKeeper. */
    public List<AdoptionStep> rollback() {
        return AdoptionStep.withVariables(backward());
    }

    List<AdoptionStep> forward() {
        List<AdoptionStep> steps = new ArrayList<>(replacement());
        if (!isAlone) {
            steps.add(verify("Verify that all servers have the same data", "--full"));
            steps.add(new AdoptionStep(
                    "Run adopt on the next server, the leader last, until all servers run Matriarch.", null));
        }
        steps.addAll(new SessionSecretSteps(adoption, config).enable());
        return steps;
    }

    List<AdoptionStep> backward() {
        List<AdoptionStep> steps = new ArrayList<>(new SessionSecretSteps(adoption, config).disable());
        steps.addAll(reversal());
        if (!isAlone) {
            steps.add(new AdoptionStep(
                    "Roll back the next server, the leader last, until all servers run ZooKeeper.", null));
        }
        return steps;
    }

    /** Returns the steps that stop ZooKeeper, start Matriarch and wait for it. */
    List<AdoptionStep> replacement() {
        List<AdoptionStep> steps = new ArrayList<>(beforeStop());
        if (adoption.check().heap().source().equals(ServerHeap.OPTION)) {
            steps.add(new AdoptionStep(
                    "Set " + String.join(" ", adoption.options().heap()) + " in the server's JVM options.", null));
        }
        steps.addAll(storeDefaults());
        steps.add(stopZooKeeper());
        if (changesUnit()) {
            steps.add(writeDropIn());
        }
        steps.add(startMatriarch());
        steps.add(awaitServing());
        return steps;
    }

    /** Returns the steps that stop Matriarch, start ZooKeeper and wait for it. */
    List<AdoptionStep> reversal() {
        List<AdoptionStep> steps = new ArrayList<>(List.of(stopMatriarch()));
        if (changesUnit()) {
            steps.add(restoreUnit());
        }
        steps.add(startZooKeeper());
        steps.add(awaitServing());
        return steps;
    }

    /** Returns the steps that restart Matriarch. The start command is known only while ZooKeeper's options can be read. */
    List<AdoptionStep> restart() {
        List<AdoptionStep> steps = new ArrayList<>(beforeStop());
        if (changesUnit()) {
            steps.add(new AdoptionStep("Restart Matriarch.", systemctl("restart")));
        } else {
            steps.add(stopMatriarch());
            steps.add(adoption.isMoved() ? new AdoptionStep("Start Matriarch as before.", null) : startMatriarch());
        }
        return steps;
    }

    AdoptionStep awaitServing() {
        return awaitServing("the server", commands.awaitServing());
    }

    static AdoptionStep awaitServing(String server, String command) {
        return new AdoptionStep(
                "Wait until " + server + " serves clients, for at most " + EnsembleCommandLines.WAIT_MINUTES
                        + " minutes.",
                command);
    }

    /** Returns whether the voters other than {@code absent} can be a quorum. */
    boolean hasQuorumWithout(ServerId absent) {
        Configuration members = Configuration.parse(config.configText());
        QuorumVerifier verifier = config.groups()
                .<QuorumVerifier>map(groups -> new HierarchicalVerifier(members.participants(), groups))
                .orElseGet(() -> new MajorityVerifier(members.participants()));
        return verifier.isQuorum(sid -> !sid.equals(absent));
    }

    /** Without a quorum of the other servers, safe-to-stop could never succeed. */
    private List<AdoptionStep> beforeStop() {
        if (isAlone) {
            return List.of();
        }
        return List.of(
                hasQuorumWithout(config.self())
                        ? new AdoptionStep(
                                "Check that the ensemble keeps its quorum without this server.",
                                commands.of("safe-to-stop " + config.self()))
                        : new AdoptionStep(
                                "Plan for an outage: the ensemble has no quorum while this server is stopped.", null));
    }

    /** Writes the release's defaults to files, because an option of one start command would be lost at the next start. */
    private List<AdoptionStep> storeDefaults() {
        String why = " ZooKeeper " + adoption.release() + " has the same defaults, so a rollback needs no change.";
        List<AdoptionStep> steps = new ArrayList<>();
        List<String> lines = defaultsWith(true);
        if (!lines.isEmpty()) {
            steps.add(new AdoptionStep(
                    "Add " + String.join(", ", lines) + " to " + zooCfg.getFileName() + "." + why,
                    append(lines, zooCfg)));
        }
        String options = String.join(" ", defaultsWith(false));
        if (!options.isEmpty()
                && adoption.script() != null
                && !adoption.installation().isContainer()) {
            steps.add(new AdoptionStep(
                    "Add " + options + " to the JVM options in java.env." + (lines.isEmpty() ? why : ""),
                    append(
                            List.of("SERVER_JVMFLAGS=\"$SERVER_JVMFLAGS " + options + "\""),
                            zooCfg.resolveSibling("java.env"))));
        }
        return steps;
    }

    /** Returns the defaults to set in zoo.cfg, or else those to set as JVM options. A container generates its zoo.cfg. */
    private List<String> defaultsWith(boolean isInZooCfg) {
        return adoption.defaults().stream()
                .filter(row -> isInZooCfg
                        == (row.fitsInZooCfg() && !adoption.installation().isContainer()))
                .map(row -> isInZooCfg ? row.setting() : row.option())
                .toList();
    }

    /** The file's last line may lack its line break. If the file is new, the server's user must be able to read it. */
    static String append(List<String> lines, Path file) {
        String command = "printf '%s\\n' '' " + ShellWords.line(lines) + " >> " + ShellWords.quoted(file);
        return Files.exists(file) ? command : command + " && chmod 644 " + ShellWords.quoted(file);
    }

    /** With TLS or SASL between servers, the command needs this server's configuration and security options. */
    AdoptionStep verify(String what, String options) {
        if (!commands.verifiesAsServer()) {
            return new AdoptionStep(what + ".", commands.verify(options));
        }
        String flags =
                adoption.flags().stream().filter(SECURITY_OPTION.asPredicate()).collect(Collectors.joining(" "));
        return new AdoptionStep(
                what + ". Run this where the server's keys and passwords are readable"
                        + (flags.contains("=***") ? ", replacing *** with the real values." : "."),
                (flags.isEmpty() ? "" : "JVMFLAGS=" + ShellWords.quoted(flags) + " ") + commands.verify(options));
    }

    private AdoptionStep stopZooKeeper() {
        RunningServer running = adoption.running();
        Path script = zooKeeperScript();
        String stop;
        if (adoption.installation().isContainer()) {
            return new AdoptionStep("Stop ZooKeeper.", "docker stop " + ShellVariable.CONTAINER.word());
        } else if (adoption.around().service() != null) {
            // Disable the service so that a reboot does not start ZooKeeper, unless the same unit will start Matriarch.
            stop = systemctl(changesUnit() ? "stop" : "disable --now");
        } else if (running != null) {
            // The script reports success without a PID file, which start-foreground does not write.
            stop = script != null && TextFile.settings(pidFile()).equals(List.of(Long.toString(running.pid())))
                    ? scriptCommand(script, "stop")
                    : "kill " + running.pid();
        } else if (script != null) {
            return new AdoptionStep(
                    "Stop ZooKeeper, and wait until its process has exited, for at most 2 minutes.",
                    "P=$(cat " + ShellWords.quoted(pidFile()) + " 2>/dev/null || echo none) && "
                            + scriptCommand(script, "stop") + " && " + AWAIT_EXIT + "\"$P\"");
        } else {
            return new AdoptionStep("Stop ZooKeeper. Its process must have exited before the next step.", null);
        }
        return running == null
                ? new AdoptionStep("Stop ZooKeeper.", stop)
                : new AdoptionStep(
                        "Stop ZooKeeper, and wait until process " + running.pid()
                                + " has exited, for at most 2 minutes.",
                        stop + " && " + AWAIT_EXIT + running.pid());
    }

    private Path pidFile() {
        StartCommand start = adoption.plan().command();
        String named = start.variables().get("ZOOPIDFILE");
        Path file = named == null ? config.dataDir().resolve("zookeeper_server.pid") : Path.of(named);
        Path directory = start.directory();
        return directory == null ? file.toAbsolutePath() : directory.resolve(file);
    }

    private AdoptionStep startZooKeeper() {
        Path script = zooKeeperScript();
        String command = null;
        if (adoption.installation().isContainer()) {
            command = "docker start " + ShellVariable.CONTAINER.word();
        } else if (changesUnit()) {
            command = reloadAndStart();
        } else if (adoption.around().service() != null) {
            command = systemctl("enable --now");
        } else if (script != null) {
            command = scriptCommand(script, "start");
        }
        return new AdoptionStep("Start ZooKeeper on the same files, as before.", command);
    }

    /** A drop-in file survives an upgrade of ZooKeeper's package, and its removal is the whole rollback. */
    private AdoptionStep writeDropIn() {
        ServiceUnit unit = Objects.requireNonNull(adoption.around().unitSettings());
        Map<String, String> variables = adoption.plan().unitVariables();
        String lines = ShellWords.line(unit.dropInLines(Objects.requireNonNull(adoption.script()), zooCfg, variables));
        return new AdoptionStep(
                "Make the unit run Matriarch's script"
                        + (variables.containsKey(StartCommand.LOG_DIRECTORY) ? ", with ZooKeeper's log directory" : "")
                        + (lines.contains("=***") ? ", replacing *** with the real values." : "."),
                "mkdir -p " + ShellWords.quoted(Objects.requireNonNull(unit.dropIn.getParent())) + " && printf '%s\\n' "
                        + lines + " > " + ShellWords.quoted(unit.dropIn));
    }

    private AdoptionStep restoreUnit() {
        Path dropIn = Objects.requireNonNull(adoption.around().unitSettings()).dropIn;
        return adoption.isMoved() && !Files.exists(dropIn)
                ? new AdoptionStep(
                        "Restore the path of ZooKeeper's script in "
                                + adoption.around().unit() + ".",
                        null)
                : new AdoptionStep("Make the unit run ZooKeeper's script.", "rm -f " + ShellWords.quoted(dropIn));
    }

    /** Returns whether the existing unit can be kept by replacing ZooKeeper's script with Matriarch's. */
    private boolean changesUnit() {
        return adoption.script() != null && adoption.around().scriptInUnit() != null;
    }

    private String systemctl(String verb) {
        return "systemctl " + verb + " "
                + ShellWords.quoted(String.valueOf(adoption.around().service()));
    }

    private String reloadAndStart() {
        return "systemctl daemon-reload && " + systemctl("start");
    }

    private AdoptionStep startMatriarch() {
        Path script = adoption.script();
        List<String> options = defaultsWith(false);
        if (adoption.installation().isContainer()) {
            return new AdoptionStep(
                    "Start the Matriarch image with the same environment variables, volumes and ports"
                            + (options.isEmpty()
                                    ? "."
                                    : ". Add " + String.join(" ", options) + " to the variable JVMFLAGS."),
                    null);
        } else if (changesUnit()) {
            return new AdoptionStep("Start Matriarch on the same files.", reloadAndStart());
        }
        StartCommand start = adoption.plan().command();
        // Only zkServer.sh reads java.env.
        String command = (script == null ? start.withMoreFlags(options) : start).shown();
        boolean hasSecrets = command.contains("=***");
        String user = adoption.user();
        return new AdoptionStep(
                "Start Matriarch on the same files" + (user.isEmpty() ? "" : ", as user " + user)
                        + (hasSecrets ? ", replacing *** with the real values" : "") + ".",
                command);
    }

    /** Returns a command for either product's zkServer.sh. */
    private String scriptCommand(Path script, String verb) {
        String pidFile = adoption.plan().command().variables().get("ZOOPIDFILE");
        return (pidFile == null ? "" : "ZOOPIDFILE=" + ShellWords.quoted(pidFile) + " ")
                + ShellWords.line(StartCommand.scriptWords(script, zooCfg, verb));
    }

    private AdoptionStep stopMatriarch() {
        Path script = adoption.script();
        String command = null;
        if (adoption.installation().isContainer()) {
            command = "docker stop " + ShellVariable.NEW_CONTAINER.word();
        } else if (changesUnit()) {
            command = systemctl("stop");
        } else if (script != null) {
            command = scriptCommand(script, "stop");
        }
        // Each of these commands returns when the process has exited.
        return new AdoptionStep(
                command == null
                        ? "Stop Matriarch with SIGTERM. Its process must have exited before the next step."
                        : "Stop Matriarch.",
                command);
    }

    /** Returns ZooKeeper's zkServer.sh; null if the configuration is not inside a tarball installation. */
    private @Nullable Path zooKeeperScript() {
        Path conf = Objects.requireNonNull(
                adoption.installation().zooCfg().toAbsolutePath().getParent());
        Path script = conf.resolveSibling("bin").resolve("zkServer.sh");
        return Files.isRegularFile(script) ? script : null;
    }
}
