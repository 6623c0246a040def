package io.matriarch.server.internal.words;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;

/**
 * The command {@code stmk}, followed by the new trace mask in eight bytes (SURFACE-3.2).
 *
 * <p>Compat: the mask is stored and {@code gtmk} returns it, as scripts expect. Deviation: it has no effect, because the log level controls
 * tracing.
 */
final class TraceMaskCommand {
    static final String NAME = "stmk";

    /** Compat: ZooKeeper's default, which traces client requests, server packets, sessions and warnings. */
    static final long DEFAULT_MASK = 306;

    private static final int BYTES = 12;

    private TraceMaskCommand() {}

    static boolean isComplete(Bytes received) {
        return received.length() >= BYTES;
    }

    /** Returns the mask in a complete command. */
    static long mask(Bytes received) {
        return new JuteReader(received.slice(NAME.length(), BYTES)).readLong();
    }
}
