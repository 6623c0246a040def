package io.matriarch.cli.contact;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.candidate.TlsSocket;
import io.matriarch.storage.TextFileDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The authentication and TLS options that all client commands share. */
public final class ClientOption {
    /** Keys in the client configuration file that must be set as system properties to take effect. */
    private static final List<String> OF_THE_JVM =
            List.of("java.security.auth.login.config", "java.security.krb5.conf");

    private static final String NETTY = "org.apache.zookeeper.ClientCnxnSocketNetty";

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

    /**
     * Returns the settings and credentials that the options specify.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names the option
     */
    public ClientAccess access() {
        return access(false);
    }

    /** Like {@link #access()}. If {@code isSecretTaken} is set, {@code --auth} also accepts a literal secret, as in earlier releases. */
    public ClientAccess access(boolean isSecretTaken) {
        List<Credentials> credentials = new ArrayList<>();
        for (String source : sources) {
            int colon = source.indexOf(':');
            if (isSecretTaken
                    && source.indexOf(':', colon + 1) > 0
                    && !Files.exists(Path.of(source.substring(colon + 1)))) {
                credentials.add(Credentials.of(source.substring(0, colon), source.substring(colon + 1)));
                continue;
            }
            try {
                credentials.add(Credentials.parse(source, System.getenv()));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("--auth: " + e.getMessage(), e);
            }
        }
        return new ClientAccess(settings("--client-configuration", file), List.copyOf(credentials));
    }

    /** Returns the options as arguments for another command. They contain no secret if {@link #access()} accepts them. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        sources.forEach(source -> arguments.addAll(List.of("--auth", source)));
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
        ZKClientConfig settings = new ZKClientConfig();
        if (named != null) {
            Properties lines = lines(option, named);
            for (String key : lines.stringPropertyNames()) {
                String value = lines.getProperty(key).strip();
                if (key.startsWith("ssl.") || key.startsWith("client.") || key.startsWith("sasl.")) {
                    throw new IllegalArgumentException(option + " " + named + ": " + key
                            + " has no effect; the client setting is zookeeper." + key);
                }
                if (OF_THE_JVM.contains(key) && System.getProperty(key) == null) {
                    System.setProperty(key, value);
                }
                settings.setProperty(key, value);
            }
        }
        if (settings.getBoolean(ZKClientConfig.SECURE_CLIENT)
                && settings.getProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET) == null) {
            // Compat: the client's default socket ignores the TLS setting and would connect in plaintext.
            settings.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, NETTY);
        }
        if (TlsSocket.isWanted(settings)) {
            try {
                TlsSocket.check(settings);
            } catch (IOException e) {
                throw new IllegalArgumentException(
                        (named == null ? "" : option + " " + named + ": ") + e.getMessage(), e);
            }
        }
        return settings;
    }

    private static Properties lines(String option, Path file) {
        try {
            Properties lines = new Properties();
            lines.load(new StringReader(TextFileDecoder.decode(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            return lines;
        } catch (IOException e) {
            throw new IllegalArgumentException(option + " " + file + ": " + TextFileDecoder.describeReadError(e), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + " " + file + ": " + e.getMessage(), e);
        }
    }
}
