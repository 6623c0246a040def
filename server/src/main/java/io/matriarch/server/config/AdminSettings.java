package io.matriarch.server.config;

import org.jspecify.annotations.Nullable;

/**
 * The settings of the admin port, from the {@code admin.*} keys.
 *
 * @param isEnabled whether the port is opened
 * @param host a host name or IP address; 0.0.0.0 for all addresses
 * @param port the port; 0 selects a free one
 * @param isChosen whether the host or port was configured explicitly, so that the operator expects it to work
 * @param commandUrl the path prefix of the commands; starts with a slash and does not end with one
 * @param idleMillis the idle timeout of a connection
 * @param tls the TLS settings; null for plaintext only
 * @param limits the limits of the snapshot and restore commands
 * @param console the settings of the web console
 * @param isForwardedTrusted whether the client address is taken from the X-Forwarded-For header
 * @param enforcesClientAccess whether callers are limited to what the client port would give them; false for ZooKeeper's behavior
 */
public record AdminSettings(
        boolean isEnabled,
        String host,
        int port,
        boolean isChosen,
        String commandUrl,
        int idleMillis,
        @Nullable QuorumTls tls,
        Limits limits,
        Console console,
        boolean isForwardedTrusted,
        boolean enforcesClientAccess) {
    /** Compat: ZooKeeper's default, which existing probes and scripts use. */
    public static final int DEFAULT_PORT = 8080;

    static final int DEFAULT_IDLE_MILLIS = AdminKeys.ADMIN_IDLE_TIMEOUT.defaultValue();
    static final String DEFAULT_URL = AdminKeys.ADMIN_URL.defaultValue();

    /** No admin port. This is the default for an embedded server, whose application decides which ports to open. */
    public static final AdminSettings NONE = new AdminSettings(
            false, HostName.ANY, DEFAULT_PORT, false, DEFAULT_URL, DEFAULT_IDLE_MILLIS, null, Limits.DEFAULT, false);

    /** Creates settings that limit callers to what the client port would give them. */
    public AdminSettings(
            boolean isEnabled,
            String host,
            int port,
            boolean isChosen,
            String commandUrl,
            int idleMillis,
            @Nullable QuorumTls tls,
            Limits limits,
            Console console,
            boolean isForwardedTrusted) {
        this(isEnabled, host, port, isChosen, commandUrl, idleMillis, tls, limits, console, isForwardedTrusted, true);
    }

    /** Creates settings with the console disabled. */
    public AdminSettings(
            boolean isEnabled,
            String host,
            int port,
            boolean isChosen,
            String commandUrl,
            int idleMillis,
            @Nullable QuorumTls tls,
            Limits limits,
            boolean isForwardedTrusted) {
        this(isEnabled, host, port, isChosen, commandUrl, idleMillis, tls, limits, Console.NONE, isForwardedTrusted);
    }

    /**
     * The limits of the snapshot and restore commands.
     *
     * @param intervalMillis the minimum time between two restores; for snapshots it is one thousandth of this
     */
    public record Limits(boolean isSnapshotAllowed, boolean isRestoreAllowed, int intervalMillis) {
        static final Limits DEFAULT = new Limits(true, true, AdminKeys.ADMIN_RATE_LIMIT.defaultValue());
    }

    /**
     * The settings of the web console and its API (docs/guide/console.md).
     *
     * @param mayWrite whether users can change znodes through it
     * @param password the password that every user must give; if null, plaintext requests are accepted only from this machine
     */
    public record Console(
            boolean isEnabled, boolean mayWrite, @Nullable String password) {
        static final Console NONE = new Console(false, false, null);

        /** Omits the password. */
        @Override
        public String toString() {
            return isEnabled ? "console" : "no console";
        }
    }

    /** Returns settings for a plaintext port at this address, with the default paths and limits. */
    public static AdminSettings at(String host, int port) {
        return new AdminSettings(
                true, host, port, true, DEFAULT_URL, DEFAULT_IDLE_MILLIS, null, Limits.DEFAULT, Console.NONE, false);
    }
}
