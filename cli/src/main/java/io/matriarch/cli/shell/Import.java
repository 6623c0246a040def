package io.matriarch.cli.shell;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.backup.subtree.InvalidSubtreeException;
import io.matriarch.backup.subtree.PlanPolicy.Counters;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.subtree.SubtreePlan;
import io.matriarch.backup.transfer.ImportSettings;
import io.matriarch.backup.transfer.ImportSettings.OnDifference;
import io.matriarch.backup.transfer.SubtreeImport;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code import} command: creates the znodes of a subtree file. */
final class Import implements Verb {
    @Option(names = "-n")
    private boolean isDryRun;

    @Option(names = "-o")
    private boolean overwrites;

    @Option(names = "-k")
    private boolean keeps;

    @Option(names = "-s")
    private boolean advancesAllCounters;

    @Option(names = "-S")
    private boolean advancesNoCounters;

    @Option(names = "-a", paramLabel = "ACL")
    private @Nullable String acl;

    @Parameters(index = "0", paramLabel = "FILE")
    private Path file = Path.of("");

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH")
    private @Nullable String target;

    @Override
    public void run(Shell shell) throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
        if (overwrites && keeps) {
            throw ShellException.usage("import: -o (overwrite) and -k (keep) cannot be combined");
        } else if (advancesAllCounters && advancesNoCounters) {
            throw ShellException.usage("import: -s (advance all counters) and -S (advance none) cannot be combined");
        } else if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw ShellException.usage(
                    "import: '" + file + "' is not a regular file, and import must read it more than once");
        } else if (target != null) {
            PathUtils.validatePath(target);
        }
        ZooKeeper client = shell.session().standardClient();
        ImportSettings settings = new ImportSettings(
                file,
                target,
                acl == null ? null : AclText.parse(acl),
                overwrites ? OnDifference.OVERWRITE : keeps ? OnDifference.KEEP : OnDifference.FAIL,
                advancesAllCounters ? Counters.ALL : advancesNoCounters ? Counters.NONE : Counters.AUTO,
                isDryRun);
        Progress progress = shell.screen().progress();
        try {
            SubtreeImport.Result result = SubtreeImport.run(
                    settings,
                    client,
                    shell.session().policy(),
                    shell.session().bufferLimit(),
                    progress,
                    e -> ErrorMessages.ofCommand("import", e, "").text());
            progress.clear();
            report(shell.screen(), result);
        } catch (InterruptedIOException e) {
            throw ShellException.failed(Outcome.UNKNOWN, "INTERRUPTED", String.valueOf(e.getMessage()));
        } catch (SubtreeException e) {
            throw ShellException.failed(e.outcome(), e.code().name(), String.valueOf(e.getMessage()));
        } catch (InvalidSubtreeException e) {
            throw ShellException.failed(
                    Outcome.NOT_DONE, "INVALID_FILE", shell.screen().safe(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw ShellException.failed(
                    Outcome.NOT_DONE, "FILE", "Cannot read " + file + ": " + TextFiles.describeReadError(e));
        } finally {
            progress.clear();
        }
    }

    private void report(Screen screen, SubtreeImport.Result result) throws ShellException {
        String path = result.target();
        SubtreePlan plan = result.plan();
        Outcome outcome = result.outcome();
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("created", (long) plan.creates.size());
        counts.put("unchanged", plan.unchanged);
        counts.put("overwritten", plan.overwritten);
        counts.put("kept", (long) plan.keptChanged.size());
        counts.put("unreadable", (long) plan.unreadable.size());
        StringBuilder text = new StringBuilder(
                        isDryRun
                                ? "Would import "
                                : outcome == Outcome.DONE ? "Imported " : "Did not finish importing ")
                .append(screen.safe(path));
        counts.forEach((what, count) -> text.append(
                what.equals("created") ? ": " + count + " created" : count == 0 ? "" : ", " + count + " " + what));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("imported", path);
        fields.put("dryRun", isDryRun);
        fields.putAll(counts);
        fields.put(Outcome.FIELD, outcome.id());
        screen.printResult(text.toString(), fields);
        result.remarks().stream().map(screen::safe).forEach(screen::remark);
        if (outcome == Outcome.UNKNOWN) {
            throw ShellException.failed(
                    outcome,
                    "NOAUTH",
                    "It is unknown whether " + screen.safe(plan.unreadable.getFirst())
                            + " exists and matches the file, because this identity may not read it. Use the context of its owner or of an administrator.");
        } else if (outcome != Outcome.DONE) {
            throw ShellException.failed(
                    outcome,
                    "COUNTERS",
                    isDryRun
                            ? "Some sequence counters would stay behind the imported names."
                            : "The znodes were imported, but some sequence counters stay behind their names.");
        }
    }
}
