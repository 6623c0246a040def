package io.matriarch.admin.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server's host and port. The host is resolved on each use, unless {@link Network#serversAt} has selected one of its addresses.
 *
 * @param host a host name, or an IP address without brackets
 * @param port 1 to 65535
 * @param selected the address of one of several servers behind {@code host}, which remains the name for TLS; null for any address
 */
public record Address(String host, int port, @Nullable InetAddress selected) {
    private static final int DEFAULT_CLIENT_PORT = 2181;
    private static final int MAX_PORT = 65535;

    public Address(String host, int port) {
        this(host, port, null);
    }

    /** Returns the address as the user named it, without a selection. */
    public Address named() {
        return new Address(host, port);
    }

    /** Returns another port of the same server. */
    public Address withPort(int other) {
        return new Address(host, other, selected);
    }

    /** Returns a host name or IP address that identifies this server alone. */
    public String ownHost() {
        return selected == null ? host : selected.getHostAddress();
    }

    /**
     * Parses {@code host:port}. An IPv6 address must be in brackets.
     *
     * @throws IllegalArgumentException if the text is invalid; the message gives the expected format
     */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            throw new IllegalArgumentException("'" + text + "' must have the form host:port");
        }
        return new Address(unbracketed(text.substring(0, colon)), port(text.substring(colon + 1)));
    }

    /**
     * Parses a port number.
     *
     * @throws IllegalArgumentException if the text is invalid; the message gives the allowed range
     */
    public static int port(String text) {
        try {
            int port = Integer.parseInt(text.strip());
            if (port > 0 && port <= MAX_PORT) {
                return port;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number out of range.
        }
        throw new IllegalArgumentException("port '" + text + "' must be a number from 1 to " + MAX_PORT);
    }

    /** Removes surrounding whitespace and the brackets around an IPv6 address. */
    public static String unbracketed(String host) {
        String stripped = host.strip();
        return stripped.startsWith("[") && stripped.endsWith("]")
                ? stripped.substring(1, stripped.length() - 1)
                : stripped;
    }

    /** Resolves the host. The result is unresolved if the lookup fails. */
    public InetSocketAddress resolve() {
        return selected == null ? new InetSocketAddress(host, port) : new InetSocketAddress(selected, port);
    }

    @Override
    public String toString() {
        String own = ownHost();
        return own.indexOf(':') < 0 ? own + ":" + port : "[" + own + "]:" + port;
    }

    /** Parses the addresses of a connect string, and ignores its chroot. */
    public static List<Address> parseAll(String text) {
        List<Address> addresses = new ArrayList<>();
        for (String server : text.replaceFirst(",*(/.*)?$", "").split(",", -1)) {
            // A number alone is a port without its host.
            boolean lacksPort = server.strip().matches("\\[.*]|(?![0-9]+$)[^:]+");
            addresses.add(parse(lacksPort ? server + ":" + DEFAULT_CLIENT_PORT : server));
        }
        return List.copyOf(addresses);
    }
}
