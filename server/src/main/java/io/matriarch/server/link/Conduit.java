package io.matriarch.server.link;

import java.net.SocketAddress;

/** The transport of a link: a Netty channel or a {@link DirectSocket}. Core thread only. */
public interface Conduit {
    /** A callback that receives the result of earlier writes, once. */
    @FunctionalInterface
    interface Outcome {
        /** Called with true if the socket accepted all bytes, or false if the connection closed first. */
        void told(boolean isTaken);
    }

    /**
     * Writes as many of the first {@code length} bytes as the socket accepts immediately, and returns their number. Writes nothing while
     * earlier output is queued.
     */
    int writeNow(byte[] array, int length);

    /** Whether {@link #writeNow} can write at all. With TLS, it cannot. */
    default boolean canWriteNow() {
        return true;
    }

    /** Queues bytes for sending. They must never change. */
    void write(byte[] array, int offset, int length);

    /** Sends as much queued output as the socket accepts. */
    void flush();

    /** Returns the approximate number of queued bytes, which is 0 only if nothing is queued. */
    long waitingBytes();

    /** Calls {@code outcome} when the socket has accepted all earlier writes. */
    void whenTaken(Outcome outcome);

    /** Like {@link #whenTaken}, but first sends close_notify on a TLS connection. */
    void end(Outcome outcome);

    /** Sends a FIN. The remote side may continue to send. */
    void shutDownOutput();

    /** Pauses or resumes reading. */
    void setReading(boolean isReading);

    /** Returns the remote address. */
    SocketAddress remoteAddress();

    /** Closes the connection immediately. */
    void close();
}
