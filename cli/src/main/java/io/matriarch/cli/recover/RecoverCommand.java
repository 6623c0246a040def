package io.matriarch.cli.recover;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.recover.QuorumRecovery;
import io.matriarch.backup.recover.RecoverySettings;
import io.matriarch.backup.recover.RefusedException;
import io.matriarch.backup.recover.StoredSurvivors.Location;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.Zxid;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch recover}: makes a stopped survivor the only member of a new ensemble. */
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = {
            "Make a survivor a working ensemble after a majority is lost for good.%n",
            "Run it on the stopped survivor, as the server's user. It compares the survivors, names the one with the newest history, and"
                    + " says what may be lost. With --yes it waits for old leases to run out, keeps a copy,"
                    + " expires all sessions, raises the epoch, makes this server the"
                    + " only member, and prints the steps back to three servers. An interrupted run can be repeated. Exit codes: 0 on"
                    + " success, 1 if it refused, failed or could not change zoo.cfg, 2 for invalid arguments or"
                    + " configuration.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch recover zoo.cfg                      dry run",
            "  matriarch recover zoo.cfg /mnt/zk2             compare with a saved dataDir",
            "  matriarch recover zoo.cfg --servers zk4:2181   or with a running server",
            "  matriarch recover zoo.cfg --yes",
            "%nrecover makes the survivor the only member. It removes groups, weights, observers and"
                    + " oraclePath, and adds standaloneEnabled=false. It keeps the old files as zoo.cfg.former and"
                    + " version-2/former.N. If zoo.cfg is generated, change its source too. Writes that the survivor"
                    + " logged but never confirmed take effect. To keep the members, as on Kubernetes, run it on a copy of"
                    + " zoo.cfg, and then copy the recovered version-2 to the other servers."
        })
public final class RecoverCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ZOO.CFG", description = "The configuration file of the server to recover.")
    private Path zooCfg = Path.of("");

    @Parameters(
            index = "1..*",
            paramLabel = "SURVIVOR",
            description = "The data of another survivor: its zoo.cfg, its dataDir, or DATADIR,LOGDIR. It is only read.")
    private List<String> others = List.of();

    @Mixin
    private ServersOption servers = new ServersOption();

    @Option(names = "--yes", description = "Recover. Without this option, no file changes.")
    private boolean isConfirmed;

    @Option(
            names = "--force",
            description = "Recover this server although another survivor is newer or cannot be compared.")
    private boolean isForced;

    @Option(
            names = "--above",
            paramLabel = "ZXID",
            description =
                    "The highest zxid or fencing token that a client has seen. New ones will be higher. Needed only if a clock"
                            + " is wrong, or was during an earlier recovery or restore.")
    private @Nullable String above;

    @Option(
            names = "--no-wait",
            description =
                    "Do not wait for old leases. This is safe if the quorum was lost more than maxSessionTimeout ago.")
    private boolean skipsWait;

    @Override
    public Integer call() throws InterruptedException {
        ServerConfig config;
        List<Location> locations;
        try {
            config = ToolConfig.server(zooCfg);
            locations = others.stream().map(Location::parse).toList();
        } catch (ConfigException | IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        if (config.isStandalone()) {
            throw new ParameterException(
                    spec.commandLine(),
                    zooCfg + " configures a standalone server, which needs no quorum. Start it, or restore a backup.");
        }
        servers.connection().worksOnConfig(zooCfg);
        long seenEpoch = seenEpoch();
        RecoverySettings settings = new RecoverySettings(
                zooCfg,
                config,
                locations,
                // A context also lists the lost servers, so only --servers names survivors.
                servers.connection().ownConnectString() == null ? List.of() : servers.named(),
                servers.network(null),
                servers.suggestions(),
                seenEpoch,
                isForced,
                skipsWait,
                isConfirmed);
        PrintWriter err = spec.commandLine().getErr();
        try (InterruptNotice notice = new InterruptNotice("matriarch recover", err)) {
            Outcome outcome = new QuorumRecovery(
                            settings,
                            new RealFileSystem(),
                            new RecoveryPrinter(spec.commandLine().getOut(), err, notice))
                    .run();
            return outcome == Outcome.DONE
                    ? outcome.exitCode()
                    : fail(
                            outcome,
                            "partly done: the database is recovered, but the server cannot serve alone, because "
                                    + zooCfg + " is unchanged. Follow the steps above.");
        } catch (RefusedException e) {
            return fail(Outcome.NOT_DONE, e.getMessage() + "\nNothing was changed.");
        } catch (StorageException e) {
            return fail(
                    Outcome.PARTLY_DONE,
                    e.getMessage()
                            + "\nThe recovery is incomplete, and no data was lost. Fix the cause and run the command again.");
        }
    }

    private int fail(Outcome outcome, String message) {
        spec.commandLine().getOut().flush();
        ("matriarch recover: " + message)
                .lines()
                .forEach(line -> spec.commandLine()
                        .getErr()
                        .println(line.startsWith("  matriarch ") ? line : Wrapping.atTerminal(line)));
        spec.commandLine().getErr().flush();
        return outcome.exitCode();
    }

    private long seenEpoch() {
        String text = above;
        try {
            long zxid = text == null
                    ? 0
                    : text.startsWith("0x") ? Long.parseLong(text.substring(2), 16) : Long.parseLong(text);
            if (zxid >= 0) {
                return new Zxid(zxid).epoch();
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw new ParameterException(
                spec.commandLine(),
                "Invalid zxid '" + text + "' for --above: expected a number such as 0x500000003 or 21474836483.");
    }
}
