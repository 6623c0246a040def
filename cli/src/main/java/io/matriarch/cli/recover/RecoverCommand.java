package io.matriarch.cli.recover;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.archive.FreshEpoch;
import io.matriarch.cli.archive.RestorableRange;
import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.Network;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.recover.StoredSurvivors.Location;
import io.matriarch.cli.recover.Survivor.History;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.ShellWords;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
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
                    + " success, 1 if it refused or failed, 2 for invalid arguments or configuration.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch recover zoo.cfg                      dry run",
            "  matriarch recover zoo.cfg /mnt/zk2             compare with a saved dataDir",
            "  matriarch recover zoo.cfg --servers zk4:2181   or with a running server",
            "  matriarch recover zoo.cfg --yes",
        })
public final class RecoverCommand implements Callable<Integer> {
    /** A lost quorum is an outage, so a survivor's last transaction is recent. */
    private static final Duration MAX_PLAUSIBLE_AGE = Duration.ofDays(1);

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
                    "Do not wait for old leases. This is safe if the quorum was lost more than a session timeout ago.")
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
        long seenEpoch = seenEpoch();
        List<Address> named = servers.named();
        Network network = servers.network(null);
        LocalServer server = new LocalServer(config, zooCfg, new RealFileSystem(), warning -> spec.commandLine()
                .getErr()
                .println("Warning: " + warning));
        try (InterruptNotice notice =
                new InterruptNotice("matriarch recover", spec.commandLine().getErr())) {
            DirectoryLocks locks = server.lock(!isConfirmed);
            try {
                List<Survivor> running = new RunningSurvivors(config, network).find(named);
                run(server, locations, running, seenEpoch, notice);
                return ExitCode.OK;
            } finally {
                if (locks != null) {
                    locks.close();
                }
            }
        } catch (RefusedException e) {
            return fail(e.getMessage() + "\nNothing was changed.");
        } catch (StorageException e) {
            return fail(e.getMessage()
                    + "\nThe recovery is incomplete, and no data was lost. Fix the cause and run the command again.");
        }
    }

    private int fail(String message) {
        spec.commandLine().getOut().flush();
        ("matriarch recover: " + message).lines().forEach(line -> spec.commandLine()
                .getErr()
                .println(line.startsWith("  matriarch ") ? line : Wrapping.atTerminal(line)));
        spec.commandLine().getErr().flush();
        return ExitCode.SOFTWARE;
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

    private void run(
            LocalServer server,
            List<Location> locations,
            List<Survivor> running,
            long seenEpoch,
            InterruptNotice notice)
            throws RefusedException, InterruptedException {
        long examinedNanos = System.nanoTime();
        RecoveryText text = new RecoveryText(spec.commandLine().getOut());
        StoredSurvivors stored = new StoredSurvivors(server.config());
        Survivor own = stored.own();
        History history = usableHistory(own, server);
        if (isComplete(server, history)) {
            text.line("Server " + own.sid() + " is already recovered, in epoch " + history.currentEpoch() + ".");
            new NextSteps(text, server).print(true);
            return;
        }
        List<Survivor> survivors = new ArrayList<>(running);
        locations.forEach(location -> survivors.add(stored.other(location)));
        Comparison comparison = new Comparison(own, survivors, server.members());
        text.survivors(comparison);
        comparison.requireNoQuorum(isForced);
        if (!isForced) {
            comparison.requireNewest();
        }
        FreshEpoch fresh = FreshEpoch.after(
                Math.max(comparison.highestEpoch(), seenEpoch),
                history.lastWritten(),
                MAX_PLAUSIBLE_AGE,
                Instant.now());
        long epoch = fresh.epoch();
        if (epoch > FreshEpoch.HIGHEST) {
            throw new RefusedException("Epoch " + epoch + " would leave too few epochs below the limit of "
                    + Epochs.LAST + ". Check the clock, --above and the acceptedEpoch files.");
        }
        text.loss(comparison, server);
        if (fresh.doubt() != null) {
            text.paragraph("Warning: " + fresh.doubt() + " Check the clock, and see --above.");
        }
        int waitMillis = skipsWait ? 0 : longestLeaseMillis(comparison);
        if (isConfirmed) {
            awaitLeases(waitMillis, examinedNanos, text);
            FreshEpoch.reserve();
            notice.enter(
                    "The recovery is incomplete, and no data was lost. Run the command again before you start the server.");
            recover(server, epoch, text);
        } else {
            text.plan(server, epoch, waitMillis);
        }
    }

    private static int longestLeaseMillis(Comparison comparison) {
        return comparison.all().stream()
                .map(Survivor::history)
                .filter(Objects::nonNull)
                .mapToInt(History::leaseMillis)
                .max()
                .orElse(0);
    }

    /**
     * No lease has been renewed since {@code examinedNanos}, when there was no quorum. Unlike a restore, the command can therefore do the
     * waiting, and the server accepts sessions as soon as it starts. No file changes before the wait is over.
     */
    private static void awaitLeases(int waitMillis, long examinedNanos, RecoveryText text) throws InterruptedException {
        long endNanos = examinedNanos + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        if (endNanos - System.nanoTime() > 0) {
            text.paragraph("Waiting up to " + waitMillis
                    + " ms, the longest session timeout of a client that owns an ephemeral"
                    + " znode, so that old leases run out. If the quorum was lost longer ago, --no-wait is safe.");
            TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
        }
    }

    private static History usableHistory(Survivor own, LocalServer server) throws RefusedException {
        History history = own.history();
        if (history == null) {
            throw new RefusedException("Cannot load the data of " + own.name() + ": " + own.problem()
                    + "\nRecover another survivor, or restore a backup." + salvage(server.zooCfg()));
        } else if (history.isEmpty()) {
            throw new RefusedException(
                    "There is no data on " + own.name() + ". Recover another survivor, or restore a backup.");
        }
        return history;
    }

    /** Returns the way to the newest state that a damaged history still holds. */
    private static String salvage(Path zooCfg) {
        try {
            List<RestorableRange> ranges = Archive.open(zooCfg).ranges();
            RestorableRange newest = ranges.get(ranges.size() - 1);
            return " If there is neither, this server's data is intact up to zxid " + newest.last() + " ("
                    + Instant.ofEpochMilli(newest.lastMillis())
                    + "). To accept the loss of all later writes, run this command, and follow the steps that it prints:\n  "
                    + ShellWords.line(List.of(
                            "matriarch",
                            "restore",
                            "--from",
                            zooCfg,
                            "--at",
                            newest.last(),
                            "--data-dir",
                            "salvaged",
                            "--yes"));
        } catch (IOException nothingLeft) {
            return " No state of this server can be read; see 'Damaged file' in docs/disaster-recovery.md.";
        }
    }

    /** Whether an earlier run has finished, and the server has not served since. */
    private static boolean isComplete(LocalServer server, History history) {
        long epoch = history.ensemble().recoveryEpoch();
        return server.members().members().size() == 1
                && history.currentEpoch() == epoch
                && history.last().equals(Zxid.ofRestored(epoch));
    }

    private static void recover(LocalServer server, long epoch, RecoveryText text) {
        String copy = server.recoverDatabase(epoch);
        text.paragraph("Recovered the database of server " + server.config().self() + " in epoch " + epoch + ". "
                + (copy == null
                        ? "An earlier run saved the old history in version-2/former.N."
                        : "The old history is saved in " + copy + "."));
        new NextSteps(text, server).print(rewriteConfig(server, text));
    }

    private static boolean rewriteConfig(LocalServer server, RecoveryText text) {
        if (!server.isConfigWritable()) {
            text.line(server.zooCfg() + " is read-only, and still lists the former members.");
            return false;
        }
        try {
            String copy = server.recoverMembership();
            text.line("It is the only member in " + server.zooCfg() + ". The old file is saved as " + copy + ".");
            return true;
        } catch (IOException e) {
            // A file that is mounted into a container on its own appears writable, but cannot be replaced.
            text.line(server.zooCfg() + " could not be replaced (" + e.getMessage()
                    + "), and still lists the former members.");
            return false;
        }
    }
}
