package io.matriarch.compat.verdicts;

import io.matriarch.compat.parity.HostNetwork;
import io.matriarch.compat.parity.Mistake;
import io.matriarch.compat.parity.ServerHost;
import io.matriarch.compat.parity.Timeline;
import io.matriarch.compat.parity.TrialEnsemble;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Runs the commands of a build on the clients' machine, with the trial's name server and without any context of the real user. */
final class OperatorMachine {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> WITH_OWN_RESOLVER =
            List.of("unshare", "--mount", "sh", "-c", "mount --bind resolv.conf /etc/resolv.conf && exec \"$@\"", "sh");

    private final Path launcher;
    private final TrialEnsemble ensemble;
    private final Path directory;
    private final Timeline timeline;

    OperatorMachine(Path launcher, TrialEnsemble ensemble, Path directory, Timeline timeline) throws IOException {
        this.launcher = launcher;
        this.ensemble = ensemble;
        this.directory = Files.createDirectories(directory);
        this.timeline = timeline;
        Files.writeString(directory.resolve("superuser"), TrialEnsemble.ADMINISTRATOR);
        Files.writeString(
                directory.resolve("resolv.conf"),
                "nameserver " + ensemble.network().nameServerAddress() + "\nsearch .\noptions timeout:1\n");
    }

    Path directory() {
        return directory;
    }

    CommandResult call(ReportingCommand command, int serverId) {
        ProcessResult result = run(command.arguments(serverId) + (command.isBackup() ? "" : serversOption()));
        boolean isErrorJson =
                command.isBackup() && result.exitCode() != 0 && !result.output().contains("\"outcome\"");
        return new CommandResult(command, serverId, result.exitCode(), isErrorJson ? result.errors() : result.output());
    }

    /** Starts or continues a backup, and returns whether that succeeded. */
    boolean backUp(String target) {
        return run("backup --to " + target + serversOption()).exitCode() == 0;
    }

    private String serversOption() {
        return ensemble.members().stream()
                .filter(host -> !ensemble.mistakes(host).contains(Mistake.UNLISTED))
                .map(host -> HostNetwork.name(host.id()) + ":" + ServerHost.CLIENT_PORT)
                .collect(Collectors.joining(",", " --servers ", ""));
    }

    private ProcessResult run(String arguments) {
        timeline.note("call of " + arguments);
        ProcessResult result = ProcessCommand.of(launcher.toString())
                .arguments(arguments.split(" ", -1))
                .wrappedIn(WITH_OWN_RESOLVER)
                .in(directory)
                .withoutEnv(name -> name.startsWith("MATRIARCH_"))
                .env("XDG_CONFIG_HOME", directory.toString())
                .withJavaHome()
                .separateErrors()
                .run(TIMEOUT);
        timeline.note("exit code " + result.exitCode() + "\n" + (result.output() + result.errors()).strip());
        return result;
    }
}
