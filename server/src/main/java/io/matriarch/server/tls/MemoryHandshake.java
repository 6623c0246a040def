package io.matriarch.server.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Runs a TLS handshake between two engines on the calling thread, without a socket. */
final class MemoryHandshake {
    /** A handshake takes a few dozen steps. The limit only guards against an engine that makes no progress. */
    private static final int MAX_STEPS = 1000;

    private static final int BUFFER_BYTES = 128 * 1024;

    private MemoryHandshake() {}

    /** Throws the first failure of either side. */
    static void run(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plaintext = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < MAX_STEPS; i++) {
            boolean isClientDone = step(client, toClient, toServer, plaintext);
            boolean isServerDone = step(server, toServer, toClient, plaintext);
            if (isClientDone && isServerDone) {
                return;
            }
        }
        throw new SSLException("the handshake did not complete");
    }

    /** Returns whether {@code engine} has finished. */
    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plaintext)
            throws SSLException {
        HandshakeStatus status = engine.getHandshakeStatus();
        switch (status) {
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                engine.unwrap(in.flip(), plaintext);
                in.compact();
            }
            case FINISHED, NOT_HANDSHAKING -> {
                return true;
            }
        }
        return false;
    }
}
