package io.matriarch.cli.shell;

import io.matriarch.admin.report.Progress;
import io.matriarch.backup.subtree.InvalidSubtreeException;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.subtree.SubtreePlan;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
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
    /** Numbered names need not be sequential, so an import spends only this much on counters unless it is told to. */
    private static final long MAX_COUNTER_STEPS = 10_000;

    @Option(names = "-n")
    private boolean isDryRun;

    @Option(names = "-o")
    private boolean overwrites;

    @Option(names = "-k")
    private boolean keeps;

    @Option(names = "-s")
    private boolean advancesAllCounters;

    @Option(names = "-a", paramLabel = "ACL")
    private @Nullable String acl;

    @Parameters(index = "0", paramLabel = "FILE")
    private Path file = Path.of("");

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH")
    private @Nullable String target;

    @Override
    public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
        if (overwrites && keeps) {
            throw ShellException.usage("import: -o (overwrite) and -k (keep) cannot be combined");
        } else if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw ShellException.usage(
                    "import: '" + file + "' is not a regular file, and import must read it more than once");
        } else if (target != null) {
            PathUtils.validatePath(target);
        }
        Progress progress = shell.screen().progress();
        try (DataSpool spool = new DataSpool()) {
            ZooKeeper client = shell.session().standardClient();
            ImportFile source = new ImportFile(
                    file,
                    target,
                    acl == null ? null : AclText.parse(acl),
                    shell.session().bufferLimit(),
                    spool);
            Importer importer = new Importer(
                    client,
                    shell.session().bufferLimit(),
                    source,
                    overwrites
                            ? Importer.OnDifference.OVERWRITE
                            : keeps ? Importer.OnDifference.KEEP : Importer.OnDifference.FAIL,
                    progress);
            SubtreePlan plan = importer.plan();
            String remark = limitCounters(plan) + (isDryRun ? "" : apply(importer, plan));
            progress.clear();
            print(shell.screen(), source.target(), plan);
            remark.lines().map(shell.screen()::safe).forEach(shell.screen()::remark);
        } catch (SubtreeException e) {
            throw ShellException.failed(e.code().name(), String.valueOf(e.getMessage()));
        } catch (InvalidSubtreeException e) {
            throw ShellException.failed("INVALID_FILE", shell.screen().safe(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw ShellException.failed("FILE", "Cannot read " + file + ": " + TextFiles.describeReadError(e));
        } finally {
            progress.clear();
        }
    }

    /** Returns a line for the user if the counters are skipped, and otherwise "". */
    private String limitCounters(SubtreePlan plan) {
        if (advancesAllCounters || plan.counterSteps() <= MAX_COUNTER_STEPS) {
            return "";
        }
        String remark = "Sequence counters stay behind the imported names, as in "
                + plan.counters.get(0).path() + ", so a sequential create can"
                + " collide with one. -s advances them in " + plan.counterSteps()
                + " steps, each of which adds about 200 bytes to the servers' logs.\n";
        plan.counters.clear();
        return remark;
    }

    private static String apply(Importer importer, SubtreePlan plan) throws ShellException, IOException {
        String state = "The import is incomplete; run it again to finish."
                + (plan.finalAcls.isEmpty() ? "" : " Until then, some znodes do not have their final ACL.");
        try {
            return importer.apply(plan);
        } catch (SubtreeException e) {
            throw ShellException.failed(e.code().name(), e.getMessage() + "\n" + state);
        } catch (InterruptedException e) {
            throw ShellException.failed("INTERRUPTED", "interrupted\n" + state);
        }
    }

    private void print(Screen screen, String path, SubtreePlan plan) {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("created", (long) plan.creates.size());
        counts.put("unchanged", plan.unchanged);
        counts.put("overwritten", plan.overwritten);
        counts.put("kept", (long) plan.keptChanged.size());
        counts.put("unreadable", (long) plan.unreadable.size());
        StringBuilder text = new StringBuilder(isDryRun ? "Would import " : "Imported ").append(screen.safe(path));
        counts.forEach((what, count) -> text.append(
                what.equals("created") ? ": " + count + " created" : count == 0 ? "" : ", " + count + " " + what));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("imported", path);
        fields.put("dryRun", isDryRun);
        fields.putAll(counts);
        screen.printResult(text.toString(), fields);
        if (!plan.unreadable.isEmpty()) {
            screen.remark(
                    "Unreadable znodes already exist, and their ACL prevents a comparison with the file. Import leaves them alone.");
        }
    }
}
