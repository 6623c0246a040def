package io.matriarch.core.request.keeper;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the handshakes with which ClickHouse selects another framing (KEEPER-7). Deviation: ZooKeeper ignores the protocol version,
 * and opens a session that the client cannot use.
 */
public final class KeeperHandshakes {
    private static final int FIRST_VERSION = 10;
    private static final List<String> SETTINGS =
            List.of("use_compression", "use_xid_64", "pass_opentelemetry_tracing_context");

    private KeeperHandshakes() {}

    /** Returns the reason for refusing the first frame of a connection, or null if it is not such a handshake. */
    public static @Nullable String refusal(Bytes frame) {
        long variant = frame.length() < Integer.BYTES ? -1 : (long) new JuteReader(frame).readInt() - FIRST_VERSION;
        if (variant < 0 || variant >= SETTINGS.size()) {
            return null;
        }
        return "its handshake requests ClickHouse's " + SETTINGS.get((int) variant) + ", which is not supported";
    }
}
