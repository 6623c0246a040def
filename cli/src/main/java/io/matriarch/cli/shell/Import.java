package io.matriarch.cli.shell;

import io.matriarch.cli.shell.Importer.State;
import io.matriarch.cli.subtree.InvalidSubtreeException;
import io.matriarch.storage.TextFileDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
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
        try {
            ImportFile source = new ImportFile(
                    file,
                    target,
                    acl == null ? null : AclText.parse(acl),
                    shell.session().standardClient().getClientConfig());
            Importer importer = new Importer(
                    shell.session().standardClient(),
                    source,
                    overwrites
                            ? Importer.OnDifference.OVERWRITE
                            : keeps ? Importer.OnDifference.KEEP : Importer.OnDifference.FAIL);
            Map<State, Long> plan = importer.plan();
            if (!isDryRun) {
                apply(importer);
            }
            print(shell.screen(), source.target(), plan);
        } catch (InvalidSubtreeException e) {
            throw ShellException.failed("INVALID_FILE", shell.screen().safe(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw ShellException.failed("FILE", "Cannot read " + file + ": " + TextFileDecoder.describeReadError(e));
        }
    }

    private static void apply(Importer importer) throws ShellException, IOException {
        ShellException failure;
        try {
            importer.apply();
            return;
        } catch (KeeperException e) {
            failure = ErrorMessages.ofCommand("import", e, "");
        } catch (ShellException e) {
            failure = e;
        } catch (InterruptedException e) {
            failure = ShellException.failed("INTERRUPTED", "interrupted");
        }
        throw ShellException.failed(
                failure.kind(),
                failure.text() + "\nThe import is incomplete; run it again to finish."
                        + (importer.hasPendingAcls() ? " Until then, some znodes do not have their final ACL." : ""));
    }

    private void print(Screen screen, String path, Map<State, Long> plan) {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("created", plan.getOrDefault(State.MISSING, 0L));
        counts.put("unchanged", plan.getOrDefault(State.SAME, 0L) + plan.getOrDefault(State.UNFINISHED, 0L));
        counts.put("overwritten", overwrites ? plan.getOrDefault(State.DIFFERENT, 0L) : 0);
        counts.put("kept", keeps ? plan.getOrDefault(State.DIFFERENT, 0L) : 0);
        counts.put("unreadable", plan.getOrDefault(State.UNREADABLE, 0L));
        StringBuilder text = new StringBuilder(isDryRun ? "Would import " : "Imported ").append(screen.safe(path));
        counts.forEach((what, count) -> text.append(
                what.equals("created") ? ": " + count + " created" : count == 0 ? "" : ", " + count + " " + what));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("imported", path);
        fields.put("dryRun", isDryRun);
        fields.putAll(counts);
        screen.printResult(text.toString(), fields);
        if (plan.containsKey(State.UNREADABLE)) {
            screen.remark(
                    "Unreadable znodes already exist, and their ACL prevents a comparison with the file. Import leaves them alone.");
        }
    }
}
