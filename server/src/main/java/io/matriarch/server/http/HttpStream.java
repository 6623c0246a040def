package io.matriarch.server.http;

/** A streaming response body, which continues until either side ends it. May be used from any thread. */
public interface HttpStream {
    /**
     * Appends {@code text} to the stream.
     *
     * @return whether the client is still connected; a client that falls too far behind is disconnected
     */
    boolean send(String text);

    /** Appends {@code text}, and runs {@code taken} on the HTTP thread if and when the socket has accepted it. */
    boolean send(String text, Runnable taken);

    /** Ends the stream. */
    void end();

    /** Runs {@code task} on the HTTP thread when the connection closes, or immediately if it is already closed. */
    void whenClosed(Runnable task);
}
