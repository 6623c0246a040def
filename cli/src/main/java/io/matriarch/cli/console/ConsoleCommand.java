package io.matriarch.cli.console;

import io.matriarch.cli.contact.Credentials;
import io.matriarch.cli.contact.Network;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.http.HttpPort;
import io.matriarch.server.http.HttpServer;
import io.matriarch.server.link.Gate;
import io.matriarch.server.tls.OperatorTls;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.server.tls.TlsException;
import io.matriarch.wire.election.HostPort;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch console}: serves the web page and the API until interrupted. */
@Command(
        name = "console",
        mixinStandardHelpOptions = true,
        description = {
            "Serve a web console and an HTTP API for an ensemble: server status, election timelines, candidates,"
                    + " znodes and sessions. See docs/console.md.%n",
            "By default the console is read-only and listens on 127.0.0.1. A non-loopback --address requires --tls or"
                    + " --password. It also works with Apache ZooKeeper servers, which report fewer details.%n",
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch console --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch console --servers zk1:2181 --address 0.0.0.0 --password /run/secrets/console",
        })
public final class ConsoleCommand implements Callable<Integer> {
    private static final int DETECTION_MILLIS = 5000;
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(30);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ServersOption servers;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port to listen on (default: 8090). 0 picks a free port.")
    private int port = 8090;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the ensemble to show on the page.")
    private @Nullable String name;

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "Address to listen on (default: 127.0.0.1). Use 0.0.0.0 for all interfaces.")
    private String address = "127.0.0.1";

    @Option(
            names = "--password",
            paramLabel = "SOURCE",
            description = "Require a password, read from this environment variable or file.")
    private @Nullable String passwordSource;

    @Option(
            names = "--tls",
            paramLabel = "FILE",
            description = "Serve HTTPS with the key and certificate in this .pem, .p12 or .jks file.")
    private @Nullable Path keyStore;

    @Option(
            names = "--tls-password",
            paramLabel = "SOURCE",
            description = "Environment variable or file that contains the password of the --tls file.")
    private @Nullable String keyPasswordSource;

    @Option(
            names = "--allow-writes",
            description = "Allow users to modify znodes. Writes use each user's own credentials.")
    private boolean mayWrite;

    @Override
    public Integer call() throws InterruptedException {
        if (!servers.isGiven()) {
            throw new ParameterException(spec.commandLine(), "Missing required option --servers");
        }
        String password = secret("--password", passwordSource);
        boolean isLocal = RequestFilter.isLoopback(address);
        if (!isLocal && password == null && keyStore == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--address " + address + " would expose all data to the network: add --password, --tls or both");
        }
        Network network = servers.network(null);
        HttpServer http = new HttpServer("matriarch-console-http");
        String title = name == null ? servers.named().get(0).toString() : name;
        try (Console console = new Console(
                network, servers.named(), title, "", new RequestFilter(keyStore != null, password), mayWrite, null)) {
            HttpPort where = new HttpPort("console port", address, port, HttpPort.DEFAULT_IDLE_MILLIS, gate());
            int bound = http.listen(where, console).join().getPort();
            tell(new HostPort(address, bound), password != null);
            new CountDownLatch(1).await();
            return ExitCode.OK;
        } catch (CompletionException e) {
            throw new ParameterException(
                    spec.commandLine(), String.valueOf(e.getCause().getMessage()));
        } finally {
            http.close();
        }
    }

    private void tell(HostPort where, boolean hasPassword) {
        PrintWriter out = spec.commandLine().getOut();
        out.println((keyStore == null ? "http://" : "https://") + where + "/");
        if (!RequestFilter.isLoopback(address)) {
            out.println("The console is reachable from the network: "
                    + (hasPassword
                            ? "anyone with the password can read all data"
                            : "anyone who connects can read all data")
                    + (keyStore == null ? ", and traffic is sent in plaintext" : "") + ".");
        }
        out.flush();
    }

    private Gate gate() {
        Path file = keyStore;
        if (file == null) {
            return Gate.OPEN;
        }
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        KeyStoreFile.Type type = name.endsWith(".pem")
                ? KeyStoreFile.Type.PEM
                : name.endsWith(".jks") ? KeyStoreFile.Type.JKS : KeyStoreFile.Type.PKCS12;
        String password = secret("--tls-password", keyPasswordSource);
        KeyStoreFile store = new KeyStoreFile(file, password == null ? "" : password, type);
        QuorumTls tls = new QuorumTls(
                true,
                false,
                store,
                store,
                List.of("TLSv1.3", "TLSv1.2"),
                List.of(),
                QuorumTls.ClientAuth.NONE,
                false,
                false,
                false,
                QuorumTls.Revocation.UNCHECKED,
                DETECTION_MILLIS,
                false);
        try {
            TlsContext context = new TlsContext(tls);
            PrintWriter err = spec.commandLine().getErr();
            Stream.concat(context.warnings(Instant.now(), EXPIRY_NOTICE).stream(), context.notices().stream())
                    .forEach(warning -> err.println("WARNING: --tls: " + warning));
            err.flush();
            return new OperatorTls(context, () -> {});
        } catch (TlsException e) {
            throw new ParameterException(spec.commandLine(), "--tls: " + e.getMessage());
        }
    }

    /**
     * Reads a secret from an environment variable or a file. Literal secrets are not accepted because other users can see command lines.
     */
    private @Nullable String secret(String option, @Nullable String source) {
        if (source == null) {
            return null;
        }
        String secret;
        try {
            secret = Credentials.secretIn(source, System.getenv());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage());
        }
        if (secret == null) {
            throw new ParameterException(
                    spec.commandLine(), option + ": there is no environment variable or file named " + source);
        } else if (!secret.isEmpty()) {
            return secret;
        }
        throw new ParameterException(spec.commandLine(), option + ": " + source + " is empty");
    }
}
