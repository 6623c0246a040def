package io.matriarch.server.config;

import io.matriarch.storage.TextFileDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the admin port's keys. As in ZooKeeper, an invalid value does not prevent startup, because clients do not need this port. It causes
 * a warning that states the fallback.
 */
final class AdminReader {
    private static final String PORT = "admin.serverPort";
    private static final String PASSWORD = "console.passwordPath";
    private static final String ADDRESS = "admin.serverAddress";

    private final Settings settings;

    AdminReader(Settings settings) {
        this.settings = settings;
    }

    AdminSettings read() {
        if (!isOn("admin.enableServer", true)) {
            return AdminSettings.NONE;
        }
        boolean isTls = isOn("admin.forceHttps", false) || isOn("admin.portUnification", false);
        QuorumTls tls = isTls ? tls() : null;
        String host = settings.textOr(ADDRESS, "").strip();
        return new AdminSettings(
                !isTls || tls != null,
                host.isEmpty() ? ClientReader.ANY_HOST : host,
                number(PORT, AdminSettings.DEFAULT_PORT, 65_535),
                !settings.textOr(PORT, "").isBlank() || !host.isEmpty(),
                commandUrl(),
                number("admin.idleTimeout", AdminSettings.DEFAULT_IDLE_MILLIS, Integer.MAX_VALUE),
                tls,
                new AdminSettings.Limits(
                        isOn("admin.snapshot.enabled", true),
                        isOn("admin.restore.enabled", true),
                        number(
                                "admin.rateLimiterIntervalInMS",
                                AdminSettings.Limits.DEFAULT.intervalMillis(),
                                Integer.MAX_VALUE)),
                console(),
                isOn("IPAuthenticationProvider.usexforwardedfor", false),
                isOn("admin.enforceClientAccess", true));
    }

    private AdminSettings.Console console() {
        if (!isOn("console.enabled", false)) {
            return AdminSettings.Console.NONE;
        }
        String file = settings.textOr(PASSWORD, "").strip();
        try {
            String password = file.isEmpty()
                    ? null
                    : TextFileDecoder.decode(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8)
                            .strip();
            if (password == null || !password.isEmpty()) {
                return new AdminSettings.Console(true, isOn("console.allowWrites", false), password);
            }
            settings.warn(PASSWORD, "the file is empty; the console is disabled until the file contains a password");
        } catch (IOException | InvalidPathException e) {
            settings.warn(PASSWORD, "cannot be read; the console is disabled");
        }
        return AdminSettings.Console.NONE;
    }

    /**
     * Compat: the admin port uses the quorum TLS stores. If they are unusable, the port is disabled; it must not fall back to plaintext.
     */
    private @Nullable QuorumTls tls() {
        boolean isForced = isOn("admin.forceHttps", false);
        int before = settings.problems().size();
        QuorumTls keys = new TlsReader(settings, QuorumTls.Use.SERVERS).read(isForced, !isForced, false);
        List<String> found =
                settings.problems().subList(before, settings.problems().size());
        found.forEach(problem -> settings.warnings().add(problem + "; the admin port is disabled"));
        found.clear();
        return keys == null ? null : keys.forOperators(isOn("admin.needClientAuth", false));
    }

    private String commandUrl() {
        String url =
                settings.textOr("admin.commandURL", AdminSettings.DEFAULT_URL).strip();
        while (url.endsWith("/")) {
            url = url.substring(0, url.length() - 1);
        }
        if (url.matches("(/[\\w.~-]+)+")) {
            return url;
        }
        settings.warn("admin.commandURL", "must be a path such as /commands; using /commands");
        return AdminSettings.DEFAULT_URL;
    }

    private boolean isOn(String key, boolean otherwise) {
        String text = settings.textOr(key, "").strip();
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return text.equalsIgnoreCase("true");
        }
        if (!text.isEmpty()) {
            settings.warn(key, "must be true or false; using " + otherwise);
        }
        return otherwise;
    }

    /** Reads an integer from 0 to {@code most}. */
    private int number(String key, int otherwise, int most) {
        String text = settings.textOr(key, "").strip();
        try {
            int value = text.isEmpty() ? otherwise : Integer.parseInt(text);
            if (value >= 0 && value <= most) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        settings.warn(key, "must be a whole number from 0 to " + most + "; using " + otherwise);
        return otherwise;
    }
}
