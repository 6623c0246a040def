package io.matriarch.cli.contact;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.context.ClientProperties;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The context, authentication and TLS options that all client commands share. */
public final class ClientOption {
    private final Contexts contexts;

    /** Supplies the test whether a context is for the ensemble that the command line names; null if it names none. */
    private final Supplier<@Nullable Predicate<Context>> target;

    private @Nullable Selection selection;

    /** The context in effect, and the value of {@code --context} that selects it again. */
    private record Selection(
            @Nullable String name, @Nullable Context context) {}

    @Option(
            names = "--context",
            paramLabel = "NAME|PATH",
            description =
                    "The context that supplies servers, TLS and credentials, or 'none' (default: MATRIARCH_CONTEXT, else"
                            + " that of 'matriarch context use').")
    private @Nullable String contextFlag;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SOURCE",
            description = "Authenticate with credentials from a file or an environment variable, such as"
                    + " digest:/run/zk-auth. Can be repeated.")
    private List<String> sources = List.of();

    @Option(
            names = {"--client-configuration", "-client-configuration"},
            paramLabel = "FILE",
            description = "Properties file with ZooKeeper client settings, such as TLS and SASL.")
    private @Nullable Path file;

    /** Creates the options for a command that names no servers. */
    public ClientOption() {
        this(new Contexts(System.getenv()), () -> null);
    }

    ClientOption(Contexts contexts, Supplier<@Nullable Predicate<Context>> target) {
        this.contexts = contexts;
        this.target = target;
    }

    /**
     * Returns the context in effect; null if there is none. A context from {@code --context} or the environment always applies. The default
     * context applies only to its own servers.
     *
     * @throws IllegalArgumentException if the context is invalid
     */
    public @Nullable Context context() {
        return selection().context();
    }

    /** Returns whether the context and its credentials may also be used for the servers in {@code connectString}. */
    public boolean appliesTo(String connectString) {
        Context context = context();
        return context == null
                || contexts.requested(contextFlag) != null
                || context.lists(Address.parseAll(connectString));
    }

    /** Makes the next use decide again whether the default context applies. */
    void targetChanged() {
        if (contexts.requested(contextFlag) == null) {
            selection = null;
        }
    }

    private Selection selection() {
        if (selection == null) {
            String name = contexts.requested(contextFlag);
            if (name != null) {
                Context context = name.equals(Contexts.NONE) ? null : contexts.read(name);
                selection = new Selection(contexts.portable(name), context);
            } else {
                Context context = applicableDefault();
                selection = new Selection(context == null ? null : contexts.defaultName(), context);
            }
        }
        return selection;
    }

    private @Nullable Context applicableDefault() {
        Predicate<Context> named = target.get();
        if (named == null) {
            return contexts.readDefault();
        }
        try {
            Context context = contexts.readDefault();
            return context != null && named.test(context) ? context : null;
        } catch (IllegalArgumentException e) {
            // A broken default must not stop a command that does not rely on it.
            return null;
        }
    }

    /**
     * Returns the settings and credentials that the options specify.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names the option
     */
    public ClientAccess access() {
        List<Credentials> credentials = new ArrayList<>();
        for (String source : sources) {
            try {
                credentials.add(Credentials.parse(source, System.getenv()));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("--auth: " + e.getMessage(), e);
            }
        }
        Context context = context();
        if (context == null) {
            return new ClientAccess(settings("--client-configuration", file), List.copyOf(credentials));
        }
        String own = "--client-configuration " + file;
        Map<String, String> values = context.clientSettings(file == null ? Map.of() : ClientProperties.read(own, file));
        return new ClientAccess(
                ClientProperties.of(file == null ? context.toString() : context + " with " + own, values),
                sources.isEmpty() ? context.credentials() : List.copyOf(credentials));
    }

    /** Returns the options as arguments for another command. They contain no secret. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        String name = selection().name();
        if (name != null) {
            arguments.addAll(List.of("--context", name));
        }
        for (String source : sources) {
            String shown = isLiteral(source)
                    ? source.replaceFirst("(?s):.*", ":FILE")
                    : Credentials.withAbsoluteFile(source, Path.of(""));
            arguments.addAll(List.of("--auth", shown));
        }
        if (file != null) {
            arguments.addAll(
                    List.of("--client-configuration", file.toAbsolutePath().toString()));
        }
        return arguments;
    }

    /**
     * Returns the client settings from the system properties and the file {@code named}, if there is one.
     *
     * @throws IllegalArgumentException if they are invalid; the message names {@code option}
     */
    public static ZKClientConfig settings(String option, @Nullable Path named) {
        String origin = named == null ? "" : option + " " + named;
        return ClientProperties.of(origin, named == null ? Map.of() : ClientProperties.read(origin, named));
    }

    private static boolean isLiteral(String source) {
        String rest = source.substring(source.indexOf(':') + 1);
        return rest.contains(":") && !Files.exists(Path.of(rest));
    }
}
