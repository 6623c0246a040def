package io.matriarch.server.link;

/**
 * The handshakes on a connection between servers, in order.
 *
 * @param tls runs before the first byte of the protocol
 * @param sasl runs before the first frame or packet; on the election port, after the opening message
 */
public record PeerGates(Gate tls, Gate sasl) {
    /** Plaintext, without authentication. */
    public static final PeerGates OPEN = new PeerGates(Gate.OPEN, Gate.OPEN);
}
