package io.matriarch.cli.shell;

import io.matriarch.admin.batch.SubtreeDeletion;
import io.matriarch.admin.batch.SubtreeSizes;
import io.matriarch.admin.batch.WriteErrors;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.admin.znode.ZnodeTrees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import picocli.CommandLine.Option;

/** Shell commands that measure and delete subtrees of any size. */
final class SubtreeCommands {
    private SubtreeCommands() {}

    static final class DeleteAll extends ReadCommands.OfPath {
        static final int MAX_BATCH = 10_000;
        private static final int ANY_VERSION = -1;

        @Option(names = "-b", paramLabel = "BATCH")
        private int batch = 1000;

        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            if (batch < 1 || batch > MAX_BATCH) {
                throw ShellException.usage(
                        "deleteall: the batch size must be between 1 and " + MAX_BATCH + ", not " + batch);
            }
            OptionalInt atomically;
            try {
                atomically = ZnodeTrees.tryDelete(shell.zooKeeper(), path);
            } catch (KeeperException e) {
                throw ErrorMessages.of(e, path).with(WriteErrors.outcomeOf(e.code()));
            }
            long deleted = atomically.isPresent()
                    ? atomically.getAsInt()
                    : drain(shell.zooKeeper(), shell.screen(), path, batch);
            shell.screen()
                    .printResult("", Map.of("deleted", path, "znodes", deleted, Outcome.FIELD, Outcome.DONE.id()));
        }

        /** Deletes the subtree in several transactions, and returns the number of znodes. */
        static long drain(ZooKeeper client, Screen screen, String path, int batch)
                throws ShellException, InterruptedException {
            Progress progress = screen.progress();
            SubtreeDeletion deletion = new SubtreeDeletion(
                    client,
                    path,
                    ANY_VERSION,
                    batch,
                    count -> progress.show(() -> String.format(Locale.ROOT, "Deleted %,d znodes so far", count)),
                    warning -> {
                        progress.clear();
                        screen.warn(warning);
                    });
            try {
                deletion.run();
                return deletion.deleted();
            } catch (KeeperException e) {
                throw ErrorMessages.ofDeletion(e, path, deletion).with(deletion.outcome());
            } finally {
                progress.clear();
            }
        }
    }

    static final class Usage extends ReadCommands.OfPath {
        private static final String ROW = "%12s %15s  %s";

        @Option(names = "-n", paramLabel = "COUNT")
        private int count = 10;

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            if (count < 1) {
                throw ShellException.usage("du: the count must be at least 1, not " + count);
            }
            Screen screen = shell.screen();
            Progress progress = screen.progress();
            List<SubtreeSizes.Size> sizes;
            try {
                sizes = SubtreeSizes.largest(
                        shell.session().standardClient(),
                        path,
                        count,
                        read -> progress.show(() -> String.format(Locale.ROOT, "Read %,d znodes so far", read)));
            } finally {
                progress.clear();
            }
            if (!screen.isJson()) {
                screen.printResult(String.format(ROW, "znodes", "bytes", "path"), Map.of());
            }
            for (SubtreeSizes.Size size : sizes) {
                Map<String, Object> fields = new LinkedHashMap<>();
                fields.put("path", size.path());
                fields.put("znodes", size.znodes());
                fields.put("bytes", size.bytes());
                fields.put("estimated", size.isEstimate());
                screen.printResult(
                        String.format(
                                ROW, number(size, size.znodes()), number(size, size.bytes()), screen.safe(size.path())),
                        fields);
            }
        }

        private static String number(SubtreeSizes.Size size, long value) {
            return (size.isEstimate() ? "~" : "") + String.format(Locale.ROOT, "%,d", value);
        }
    }
}
