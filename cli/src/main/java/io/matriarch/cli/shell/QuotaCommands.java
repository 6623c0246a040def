package io.matriarch.cli.shell;

import io.matriarch.admin.znode.QuotaStore;
import io.matriarch.admin.znode.QuotaStore.Quota;
import io.matriarch.admin.znode.ZnodeCommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.StatsTrack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Shell commands for quotas. */
final class QuotaCommands {
    private QuotaCommands() {}

    static final class SetQuota extends ReadCommands.OfPath {
        @ArgGroup(multiplicity = "1")
        private Limit limit = new Limit();

        /** Exactly one of these options is required. */
        static final class Limit {
            @Option(names = "-n", paramLabel = "VALUE")
            private @Nullable Long znodes;

            @Option(names = "-b", paramLabel = "VALUE")
            private @Nullable Long sizeBytes;

            @Option(names = "-N", paramLabel = "VALUE")
            private @Nullable Long hardZnodes;

            @Option(names = "-B", paramLabel = "VALUE")
            private @Nullable Long hardBytes;

            void into(StatsTrack limits) {
                set(limits, znodes, StatsTrack::setCount);
                set(limits, sizeBytes, StatsTrack::setBytes);
                set(limits, hardZnodes, StatsTrack::setCountHardLimit);
                set(limits, hardBytes, StatsTrack::setByteHardLimit);
            }

            private static void set(StatsTrack limits, @Nullable Long value, BiConsumer<StatsTrack, Long> field) {
                if (value != null) {
                    field.accept(limits, value);
                }
            }

            boolean isSensible() {
                return isSensible(znodes) && isSensible(sizeBytes) && isSensible(hardZnodes) && isSensible(hardBytes);
            }

            private static boolean isSensible(@Nullable Long value) {
                return value == null || value > 0;
            }
        }

        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            if (!limit.isSensible()) {
                throw ShellException.usage("setquota: the limit must be at least 1; use delquota to remove a limit");
            }
            Quota quota = new QuotaStore(shell.zooKeeper(), path).set(limit::into);
            boolean isCounted = quota.usage().getCount() >= 1;
            if (!isCounted) {
                shell.screen()
                        .remark("The quota was stored, but it has no effect because this server does not track usage.");
            }
            Map<String, Object> fields = fields();
            fields.put("quota", quota.limits().toString());
            fields.put("isCounted", isCounted);
            shell.screen().printResult("", fields);
        }
    }

    static final class ListQuota extends ReadCommands.OfPath {
        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            Quota quota = new QuotaStore(shell.zooKeeper(), path).get();
            StatsTrack limits = quota.limits();
            StatsTrack usage = quota.usage();
            Map<String, Object> fields = fields();
            fields.put("limits", fields(limits));
            fields.put("usage", Map.of("count", usage.getCount(), "bytes", usage.getBytes()));
            shell.screen()
                    .printResult(
                            "Output quota for " + path + " " + limits + "\nOutput stat for " + path + " " + usage,
                            fields);
        }

        private static Map<String, Long> fields(StatsTrack limits) {
            Map<String, Long> fields = new LinkedHashMap<>();
            fields.put("count", limits.getCount());
            fields.put("bytes", limits.getBytes());
            fields.put("countHardLimit", limits.getCountHardLimit());
            fields.put("byteHardLimit", limits.getByteHardLimit());
            fields.values().removeIf(value -> value < 0);
            return fields;
        }
    }

    static final class DelQuota extends ReadCommands.OfPath {
        @Option(names = "-n")
        private boolean isZnodes;

        @Option(names = "-b")
        private boolean isBytes;

        @Option(names = "-N")
        private boolean isHardZnodes;

        @Option(names = "-B")
        private boolean isHardBytes;

        @Override
        public void run(Shell shell)
                throws ShellException, ZnodeCommandException, KeeperException, InterruptedException {
            boolean isWhole = !isZnodes && !isBytes && !isHardZnodes && !isHardBytes;
            Optional<StatsTrack> left = new QuotaStore(shell.zooKeeper(), path).reduce(limits -> {
                clear(limits, isWhole || isZnodes, StatsTrack::setCount);
                clear(limits, isWhole || isBytes, StatsTrack::setBytes);
                clear(limits, isWhole || isHardZnodes, StatsTrack::setCountHardLimit);
                clear(limits, isWhole || isHardBytes, StatsTrack::setByteHardLimit);
            });
            shell.screen()
                    .printResult(
                            "",
                            Map.of(
                                    "path",
                                    path,
                                    "quota",
                                    left.map(StatsTrack::toString).orElse("none")));
        }

        private static void clear(StatsTrack limits, boolean isMeant, BiConsumer<StatsTrack, Long> field) {
            if (isMeant) {
                field.accept(limits, -1L);
            }
        }
    }
}
