package io.matriarch.provision.adopt;

import io.matriarch.provision.check.EnsembleCommandLines;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.text.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the migration and rollback steps for one server, with commands for its specific installation. */
public final class MigrationSteps {
    private static final Pattern SECURITY_OPTION =
            Pattern.compile("^-D(zookeeper\\.(ssl\\.quorum|quorum\\.auth)|java\\.security|sun\\.security)\\.");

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
        List<AdoptionStep> steps = new ArrayList<>(prerequisites());
        if (!isAlone) {
            steps.add(new AdoptionStep("Find the leader, and migrate that server last.", status()));
        }
        steps.addAll(replacement());
        if (isAlone) {
            steps.add(new AdoptionStep("Check the server. Clients reconnect automatically.", status()));
        } else {
            steps.add(awaitRejoin(" Then repeat these steps on the next server."));
            steps.add(verify("After the last server, verify that all servers have the same data", "--full"));
        }
        steps.addAll(new SessionSecretSteps(adoption, config).enable());
        return steps;
    }

    /** Returns the steps to roll back to ZooKeeper. */
    public List<AdoptionStep> rollback() {
        List<AdoptionStep> steps = new ArrayList<>(new SessionSecretSteps(adoption, config).disable());
        steps.addAll(reversal());
        if (!isAlone) {
            steps.add(awaitRejoin(" Then repeat on the next server, the leader last."));
        }
        return steps;
    }

    /** Returns the steps without which the printed commands would not work. */
    List<AdoptionStep> prerequisites() {
        return commands.lacksTlsSettings()
                ? List.of(new AdoptionStep(
                        "This server accepts only TLS clients. Repeat adopt with --context or --client-configuration, which adds"
                                + " the TLS settings to the commands below.",
                        null))
                : List.of();
    }

    /** Returns the steps that stop ZooKeeper and start Matriarch. */
    List<AdoptionStep> replacement() {
        List<AdoptionStep> steps = new ArrayList<>(isAlone ? List.of() : List.of(safeToStop()));
        if (adoption.check().heap().source().equals(ServerHeap.OPTION)) {
            steps.add(new AdoptionStep(
                    "Set " + String.join(" ", adoption.options().heap()) + " in the server's JVM options.", null));
        }
        steps.addAll(storeDefaults());
        steps.add(new AdoptionStep("Stop ZooKeeper" + untilEnd(), stopZooKeeper()));
        steps.add(startMatriarch());
        return steps;
    }

    /** Returns the steps that stop Matriarch and start ZooKeeper. */
    List<AdoptionStep> reversal() {
        return List.of(stopMatriarch(), startZooKeeper());
    }

    /** Returns the steps that restart Matriarch. The start command is known only while ZooKeeper's options can be read. */
    List<AdoptionStep> restart() {
        if (changesUnit()) {
            return List.of(
                    safeToStop(),
                    new AdoptionStep(
                            "Restart Matriarch.",
                            "systemctl restart " + adoption.around().service()));
        }
        return List.of(
                safeToStop(),
                stopMatriarch(),
                adoption.isMoved() ? new AdoptionStep("Start Matriarch as before.", null) : startMatriarch());
    }

    AdoptionStep awaitRejoin(String then) {
        return new AdoptionStep("Wait until the server has rejoined the ensemble." + then, status());
    }

    private AdoptionStep safeToStop() {
        return new AdoptionStep(
                "Check that the ensemble keeps its quorum without this server.",
                commands.of("safe-to-stop " + config.self()));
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

    private String status() {
        return commands.of("status");
    }

    private String untilEnd() {
        RunningServer running = adoption.running();
        return running == null
                ? ", and wait until its process has exited."
                : ", and wait until process " + running.pid() + " has exited.";
    }

    private @Nullable String stopZooKeeper() {
        String service = adoption.around().service();
        RunningServer running = adoption.running();
        Path script = zooKeeperScript();
        if (adoption.installation().isContainer()) {
            return "docker stop CONTAINER";
        } else if (service != null) {
            // Disable the service so that a reboot does not start ZooKeeper, unless the same unit will start Matriarch.
            return "systemctl " + (changesUnit() ? "stop " : "disable --now ") + service;
        } else if (script != null) {
            return scriptCommand(script, "stop");
        }
        return running == null ? null : "kill " + running.pid();
    }

    private AdoptionStep startZooKeeper() {
        String service = adoption.around().service();
        Path script = zooKeeperScript();
        String command = null;
        if (adoption.installation().isContainer()) {
            command = "docker start CONTAINER";
        } else if (changesUnit()) {
            return new AdoptionStep(
                    "Restore the original script path in " + adoption.around().unit() + ".", restart(service));
        } else if (service != null) {
            command = "systemctl enable --now " + service;
        } else if (script != null) {
            command = scriptCommand(script, "start");
        }
        return new AdoptionStep("Start ZooKeeper on the same files, as before.", command);
    }

    /** Returns whether the existing unit can be kept by replacing ZooKeeper's script with Matriarch's. */
    private boolean changesUnit() {
        return adoption.script() != null && adoption.around().scriptInUnit() != null;
    }

    private static String restart(@Nullable String service) {
        return "systemctl daemon-reload && systemctl start " + service;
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
            return new AdoptionStep(
                    "In " + adoption.around().unit() + ", replace "
                            + adoption.around().scriptInUnit() + " with "
                            + ShellWords.line(
                                    Objects.requireNonNull(adoption.around().unitSettings())
                                            .replacement(Objects.requireNonNull(script), zooCfg))
                            + ". Then start the service.",
                    restart(adoption.around().service()));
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
            command = "docker stop CONTAINER";
        } else if (changesUnit()) {
            command = "systemctl stop " + adoption.around().service();
        } else if (script != null) {
            command = scriptCommand(script, "stop");
        }
        return new AdoptionStep(
                "Stop Matriarch" + (command == null ? " with SIGTERM" : "")
                        + ", and wait until its process has exited.",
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
