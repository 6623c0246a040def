package io.matriarch.provision.directory;

import io.matriarch.admin.connection.Address;
import java.util.Locale;
import org.bouncycastle.util.IPAddress;

/** Validates hosts, which become parts of file names, certificates and commands. */
public final class HostNames {
    private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private HostNames() {}

    /** Returns the host in lower case, or throws IllegalArgumentException. */
    public static String parse(String text) {
        String host = Address.unbracketed(text).toLowerCase(Locale.ROOT);
        boolean isName =
                host.length() <= 253 && host.matches(LABEL + "(\\." + LABEL + ")*") && !host.matches("[0-9.]+");
        if (!(isName || isAddress(host)) || host.matches("[0.:]+")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a host: expected one name or IP address without a user or port,"
                            + " such as zk1.example.com");
        }
        return host;
    }

    static boolean isAddress(String host) {
        return IPAddress.isValid(host);
    }

    /** Returns whether {@code host} can only mean this machine. */
    public static boolean isLoopback(String host) {
        return host.matches("localhost|127(\\.\\d+){3}|::1");
    }
}
