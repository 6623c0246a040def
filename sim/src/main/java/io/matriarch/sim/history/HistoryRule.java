package io.matriarch.sim.history;

/** The rules that a client history must satisfy, with their IDs in the specification. */
public enum HistoryRule {
    LINEARIZABLE_WRITES("CLIENT-16: a write that began after another was acknowledged has a higher zxid"),
    ONE_ZXID_PER_WRITE("CLIENT-16: no two acknowledged writes have the same zxid"),
    FRESH_AFTER_SYNC("CLIENT-16: a read after a sync sees everything that any client saw before the sync was sent"),
    SESSION_ORDER("CLIENT-4, CLIENT-16: replies are in request order, and a client never sees an older state"),
    TRUE_READ("CLIENT-4, CLIENT-16: a read returns the latest preceding write, and only data that a client wrote"),
    WATCH_BEFORE_REPLY("CLIENT-13.3: a watch event comes before a reply that shows the change"),
    TRUE_WATCH_EVENT("CLIENT-13.2: an event reports the first change after its watch was set"),
    REGISTER_LINEARIZABLE("CLIENT-16: each key's history is linearizable, based on values and times only");

    private final String source;

    HistoryRule(String source) {
        this.source = source;
    }

    /** Returns the rule IDs and a description. */
    public String source() {
        return source;
    }
}
