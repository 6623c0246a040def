package io.matriarch.compat.guide;

import io.matriarch.compat.guide.LedgerTables.Write;
import java.util.ArrayList;
import java.util.List;

/** Finds the writes of former leaders in a ledger. */
final class WriteOrder {
    private WriteOrder() {}

    /** Returns the writes that were committed after a write of a later leader. */
    static List<Write> late(List<Write> writes) {
        List<Write> late = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            if (writes.subList(0, i).stream().anyMatch(earlier -> supersedes(earlier, write))) {
                late.add(write);
            }
        }
        return late;
    }

    /** Without tokens, the later leader is the one whose work began later. Two instances never have the same token. */
    private static boolean supersedes(Write earlier, Write write) {
        if (earlier.instance().equals(write.instance())) {
            return earlier.token() > write.token();
        }
        return earlier.beganNanos() > write.beganNanos() || (write.token() != 0 && earlier.token() >= write.token());
    }
}
