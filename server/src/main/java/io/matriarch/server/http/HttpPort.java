package io.matriarch.server.http;

import io.matriarch.server.link.Gate;

/**
 * The settings of an HTTP port.
 *
 * @param what the port's name in log lines, such as "metrics port"
 * @param host a host name or address, or 0.0.0.0 for all interfaces
 * @param port the port number, or 0 for any free port
 * @param idleMillis the idle timeout of a connection
 * @param gate the handshake before HTTP starts: none, or TLS
 */
public record HttpPort(String what, String host, int port, int idleMillis, Gate gate) {
    /** Compat: the default of ZooKeeper's AdminServer. */
    public static final int DEFAULT_IDLE_MILLIS = 30_000;

    /** Creates the settings of a plaintext port. */
    public HttpPort(String what, String host, int port) {
        this(what, host, port, DEFAULT_IDLE_MILLIS, Gate.OPEN);
    }
}
