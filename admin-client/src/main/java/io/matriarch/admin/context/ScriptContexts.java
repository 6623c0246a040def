package io.matriarch.admin.context;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects contexts for the {@code zk*.sh} scripts. The order is that of the commands, followed by the context next to zoo.cfg. An invalid
 * context causes an IllegalArgumentException.
 *
 * <p>The rules for each script are in docs/reference/security.md.
 */
public final class ScriptContexts {
    /** The environment variable in which the scripts pass the path of zoo.cfg. */
    private static final String ZOO_CFG = "MATRIARCH_ZOO_CFG";

    private final Contexts contexts = new Contexts(System.getenv());
    private final @Nullable String requested;

    /** {@code flag} is the value of {@code --context}. */
    public ScriptContexts(@Nullable String flag) {
        requested = contexts.requested(flag);
    }

    /** Returns the context file next to {@code zooCfg}; null if this user can read none. */
    public static @Nullable Path fileNextTo(Path zooCfg) {
        Path file = zooCfg.toAbsolutePath().resolveSibling(Context.FILE_NAME);
        return Files.isReadable(file) ? file : null;
    }

    /** Returns the context for the connect string {@code servers}, if there is one. Unless it was requested, it must list these servers. */
    public @Nullable Context select(@Nullable String servers) {
        if (requested != null) {
            return requested.equals(Contexts.NONE) ? null : contexts.read(requested);
        } else if (servers == null) {
            Context stored = contexts.readDefault();
            return stored != null ? stored : local();
        }
        try {
            return candidates().stream()
                    .filter(context -> context.lists(Address.parseAll(servers)))
                    .findFirst()
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            // The command line may not rely on a context, and the client reports an invalid address.
            return null;
        }
    }

    /** Returns the contexts that may fit the local server, in order. The default may belong to another ensemble. */
    public List<Context> candidates() {
        if (requested != null) {
            return requested.equals(Contexts.NONE) ? List.of() : List.of(contexts.read(requested));
        }
        Context local = local();
        List<Context> candidates = new ArrayList<>(local == null ? List.of() : List.of(local));
        try {
            Context stored = contexts.readDefault();
            if (stored != null) {
                candidates.add(0, stored);
            }
        } catch (IllegalArgumentException e) {
            if (local == null) {
                throw e;
            }
        }
        return candidates;
    }

    private static @Nullable Context local() {
        String zooCfg = System.getenv(ZOO_CFG);
        Path file = zooCfg == null ? null : fileNextTo(Path.of(zooCfg));
        return file == null ? null : Context.read(file);
    }

    /** Returns the settings and credentials for zkCli. System properties override the context, and {@code file} overrides both. */
    public static ClientAccess sessionAccess(@Nullable Context context, @Nullable Path file) {
        Map<String, String> overrides = new HashMap<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("zookeeper.") || key.startsWith("jute."))
                .forEach(key -> overrides.put(key, System.getProperty(key)));
        if (file != null) {
            overrides.putAll(ClientProperties.read("-client-configuration " + file, file));
        }
        return context == null
                ? new ClientAccess(
                        ClientProperties.of(file == null ? "" : "-client-configuration " + file, overrides), List.of())
                : new ClientAccess(
                        ClientProperties.of(context.toString(), context.clientSettings(overrides)),
                        context.credentials());
    }

    /**
     * Returns the settings for a four-letter word to the local TLS port. The server's certificate must be trusted, but it need not name the
     * local address. No password is sent.
     */
    public static ClientAccess localAccess(@Nullable Context context) {
        Map<String, String> overrides =
                Map.of("zookeeper.client.secure", "true", "zookeeper.ssl.hostnameVerification", "false");
        return new ClientAccess(
                context == null
                        ? ClientProperties.of("", overrides)
                        : ClientProperties.of(context.toString(), context.clientSettings(overrides)),
                List.of());
    }
}
