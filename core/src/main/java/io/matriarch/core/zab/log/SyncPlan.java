package io.matriarch.core.zab.log;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Zxid;
import java.util.List;

/** The method for synchronizing a learner with the leader's history (ZAB-8.1, ZAB-R10 to ZAB-R13). */
public sealed interface SyncPlan {

    /** The learner's history is a prefix of the leader's. It receives the missing {@code entries}. */
    record Diff(List<LogEntry> entries) implements SyncPlan {}

    /** The learner truncates its log to {@code to}, a zxid that both servers have, and then receives the later entries. */
    record Trunc(Zxid to) implements SyncPlan {}

    /** A DIFF whose entries up to and including {@code upTo} are read from disk. Falls back to SNAP if they are unavailable. */
    record FromLog(Zxid upTo) implements SyncPlan {}

    /** The learner receives a snapshot of the whole tree. */
    record Snap() implements SyncPlan {}
}
