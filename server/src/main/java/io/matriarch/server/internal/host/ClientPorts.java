package io.matriarch.server.internal.host;

/**
 * The bound client ports.
 *
 * @param clear the plaintext client port, or -1 if there is none
 * @param secure the TLS-only port, or -1 if there is none
 */
public record ClientPorts(int clear, int secure) {
    public static final ClientPorts NONE = new ClientPorts(-1, -1);
}
