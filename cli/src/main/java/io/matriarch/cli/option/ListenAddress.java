package io.matriarch.cli.option;

import java.net.InetSocketAddress;

/** Parses the value of an option of the form {@code [HOST]:PORT}. */
public final class ListenAddress {
    private ListenAddress() {}

    /** Returns the wildcard address if there is no host. Throws IllegalArgumentException if {@code text} is invalid. */
    public static InetSocketAddress parse(String option, String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid " + option + " '" + text + "': expected [HOST]:PORT with a port of 0 to 65535.", e);
        }
    }
}
