package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Probes the loopback interface. On macOS it has no IPv4 address besides 127.0.0.1, and in many containers it has no IPv6 address. */
public final class Loopback {
    /** A condition for JUnit's {@code @EnabledIf}. */
    public static final String HAS_SEVERAL_ADDRESSES = "io.matriarch.harness.ensemble.Loopback#hasSeveralAddresses";

    private Loopback() {}

    /** Returns whether 127.0.0.2 to 127.0.0.4 are local addresses. */
    public static boolean hasSeveralAddresses() {
        return has("127.0.0.2") && has("127.0.0.3") && has("127.0.0.4");
    }

    /** Returns whether a socket can bind to {@code address}. */
    public static boolean has(String address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException notLocal) {
            return false;
        }
    }
}
