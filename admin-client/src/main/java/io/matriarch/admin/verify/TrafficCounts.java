package io.matriarch.admin.verify;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import java.util.Map;
import java.util.TreeMap;

/** Counts transactions by kind. The keys come from fixed sets of names, so the tables are bounded. */
final class TrafficCounts {
    private final Map<String, Long> operations = new TreeMap<>();
    private final Map<String, Long> inMulti = new TreeMap<>();
    private final Map<String, Long> failed = new TreeMap<>();
    private long transactions;
    private long fuzzy;
    private long gaps;
    private long rejected;

    void add(Txn txn, boolean isFuzzy) {
        transactions++;
        fuzzy += isFuzzy ? 1 : 0;
        if (txn.body() instanceof ErrorTxn error) {
            String name = ErrorCode.name(error.err());
            increment(failed, name.endsWith(String.valueOf(error.err())) ? "other" : name);
        } else if (txn.body() instanceof MultiTxn multi && multi.isFailed()) {
            // Compat: ZooKeeper keeps neither the types of the operations nor a reliable error code (ZAB-6.3).
            increment(failed, OpCode.name(OpCode.MULTI));
        } else {
            increment(operations, OpCode.name(txn.header().type()));
            if (txn.body() instanceof MultiTxn multi) {
                for (SubTxn part : multi.parts()) {
                    increment(inMulti, OpCode.name(part.type()));
                }
            }
        }
    }

    private static void increment(Map<String, Long> counts, String name) {
        counts.merge(name, 1L, Long::sum);
    }

    void addGap() {
        gaps++;
    }

    void addRejected() {
        rejected++;
    }

    FollowSummary.Traffic summary() {
        return new FollowSummary.Traffic(
                transactions,
                new TreeMap<>(operations),
                new TreeMap<>(inMulti),
                new TreeMap<>(failed),
                fuzzy,
                gaps,
                rejected);
    }
}
