package io.matriarch.cli.restore;

import io.matriarch.admin.report.LimitHints;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.restore.Restore;
import io.matriarch.backup.restore.RestoreException;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code matriarch restore}: restores a subtree or the whole database as it was at a time or zxid. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "matriarch restore PATH [--from DIR] --at WHEN --servers HOSTS",
            "       matriarch restore --from DIR --at WHEN --servers HOSTS",
            "       matriarch restore --from DIR --at WHEN --data-dir NEW",
            "       matriarch restore --end-wait --servers HOSTS"
        },
        description = {
            "Restore a subtree or the whole database as it was at a time or zxid.%n",
            "With --path, the command restores the data and ACLs of one subtree into a running Matriarch or ZooKeeper ensemble,"
                    + " through client requests. It skips ephemeral znodes, keeps newer changes by default, and can be run again"
                    + " after an interruption. It advances sequence counters, but cannot restore stat fields. 'matriarch history' prints"
                    + " the command that undoes a deletion.%n",
            "Without --path, it restores the whole database: into a running Matriarch ensemble, or into a new data directory. All"
                    + " sessions expire, and the epoch rises, so zxids never repeat. The servers then accept no new session"
                    + " until old leases have run out: for the longest session timeout of an owner of an ephemeral znode, and with"
                    + " --data-dir for at least their maxSessionTimeout.%n",
            "Without --yes, it only prints what would change. Exit codes: 0 done, 1 failed or incomplete, 2 invalid arguments"
                    + " or an unknown outcome, as when a znode is unreadable or a reply is lost."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch restore --from /backup --at '10m ago' --path /app --servers zk1:2181",
            "  matriarch restore --from conf/zoo.cfg --before 0x300000a2f --servers zk1:2181",
            "  matriarch restore --from /backup --at latest --data-dir restored --yes",
            "%nSource and restore point:",
            "--at includes a point, and --before excludes it. A point is a zxid, latest, or a time on the"
                    + " leader's clock, such as 2026-03-01T14:05:00Z, 'yesterday 15:05' (local) or '1h30m ago'. A"
                    + " relative time moves, so use the printed zxid with --yes.",
            "%nThe end of a server's log can hold uncommitted proposals, and restore warns about its last"
                    + " 30 s unless a running server confirms the point. A backup has no uncommitted proposals. To"
                    + " read what is left of an incomplete backup, use --from DIR/version-2.",
            "%nRestoring a subtree:",
            "- The command uses client requests, so watches fire, and ACLs and quotas apply. It also"
                    + " creates missing ancestors.",
            "- It refuses a target at which other applications could read a private subtree.",
            "- It is not atomic. After an interruption, run it again with the same zxid and credentials.",
            "- If a client changes a znode meanwhile, that change stays, and the command exits with 1.",
            "- It restores data, ACLs, and container and TTL types, but not ephemeral znodes, stat fields"
                    + " or /zookeeper. TTLs start again.",
            "- It advances sequence counters, so that no number is issued twice. Recursive watches see a"
                    + " child named matriarch-counter-step.",
            "- A queue item whose name is taken moves to the end of the queue. A repeated run can add an"
                    + " item twice, unless it has --deleted-until and a source that is up to date.",
            "- It prints an import command that brings back what it replaced, as persistent znodes. That"
                    + " does not delete what it created.",
            "- Under a restrictive ACL, it temporarily adds entries for you and the marker ip:0.0.0.0/32."
                    + " They remain until a run finishes."
        })
public final class RestoreCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private RestoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        options.validate();
        PrintWriter err = spec.commandLine().getErr();
        InterruptNotice notice = new InterruptNotice("matriarch restore", err);
        RestorePrinter output = new RestorePrinter(
                spec.commandLine().getOut(),
                new ProgressLine(err, AnsiStyle.isTerminal()),
                notice,
                options.isVerbose,
                options.suggestions());
        String problem;
        Outcome outcome;
        try (notice) {
            if (options.endsWait) {
                Restore.endWait(options.target(), options.isConfirmed, output);
            } else if (options.dataDir != null) {
                new Restore(options.settings(), output).dataDir(options.dataDir, options.database());
            } else if (options.isSubtree()) {
                new Restore(options.settings(), output).subtree(options.target(), options.subtree());
            } else {
                new Restore(options.settings(), output).database(options.target(), options.database());
            }
            if (!options.isConfirmed) {
                boolean replacesAll = !options.isSubtree() && options.dataDir == null;
                output.line("Dry run: nothing was changed. Add --yes to "
                        + (options.endsWait
                                ? "end a wait."
                                : replacesAll ? "REPLACE THE WHOLE DATABASE." : "restore."));
            }
            return Outcome.DONE.exitCode();
        } catch (RestoreException e) {
            problem = e.getMessage();
            outcome = e.outcome();
        } catch (ArchiveException | SubtreeException e) {
            problem = e.getMessage();
            outcome = output.outcomeOfFailure();
        } catch (IOException e) {
            outcome = output.outcomeOfFailure();
            // The message of a file system error is often just a path.
            problem = (e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()))
                            .replaceFirst("\\.?$", ". ")
                    + notice.state();
        } catch (OutOfMemoryError e) {
            outcome = output.outcomeOfFailure();
            problem = LimitHints.outOfMemory() + "\n" + notice.state();
        }
        output.progress().clear();
        err.println("matriarch restore: " + options.suggestions().complete(String.valueOf(problem)));
        return outcome.exitCode();
    }
}
