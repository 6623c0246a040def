package io.matriarch.candidate;

import java.util.Objects;
import java.util.UUID;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a service.
 *
 * @param name the name of the service; a valid znode name
 * @param id identifies the instance within its service; a valid znode name
 * @param address the host name or IP address; empty if there is none
 * @param port the plaintext port; 0 if there is none
 * @param payload application data; empty if there is none
 * @param sslPort the TLS port; 0 if there is none
 * @param enabled false if the instance is registered but must not receive requests
 */
public record ServiceInstance(
        String name, String id, String address, int port, String payload, int sslPort, boolean enabled) {
    private static final int MAX_PORT = 65_535;

    /** @throws IllegalArgumentException if the name or the id is not a valid znode name, or a port is outside 0 to 65535 */
    public ServiceInstance {
        checkZnodeName(name, "name");
        checkZnodeName(id, "id");
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(payload, "payload");
        checkPort(port, "port");
        checkPort(sslPort, "sslPort");
    }

    /** Creates an enabled instance without a TLS port. */
    public ServiceInstance(String name, String id, String address, int port, String payload) {
        this(name, id, address, port, payload, 0, true);
    }

    /** Returns an enabled instance with a random id. */
    public static ServiceInstance of(String name, String address, int port) {
        return new ServiceInstance(name, UUID.randomUUID().toString(), address, port, "");
    }

    /** Returns a copy with another payload. Null is treated as empty. */
    public ServiceInstance with(@Nullable String next) {
        return new ServiceInstance(name, id, address, port, next == null ? "" : next, sslPort, enabled);
    }

    /** Returns a copy with another TLS port, or without one if {@code next} is 0. */
    public ServiceInstance withSslPort(int next) {
        return new ServiceInstance(name, id, address, port, payload, next, enabled);
    }

    /** Returns a copy that is enabled or disabled. */
    public ServiceInstance withEnabled(boolean next) {
        return new ServiceInstance(name, id, address, port, payload, sslPort, next);
    }

    static void checkZnodeName(String value, String argument) {
        Objects.requireNonNull(value, argument);
        String problem = "Invalid service " + argument + " '" + value + "': ";
        if (value.isEmpty() || value.contains("/")) {
            throw new IllegalArgumentException(problem + "expected a non-empty znode name without '/'.");
        }
        try {
            PathUtils.validatePath("/" + value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem + "expected a valid znode name. " + e.getMessage(), e);
        }
    }

    private static void checkPort(int value, String argument) {
        if (value < 0 || value > MAX_PORT) {
            throw new IllegalArgumentException("Invalid " + argument + " " + value + ": expected 0 to 65535.");
        }
    }
}
