package io.matriarch.cli.contact;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.ContextKeys;
import io.matriarch.admin.context.Contexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch context add}: names an existing context, or writes one from options. */
@Command(
        name = "add",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Name an existing context, or create one from options.%n",
            "No file is copied, so renewed certificates take effect by themselves.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch context add prod /etc/billing/context.properties",
            "  matriarch context add prod --servers zk1:2281,zk2:2281,zk3:2281 \\",
            "      --ca ca.crt --cert tls.crt --key tls.key --use"
        })
final class AddContextCommand extends ContextCommand.Subcommand {
    private static final String KEY_STORE = "zookeeper.ssl.keyStore.location";

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the context.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "A context file or its directory.")
    private @Nullable Path path;

    @Option(
            names = "--servers",
            paramLabel = "HOSTS",
            description = "Client addresses as HOST[:PORT], separated by commas. A /CHROOT may follow.")
    private List<String> servers = List.of();

    @Option(
            names = "--admin-urls",
            paramLabel = "URLS",
            description = "Admin ports, separated by commas (default: discovered).")
    private List<String> adminUrls = List.of();

    @Option(names = "--ca", paramLabel = "FILE", description = "Use TLS, and trust the certificates in this file.")
    private @Nullable Path ca;

    @Option(names = "--cert", paramLabel = "FILE", description = "Use TLS with this client certificate or key store.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "The private key, if it is not in the file of --cert.")
    private @Nullable Path key;

    @Option(
            names = "--auth",
            paramLabel = "SCHEME:SOURCE",
            description = "The file or environment variable with the credentials. Can be repeated.")
    private List<String> auth = List.of();

    @Option(names = "--jaas", paramLabel = "FILE", description = "A JAAS file with a Client section, for SASL.")
    private @Nullable Path jaas;

    @Option(names = "--acl", paramLabel = "ACL", description = "The default ACL of new znodes, such as auth::cdrwa.")
    private String acl = "";

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Any other key of a context. Can be repeated.")
    private List<String> others = List.of();

    @Option(names = "--use", description = "Also make it the default context.")
    private boolean becomesDefault;

    @Option(names = "--force", description = "Replace a context of the same name.")
    private boolean replaces;

    @Override
    void run(Contexts contexts, PrintWriter out) throws IOException {
        Map<String, String> settings = settings();
        if (path != null) {
            require(settings.isEmpty(), "give either PATH or options such as --servers, not both");
            Context context = Context.read(path);
            context.checkFiles();
            contexts.addReference(name, context.file(), replaces);
        } else {
            require(settings.containsKey(ContextKeys.SERVERS), "PATH or --servers is missing");
            if (key != null && certificate != null && !key.equals(certificate)) {
                require(Files.isReadable(key), "--key: cannot read " + key);
                require(Files.isReadable(certificate), "--cert: cannot read " + certificate);
                put(settings, KEY_STORE, contexts.keyStore(name, key.toAbsolutePath(), certificate.toAbsolutePath()));
            }
            new Context(contexts.fileOf(name), settings).checkFiles();
            contexts.addSettings(name, text(settings), replaces);
        }
        if (becomesDefault) {
            contexts.setDefault(name);
            out.println("Added context " + name + ". It is now the default.");
            noteOverride(contexts);
        } else {
            out.println("Added context " + name + ". To make it the default: matriarch context use " + name);
        }
    }

    private Map<String, String> settings() {
        require(key == null || certificate != null, "--key needs --cert");
        Map<String, String> settings = new TreeMap<>();
        put(settings, ContextKeys.SERVERS, String.join(",", servers));
        put(settings, ContextKeys.ADMIN_URLS, String.join(",", adminUrls));
        put(settings, ContextKeys.ACL, acl);
        put(settings, ContextKeys.JAAS, jaas);
        put(
                settings,
                ContextKeys.AUTH,
                auth.stream()
                        .map(source -> Credentials.withAbsoluteFile(source, Path.of("")))
                        .collect(Collectors.joining(",")));
        put(settings, ContextKeys.SECURE, ca != null || certificate != null ? "true" : null);
        put(settings, "zookeeper.ssl.trustStore.location", ca);
        put(settings, KEY_STORE, certificate);
        for (String other : others) {
            require(other.matches("[\\w.-]+=.*"), "--set needs KEY=VALUE, such as zookeeper.fips-mode=false");
            String[] halves = other.split("=", 2);
            require(
                    !halves[0].endsWith(".password"),
                    "do not put a password on the command line: set " + halves[0] + "Path=FILE");
            put(settings, halves[0], halves[1]);
        }
        return settings;
    }

    private static void put(Map<String, String> settings, String key, @Nullable Object value) {
        String text = value == null ? "" : value.toString().strip();
        if (!text.isEmpty()) {
            settings.put(
                    key,
                    ContextKeys.isFile(key) ? Path.of(text).toAbsolutePath().toString() : text);
        }
    }

    /** Properties.store would escape every colon, which makes the file hard to edit. */
    private static String text(Map<String, String> settings) {
        StringBuilder text = new StringBuilder();
        settings.forEach((key, value) -> text.append(key)
                .append('=')
                .append(value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                .append('\n'));
        return text.toString();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
