package io.matriarch.sim.net;

/**
 * The fault that hits one message, if any.
 *
 * @param delayNanos the extra delay of the message and of those behind it on the connection
 */
public record MessageFate(Kind kind, long delayNanos) {
    public static final MessageFate DELIVERED = delayed(0);

    /** The connection breaks. The messages in flight are lost, and both sides notice. */
    public static final MessageFate RESET = new MessageFate(Kind.RESET, 0);

    /**
     * The message never arrives, and neither side notices. A quorum connection stays silent in both directions from then on, as when a
     * firewall forgets it. An election connection loses only this notification. A lost SYN is retransmitted after a second.
     */
    public static final MessageFate LOST = new MessageFate(Kind.LOST, 0);

    /** The result for the message. */
    public enum Kind {
        DELIVERED,
        RESET,
        LOST
    }

    /** The steps of opening a connection, which an {@link Interceptor} sees as messages. */
    public enum Opening {
        SYN,
        SYN_ACK,
        /** The whole exchange that opens an election connection, or that finds the port closed. */
        ELECTION_CONNECT
    }

    /** Decides the fate of each message when it is sent. */
    public interface Interceptor {
        MessageFate sent(int from, int to, Object message);
    }

    /** A delay. On TCP, this is also the effect of a lost segment that is retransmitted. */
    public static MessageFate delayed(long nanos) {
        return new MessageFate(Kind.DELIVERED, nanos);
    }

    /** The extra time for a step of opening a connection. */
    long openingDelayNanos() {
        return kind == Kind.LOST ? 1_000_000_000L : delayNanos;
    }
}
