package io.matriarch.cli.ensemble;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble}: the parent of the ensemble subcommands. */
@Command(
        name = "ensemble",
        mixinStandardHelpOptions = true,
        description = "Inspect and operate a running ensemble of Matriarch servers, ZooKeeper servers or both.",
        commandListHeading = "%nCommands:%n",
        subcommands = {
            StatusCommand.class,
            TopCommand.class,
            SessionsCommand.class,
            CloseSessionCommand.class,
            SafeToStopCommand.class,
            RollingRestartCommand.class,
            TransferLeaderCommand.class,
            VerifyCommand.class
        })
public final class EnsembleCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: status, top, sessions, close-session, safe-to-stop, rolling-restart,"
                        + " transfer-leader or verify");
    }
}
