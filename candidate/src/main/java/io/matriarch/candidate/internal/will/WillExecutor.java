package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.client.ClientConfigView;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.client.TlsHandshake;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Executes the last wills that need TLS or authentication, which a shell cannot provide. The witness shell starts this class in a new JVM
 * after its owner has died. Each will arrives with its settings and credentials on standard input, because arguments are visible to others.
 */
public final class WillExecutor {
    private static final String WILL = "will";

    private static final String JVM = "jvm.";
    private static final String CLIENT = "client.";
    private static final String AUTH = "auth.";

    /** The limit of concurrent sessions for each destination. A server accepts 60 connections from one host by default. */
    private static final int MAX_PARALLEL = 16;

    private static final Pattern JVM_PROPERTY =
            Pattern.compile("(javax?\\.(security|net)|(com\\.)?sun\\.(security|net)|jdk\\.(tls|net)|zookeeper)\\..*");

    /** The settings that affect a connection, after "zookeeper.". ZKClientConfig cannot list its properties. */
    private static final String SETTINGS = """
    client.secure clientCnxnSocket fips-mode server.principal server.realm
    sasl.client sasl.clientconfig sasl.client.username sasl.client.canonicalize.hostname sasl.client.allowReverseDnsLookup
    ssl.keyStore.location ssl.keyStore.password ssl.keyStore.passwordPath ssl.keyStore.type
    ssl.trustStore.location ssl.trustStore.password ssl.trustStore.passwordPath ssl.trustStore.type
    ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.sslProvider ssl.context.supplier.class
    ssl.hostnameVerification ssl.allowReverseDnsLookup ssl.crl ssl.ocsp""";

    /** The servers and the login that a group of sessions shares. Unreachable servers delay no other group. */
    private record Destination(List<InetSocketAddress> servers, Properties login) {}

    private WillExecutor() {}

    /**
     * Returns the lines that leave {@code will} with a shell that has only this will. The line with this class's command is left out if it
     * is not needed, or if a new JVM could not load this class. The shell then rejects a will that needs TLS.
     */
    public static String linesFor(LastWill will, ClientLogin login) {
        return inputFor(will, login)
                        .flatMap(input -> ExecutorCommand.get()
                                .map(command -> "executor printf %s " + input + " | " + command + "\n"))
                        .orElse("")
                + will.line();
    }

    /** Returns the line of standard input for {@code will}, without a line feed; empty if a shell alone can close the session. */
    static Optional<String> inputFor(LastWill will, ClientLogin login) {
        return will.isSecure() || login.authenticates() ? Optional.of(encode(will, login)) : Optional.empty();
    }

    private static String encode(LastWill will, ClientLogin login) {
        Properties input = new Properties();
        // Only the line for TLS keeps the host names, which Kerberos needs too.
        input.setProperty(WILL, withTls(will, true).line());
        for (String key : System.getProperties().stringPropertyNames()) {
            if (JVM_PROPERTY.matcher(key).matches()) {
                input.setProperty(JVM + key, System.getProperty(key, ""));
            }
        }
        ClientConfigView settings = ClientConfigView.of(login.settings());
        for (String name : SETTINGS.split("\\s+", -1)) {
            String value = settings.configured("zookeeper." + name);
            if (value != null) {
                input.setProperty(CLIENT + name, value);
            }
        }
        for (int i = 0; i < login.credentials().size(); i++) {
            ClientLogin.AuthInfo one = login.credentials().get(i);
            input.setProperty(AUTH + i, HexFormat.of().formatHex(one.secret()) + ":" + one.scheme());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            input.store(bytes, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static LastWill withTls(LastWill will, boolean isSecure) {
        return new LastWill(will.sessionId(), will.password(), will.timeoutMillis(), will.servers(), isSecure);
    }

    private static ClientLogin restoreLogin(Properties input) {
        input.stringPropertyNames().stream()
                .filter(key -> key.startsWith(JVM))
                .forEach(key -> System.setProperty(key.substring(JVM.length()), input.getProperty(key, "")));
        ClientConfigView settings = ClientConfigView.of(new ZKClientConfig());
        for (String name : SETTINGS.split("\\s+", -1)) {
            settings = settings.with("zookeeper." + name, input.getProperty(CLIENT + name));
        }
        List<ClientLogin.AuthInfo> credentials = new ArrayList<>();
        for (int i = 0; input.containsKey(AUTH + i); i++) {
            String[] fields = input.getProperty(AUTH + i, "").split(":", 2);
            credentials.add(new ClientLogin.AuthInfo(fields[1], HexFormat.of().parseHex(fields[0])));
        }
        return new ClientLogin(settings, credentials);
    }

    /** Closes the sessions on standard input. Exits at the latest when they would have expired. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<Destination, List<LastWill>> groups = new HashMap<>();
        int timeoutMillis = 0;
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Properties input = new Properties();
            input.load(new ByteArrayInputStream(Base64.getDecoder().decode(line)));
            LastWill will = LastWill.parse(String.valueOf(input.remove(WILL)));
            groups.computeIfAbsent(new Destination(will.servers(), input), key -> new ArrayList<>())
                    .add(will);
            timeoutMillis = Math.max(timeoutMillis, will.timeoutMillis());
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Callable<Void>> tasks = new ArrayList<>();
        groups.forEach((destination, wills) -> {
            ClientLogin login = restoreLogin(destination.login());
            tasks.add(() -> {
                closeAll(wills, login, threads);
                return null;
            });
        });
        var _ = threads.invokeAll(tasks, timeoutMillis, TimeUnit.MILLISECONDS);
        System.exit(0);
    }

    private static void closeAll(List<LastWill> wills, ClientLogin login, Executor threads)
            throws IOException, InterruptedException {
        if (login.isSecure()) {
            TlsHandshake.check(login.settings()); // loads the stores once for all connections
        }
        SessionCloser closer = new SessionCloser(threads, login, List.of());
        List<Callable<Boolean>> tasks = new ArrayList<>();
        wills.forEach(will -> tasks.add(() -> closer.close(withTls(will, login.isSecure()))));
        var _ = Executors.newFixedThreadPool(MAX_PARALLEL).invokeAll(tasks);
    }
}
