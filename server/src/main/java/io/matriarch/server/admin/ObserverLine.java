package io.matriarch.server.admin;

import io.matriarch.wire.ServerId;

/**
 * An observer that replicates from this server.
 *
 * @param address the observer's end of the connection
 * @param establishedMillis when it connected, in milliseconds since the Unix epoch
 * @param waitingBytes the bytes queued for it
 * @param received the packets received from it
 * @param sent the packets sent to it
 * @param requests the client requests among the received packets
 * @param lastZxid the last zxid sent to it, or -1
 */
public record ObserverLine(
        ServerId sid,
        String address,
        long establishedMillis,
        long waitingBytes,
        long received,
        long sent,
        long requests,
        long lastZxid) {}
