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

    private final Settings settings;

    AdminReader(Settings settings) {
        this.settings = settings;
    }

    AdminSettings read() {
        if (!settings.get(ConfigKeys.ADMIN_ENABLED)) {
            return AdminSettings.NONE;
        }
        boolean isTls = settings.get(ConfigKeys.ADMIN_HTTPS) || settings.get(ConfigKeys.ADMIN_UNIFICATION);
        QuorumTls tls = isTls ? tls() : null;
        String host = settings.get(ConfigKeys.ADMIN_ADDRESS);
        return new AdminSettings(
                !isTls || tls != null,
                host.isEmpty() ? ConfigKeys.ANY_HOST : host,
                settings.get(ConfigKeys.ADMIN_PORT),
                settings.isGiven(ConfigKeys.ADMIN_PORT) || settings.isGiven(ConfigKeys.ADMIN_ADDRESS),
                commandUrl(),
                settings.get(ConfigKeys.ADMIN_IDLE_TIMEOUT),
                tls,
                new AdminSettings.Limits(
                        settings.get(ConfigKeys.ADMIN_SNAPSHOT),
                        settings.get(ConfigKeys.ADMIN_RESTORE),
                        settings.get(ConfigKeys.ADMIN_RATE_LIMIT)),
                console(),
                settings.get(ConfigKeys.FORWARDED_FOR),
                settings.get(ConfigKeys.ADMIN_CLIENT_ACCESS));
    }

    private AdminSettings.Console console() {
        if (!settings.get(ConfigKeys.CONSOLE)) {
            return AdminSettings.Console.NONE;
        }
        String file = settings.get(ConfigKeys.CONSOLE_PASSWORD_PATH);
        try {
            String password = file.isEmpty()
                    ? null
                    : TextFileDecoder.decode(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8)
                            .strip();
            if (password == null || !password.isEmpty()) {
                return new AdminSettings.Console(true, settings.get(ConfigKeys.CONSOLE_WRITES), password);
            }
            settings.warn(
                    ConfigKeys.CONSOLE_PASSWORD_PATH,
                    "the file is empty; the console is disabled until the file contains a password");
        } catch (IOException | InvalidPathException e) {
            settings.warn(ConfigKeys.CONSOLE_PASSWORD_PATH, "cannot be read; the console is disabled");
        }
        return AdminSettings.Console.NONE;
    }

    /**
     * Compat: the admin port uses the quorum TLS stores. If they are unusable, the port is disabled; it must not fall back to plaintext.
     */
    private @Nullable QuorumTls tls() {
        boolean isForced = settings.get(ConfigKeys.ADMIN_HTTPS);
        int before = settings.problems().size();
        QuorumTls keys = new TlsReader(settings, QuorumTls.Use.SERVERS).read(isForced, !isForced, false);
        List<String> found =
                settings.problems().subList(before, settings.problems().size());
        found.forEach(problem -> settings.warnings().add(problem + "; the admin port is disabled"));
        found.clear();
        return keys == null ? null : keys.forOperators(settings.get(ConfigKeys.ADMIN_CLIENT_AUTH));
    }

    private String commandUrl() {
        String url = settings.get(ConfigKeys.ADMIN_URL);
        while (url.endsWith("/")) {
            url = url.substring(0, url.length() - 1);
        }
        if (url.matches("(/[\\w.~-]+)+")) {
            return url;
        }
        settings.warn(ConfigKeys.ADMIN_URL, "must be a path such as /commands; using /commands");
        return AdminSettings.DEFAULT_URL;
    }
}
