package io.matriarch.cli.console;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.cli.contact.ClientOption;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.console.StandaloneConsole;
import io.matriarch.server.tls.TlsException;
import io.matriarch.wire.election.HostPort;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.client.ZKClientConfig;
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
                    + " znodes and sessions. See docs/guide/console.md.%n",
            "By default the console is read-only and listens on 127.0.0.1. A non-loopback --address requires --tls or"
                    + " --password. It also works with Apache ZooKeeper servers, which report fewer details.%n",
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch console --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch console --servers zk1:2181 --address 0.0.0.0 --password /run/secrets/console",
            "%nAccess:",
            "The password uses HTTP Basic authentication, with any user name. Anyone who can access the"
                    + " console can read everything that its own identity can read: its --auth credentials,"
                    + " certificate and SASL login. With such an identity and no --password, the console generates a password and"
                    + " prints it. On Linux, the console's own user and root need none at localhost, unless the identity comes from"
                    + " the default context or MATRIARCH_CONTEXT. Sign in switches to your"
                    + " own digest credentials. The password is kept in the browser tab, and in the console process"
                    + " for one minute after its last use.",
            "%nWrites and the reads of a signed-in user never have the console's identity. If the servers"
                    + " require a certificate or a SASL login, pass a second file of client settings as"
                    + " --user-configuration. It needs a certificate with another subject, or another user in its own"
                    + " section of the same JAAS file (zookeeper.sasl.clientconfig). All users share that identity,"
                    + " so no ACL should name it. ip entries match the console's address.",
        })
public final class ConsoleCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ServersOption servers = ServersOption.orLocal();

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

    @Option(
            names = "--user-configuration",
            paramLabel = "FILE",
            description =
                    "Client settings for the sessions of users, if the servers require a certificate or a SASL login."
                            + " All users share that identity, so no ACL should name it.")
    private @Nullable Path userConfiguration;

    @Override
    public Integer call() throws InterruptedException {
        String password = secret("--password", passwordSource);
        boolean isLocal = StandaloneConsole.isLocal(address);
        if (!isLocal && password == null && keyStore == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--address " + address + " would expose all data to the network: add --password, --tls or both");
        }
        Network network = servers.network(null);
        ClientAccess access = network.access();
        BufferLimit.applyToProcess(access.settings());
        ZKClientConfig userSettings = userSettings();
        LocalUsers exempt = null;
        if (password == null && (access.hasIdentity() || userSettings != null)) {
            password = UUID.randomUUID().toString();
            exempt = announce(password);
        }
        if (mayWrite && userConfiguration == null && access.isSecure()) {
            spec.commandLine()
                    .getErr()
                    .println("If the servers require a certificate, --allow-writes also needs --user-configuration.");
            spec.commandLine().getErr().flush();
        }
        String title = name == null ? servers.named().get(0).toString() : name;
        StandaloneConsole.Settings settings = new StandaloneConsole.Settings(
                network,
                userSettings,
                servers.named(),
                title,
                password,
                exempt,
                keyStore,
                keyStore == null ? null : secret("--tls-password", keyPasswordSource),
                mayWrite);
        try (StandaloneConsole console = new StandaloneConsole(settings, this::warnOfTls)) {
            console.suggest(servers.suggestions());
            int bound = console.listen(address, port);
            printAddress(new HostPort(address, bound), password != null);
            new CountDownLatch(1).await();
            return ExitCode.OK;
        } catch (CompletionException e) {
            throw new ParameterException(
                    spec.commandLine(), String.valueOf(e.getCause().getMessage()));
        } catch (TlsException e) {
            throw new ParameterException(spec.commandLine(), "--tls: " + e.getMessage());
        }
    }

    /** Prints a generated password, and returns the users who do not need it. Nobody is exempt from an identity that they did not choose. */
    private @Nullable LocalUsers announce(String password) {
        Context context = servers.connection().context();
        boolean isChosen =
                context == null || spec.commandLine().getParseResult().hasMatchedOption("--context");
        boolean isOwnerExempt = isChosen && LocalUsers.canIdentifyOverTcp();
        PrintWriter err = spec.commandLine().getErr();
        err.println(
                "The console reads with " + (context == null ? "its own credentials" : "the credentials of " + context)
                        + (isOwnerExempt ? ". Other users log in" : ". Log in") + " with any name and the password "
                        + password);
        err.flush();
        return isOwnerExempt ? LocalUsers.only(LocalUsers.owners()) : null;
    }

    private @Nullable ZKClientConfig userSettings() {
        try {
            return userConfiguration == null ? null : ClientOption.settings("--user-configuration", userConfiguration);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private void warnOfTls(String warning) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("WARNING: --tls: " + warning);
        err.flush();
    }

    private void printAddress(HostPort where, boolean hasPassword) {
        PrintWriter out = spec.commandLine().getOut();
        out.println((keyStore == null ? "http://" : "https://") + where + "/");
        if (!StandaloneConsole.isLocal(address)) {
            out.println("The console is reachable from the network: "
                    + (hasPassword
                            ? "anyone with the password can read all data"
                            : "anyone who connects can read all data")
                    + (keyStore == null ? ", and traffic is sent in plaintext" : "") + ".");
        }
        out.flush();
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
