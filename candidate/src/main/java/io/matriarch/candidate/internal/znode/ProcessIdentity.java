package io.matriarch.candidate.internal.znode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process behind a candidate. It is stored as {@code -PID@HOST} in the variable part of the znode's name, because the content belongs
 * to the application. A candidate with such a name obeys {@link HandoverRequest}s and {@link JobControl}.
 *
 * <p>A dash in the host name is stored as a tilde, so that no library can mistake a part of it for a priority or a label.
 *
 * @param service the name of the service that the process stands in for, stored as {@code -@SERVICE} after the host; empty if there is none
 */
public record ProcessIdentity(long pid, String host, String service) {
    private static final int MAX_HOST_CHARS = 64;
    private static final Pattern IN_NAME =
            Pattern.compile("-(\\d{1,18})@([A-Za-z0-9.~_]+?)(?:-@([A-Za-z0-9.~_]+?))?(?=-|__)");

    private static volatile String currentService = "";

    public ProcessIdentity(long pid, String host) {
        this(pid, host, "");
    }

    /**
     * Makes the candidates of this process show the name of a service instead of the PID.
     *
     * @throws IllegalArgumentException if a znode's name cannot hold the name unchanged
     */
    public static void setCurrentService(String name) {
        if (!name.matches("[A-Za-z0-9._-]+") || !stored(name).replace('~', '-').equals(name)) {
            throw new IllegalArgumentException("expected up to " + MAX_HOST_CHARS
                    + " letters, digits, dots, dashes and single underscores, without an underscore at the end");
        }
        currentService = name;
    }

    /** Returns the identity of this process. May block for a DNS lookup, except on Linux. */
    public static ProcessIdentity current() {
        return new ProcessIdentity(ProcessHandle.current().pid(), localHost(), currentService);
    }

    private static String localHost() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
        } catch (IOException | RuntimeException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "unknown";
            }
        }
    }

    /** Returns the process that a znode's name identifies. Empty for other libraries, locks and Mesos names. */
    public static Optional<ProcessIdentity> inName(String name) {
        Matcher found = IN_NAME.matcher(name);
        return found.find()
                ? Optional.of(new ProcessIdentity(
                        Long.parseLong(found.group(1)),
                        found.group(2).replace('~', '-'),
                        Objects.toString(found.group(3), "").replace('~', '-')))
                : Optional.empty();
    }

    /** The part of a name that {@link #inName} reads. */
    String tag() {
        return "-" + pid + "@" + (host.isEmpty() ? "unknown" : stored(host))
                + (service.isEmpty() ? "" : "-@" + stored(service));
    }

    private static String stored(String text) {
        return text.substring(0, Math.min(text.length(), MAX_HOST_CHARS)).replaceAll("[^A-Za-z0-9._]|_(?=_|\\z)", "~");
    }

    @Override
    public String toString() {
        return (service.isEmpty() ? "process " + pid : service) + " on " + host;
    }
}
