package io.matriarch.admin.report;

/** Explanations for errors that memory limits cause. A server sends only the code BadArguments, without a reason. */
public final class LimitHints {
    /** For a write. */
    public static final String FULL_TREE = "the tree may be at its memory limit: check with matriarch ensemble status,"
            + " then delete znodes or raise -Xmx on the servers";

    /** For a request that lists znodes. */
    public static final String LARGE_LISTING = "the list may exceed the server's memory limit for one response:"
            + " use du or deleteall in matriarch shell, or raise -Xmx on the servers";

    private LimitHints() {}

    /** For an OutOfMemoryError in this process. */
    public static String outOfMemory() {
        long megabytes = Runtime.getRuntime().maxMemory() >> 20;
        return "the data does not fit into the heap of this command (" + megabytes
                + " MB). Raise -Xmx in JVMFLAGS, at least to that of a server, and run it again.";
    }
}
