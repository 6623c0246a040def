package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.server.internal.Internal;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.election.HostPort;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the admin port and the console. As in ZooKeeper, an invalid value does not prevent startup, because clients do not need
 * this port. It causes a warning that states the fallback. A mistake in a protective setting is an error if it would leave the server
 * unprotected.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class AdminKeys {
    static final Section SECTION = new Section("Admin port", Feature.ADMIN_PORT, Effect.PORT);

    static final Key<Boolean> ADMIN_ENABLED = SECTION.boolOrDefault("admin.enableServer", true)
            .protectiveIf(false)
            .doc("If false, the server does not open the admin port. The default is false"
                    + " [next to ZooKeeper 3.10](packages.md#defaults-of-newer-releases).");
    static final Key<Integer> ADMIN_PORT = SECTION.integerOrDefault(
                    "admin.serverPort", AdminSettings.DEFAULT_PORT, "", Section.MAX_PORT)
            .doc("The admin server listens on this port. 0 selects a free port.");
    static final Key<String> ADMIN_ADDRESS = SECTION.address("admin.serverAddress")
            .shownDefault("the client port's address, and loopback")
            .doc("The admin server listens on this address. See [restricting access](security.md#the-admin-port).");
    static final Key<String> ADMIN_URL = SECTION.key("admin.commandURL", new UrlPath(), "/commands")
            .doc("The admin commands are served under this path.");
    static final Key<Integer> ADMIN_IDLE_TIMEOUT = SECTION.integerOrDefault(
                    "admin.idleTimeout", 30_000, "ms", Integer.MAX_VALUE)
            .doc(
                    "The server closes a connection that is idle for this long, or misses this [deadline](http.md#deadlines).");
    static final Key<Boolean> ADMIN_HTTPS = SECTION.boolOrDefault("admin.forceHttps", false)
            .sinceZooKeeper3(6)
            .protectiveIf(true)
            .doc("If true, the port accepts only [TLS](security.md#the-admin-port).");
    static final Key<Boolean> ADMIN_UNIFICATION = SECTION.boolOrDefault("admin.portUnification", false)
            .conditional()
            .doc("If true, the port accepts both TLS and plaintext.");
    static final Key<Boolean> ADMIN_CLIENT_AUTH = SECTION.boolOrDefault("admin.needClientAuth", false)
            .protectiveIf(true)
            .conditional()
            .doc("If true, TLS clients must present a trusted certificate.");
    public static final Key<Boolean> TRUST_CLIENT_CA = SECTION.boolOrDefault("matriarch.admin.trustClientCa", false)
            .doc("If true, `admin.needClientAuth` also accepts the certificates that `ssl.trustStore` trusts.")
            .explain(
                    "admin.needClientAuth accepts the certificates of ssl.trustStore and ssl.quorum.trustStore",
                    "admin.needClientAuth accepts only the certificates of ssl.quorum.trustStore");
    static final Key<Boolean> ADMIN_CLIENT_ACCESS = SECTION.boolOrDefault("admin.enforceClientAccess", true)
            .doc("If true, callers get [no more than the client port would give"
                    + " them](security.md#who-may-run-which-command). `false` restores ZooKeeper's behavior.");
    static final Key<Boolean> ADMIN_SNAPSHOT = SECTION.boolOrDefault("admin.snapshot.enabled", true)
            .protectiveIf(false)
            .doc("This enables the [snapshot](../guide/backup.md#copies-and-snapshots-of-one-server) command.");
    public static final Key<Boolean> ADMIN_RESTORE = SECTION.boolOrDefault("admin.restore.enabled", true)
            .protectiveIf(false)
            .doc("This enables the restore command.");
    static final Key<Integer> ADMIN_RATE_LIMIT = SECTION.integerOrDefault(
                    "admin.rateLimiterIntervalInMS", 300_000, "ms", Integer.MAX_VALUE)
            .doc("This is the minimum time between two restores; a failed restore does not count. As in ZooKeeper,"
                    + " the minimum time between two snapshots is one thousandth of it.");
    static final Key<Boolean> CONSOLE = SECTION.boolOrDefault("console.enabled", false)
            .doc("If true, the server serves the [web console](../guide/console.md#on-the-admin-port) at `/console`.")
            .explain(Effect.WEB_CONSOLE);
    static final Key<String> CONSOLE_PASSWORD_PATH = SECTION.text("console.passwordPath", "")
            .protective()
            .conditional()
            .doc("The console requires the password in this file from every user.")
            .explain(Effect.PASSWORD);
    static final Key<Boolean> CONSOLE_WRITES = SECTION.boolOrDefault("console.allowWrites", false)
            .protectiveIf(false)
            .conditional()
            .doc("If true, console users can change znodes with their own credentials.")
            .explain("console users can change znodes with their own credentials", "the web console is read-only");
    static final Key<Boolean> FORWARDED_FOR = SECTION.boolOrDefault("IPAuthenticationProvider.usexforwardedfor", false)
            .doc("If true, the `ip` scheme takes the client address from the `X-Forwarded-For` header. Enable it"
                    + " only behind a proxy that sets this header.")
            .explain(
                    "the admin port takes the client address from X-Forwarded-For",
                    "the admin port takes the client address from the connection");

    private static final String JAR_SINCE_3_10 = "zookeeper-(3\\.\\d\\d|[4-9]\\.\\d+)\\..*jar";

    private AdminKeys() {}

    static AdminSettings admin(Settings settings, LocalMember own) {
        if (!settings.get(ADMIN_ENABLED) || wasClosedInZooKeeper(settings)) {
            return AdminSettings.NONE;
        }
        boolean isTls = settings.get(ADMIN_HTTPS) || settings.get(ADMIN_UNIFICATION);
        QuorumTls tls = isTls ? tls(settings) : null;
        return new AdminSettings(
                !isTls || tls != null,
                HttpAddresses.host(settings, ADMIN_ADDRESS, own),
                settings.get(ADMIN_PORT),
                settings.isGiven(ADMIN_PORT) || settings.isGiven(ADMIN_ADDRESS),
                settings.get(ADMIN_URL),
                settings.get(ADMIN_IDLE_TIMEOUT),
                tls,
                new AdminSettings.Limits(
                        settings.get(ADMIN_SNAPSHOT), settings.get(ADMIN_RESTORE), settings.get(ADMIN_RATE_LIMIT)),
                console(settings),
                settings.get(FORWARDED_FOR),
                settings.get(ADMIN_CLIENT_ACCESS));
    }

    /**
     * Compat: ZooKeeper opens the port by default only before 3.10. Its configuration and data do not show the release, but the jar of the
     * installation that contains zoo.cfg does.
     */
    private static boolean wasClosedInZooKeeper(Settings settings) {
        if (settings.isGiven(ADMIN_ENABLED)) {
            return false;
        }
        File lib = settings.file().toAbsolutePath().resolveSibling("../lib").toFile();
        String[] jars = lib.list((directory, name) -> name.matches(JAR_SINCE_3_10));
        if (jars == null || jars.length == 0) {
            return false;
        }
        settings.warn(
                ADMIN_ENABLED,
                "the admin port stays closed, as with " + new File(lib, jars[0])
                        + "; before you remove that jar or move this"
                        + " file, set admin.enableServer=false, or true to open the port");
        return true;
    }

    private static AdminSettings.Console console(Settings settings) {
        if (!settings.get(CONSOLE)) {
            return AdminSettings.Console.NONE;
        }
        String file = settings.get(CONSOLE_PASSWORD_PATH);
        try {
            String password = file.isEmpty()
                    ? null
                    : TextFiles.decode(FileLimit.VALUE.read(Path.of(file)), StandardCharsets.UTF_8)
                            .strip();
            if (password == null || !password.isEmpty()) {
                return new AdminSettings.Console(true, settings.get(CONSOLE_WRITES), password);
            }
            settings.warn(
                    CONSOLE_PASSWORD_PATH,
                    "the file is empty; the console is disabled until the file contains a password");
        } catch (IOException e) {
            settings.warn(
                    CONSOLE_PASSWORD_PATH,
                    "cannot be read: " + TextFiles.describeReadError(e) + "; the console is disabled");
        } catch (InvalidPathException e) {
            settings.warn(CONSOLE_PASSWORD_PATH, "is not a valid path; the console is disabled");
        }
        return AdminSettings.Console.NONE;
    }

    /**
     * Compat: the admin port uses the quorum TLS stores. If they are unusable, the port is disabled; it must not fall back to plaintext.
     */
    private static @Nullable QuorumTls tls(Settings settings) {
        boolean isForced = settings.get(ADMIN_HTTPS);
        QuorumTls keys = settings.withErrorsOf(
                Kind.ADMIN_PORT_DISABLED,
                () -> QuorumTlsKeys.SSL.tls(settings, SslKeys.Direction.ADMIN, isForced, !isForced, false));
        return keys == null ? null : keys.forOperators(settings.get(ADMIN_CLIENT_AUTH));
    }

    /** An absolute URL path. Trailing slashes are removed. */
    private static final class UrlPath implements Syntax<String> {
        @Override
        public @Nullable String parse(Key<String> key, String text, Settings settings) {
            String url = text;
            while (url.endsWith("/")) {
                url = url.substring(0, url.length() - 1);
            }
            if (url.matches("(/[\\w.~-]+)+")) {
                return url;
            }
            settings.warn(key, "must be a path such as /commands; using /commands");
            return null;
        }
    }

    private enum Effect implements Explanation {
        PORT,
        WEB_CONSOLE,
        PASSWORD;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case PORT -> {
                    AdminSettings admin = config.admin();
                    yield admin.isEnabled()
                            ? "admin commands are served over HTTP at " + new HostPort(admin.host(), admin.port())
                                    + admin.commandUrl()
                            : "the admin port is disabled";
                }
                case WEB_CONSOLE ->
                    config.admin().console().isEnabled()
                            ? "the web console is served at /console on the admin port"
                            : "the web console is disabled";
                case PASSWORD ->
                    config.admin().console().password() != null
                            ? "the web console requires the password in this file"
                            : "has no effect: the web console is disabled";
            };
        }
    }
}
