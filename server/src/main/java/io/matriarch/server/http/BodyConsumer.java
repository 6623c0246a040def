package io.matriarch.server.http;

import io.netty.handler.codec.http.HttpContent;

/** Consumes a request body in parts. HTTP thread only. */
interface BodyConsumer {
    /** Returns whether this consumer is waiting for more data from the client. */
    boolean needsInput();

    /** Consumes and releases the next part. */
    void take(HttpContent part);

    /** Called when the client has disconnected and all of its data has been delivered. */
    void ended();
}
