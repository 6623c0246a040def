package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.client.ClientConfigView;
import io.matriarch.candidate.internal.client.ClientLogin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Executes a last will that needs TLS or authentication, which a shell cannot provide. The witness shell starts this class in a new JVM
 * after its owner has died. The will, the settings and the credentials arrive on standard input, because arguments are visible to others.
 */
public final class WillExecutor {
    private static final String WILL = "will";

    private static final String JVM = "jvm.";
    private static final String CLIENT = "client.";
    private static final String AUTH = "auth.";

    /** Linux limits one argument to 128 KiB. */
    private static final int MAX_CLASS_PATH = 120_000;

    private static final Pattern JVM_PROPERTY =
            Pattern.compile("(javax?\\.(security|net)|(com\\.)?sun\\.(security|net)|jdk\\.(tls|net)|zookeeper)\\..*");
    private static final Pattern VARIABLE = Pattern.compile("KRB5\\w*|LANG|LC_ALL|LC_CTYPE");

    /** The settings that affect a connection, after "zookeeper.". ZKClientConfig cannot list its properties. */
    private static final String SETTINGS = """
    client.secure clientCnxnSocket fips-mode server.principal server.realm
    sasl.client sasl.clientconfig sasl.client.username sasl.client.canonicalize.hostname
    ssl.keyStore.location ssl.keyStore.password ssl.keyStore.passwordPath ssl.keyStore.type
    ssl.trustStore.location ssl.trustStore.password ssl.trustStore.passwordPath ssl.trustStore.type
    ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.sslProvider ssl.context.supplier.class
    ssl.hostnameVerification ssl.allowReverseDnsLookup ssl.crl ssl.ocsp""";

    private WillExecutor() {}

    /**
     * Returns the lines that leave {@code will} with a witness shell. The line with this class's command is left out if it is not needed, or
     * if a new JVM could not load this class, as in a Spring Boot jar. The shell then rejects a will that needs TLS.
     */
    public static String linesFor(LastWill will, ClientLogin login) {
        String command = will.isSecure() || login.authenticates() ? command() : null;
        return command == null
                ? will.line()
                : "executor printf %s " + encode(will, login) + " | " + command + "\n" + will.line();
    }

    private static @Nullable String command() {
        Path java = Path.of(System.getProperty("java.home", ""), "bin", "java");
        String classPath = System.getProperty("java.class.path", "");
        if (!ClassLoader.getSystemClassLoader().getUnnamedModule().equals(WillExecutor.class.getModule())
                || classPath.length() > MAX_CLASS_PATH
                || !Files.isExecutable(java)) {
            return null;
        }
        StringBuilder command = new StringBuilder("(cd " + quoted(System.getProperty("user.dir", "/"))
                + "; unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; ");
        System.getenv().forEach((name, value) -> {
            if (VARIABLE.matcher(name).matches()) {
                command.append(name + "=" + quoted(value) + " ");
            }
        });
        command.append(quoted(java.toString()))
                .append(" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData")
                // The application's logging configuration could overwrite its log files.
                .append(" -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider")
                .append(" -cp " + quoted(classPath) + " " + WillExecutor.class.getName() + ")");
        return command.indexOf("\n") < 0 ? command.toString() : null;
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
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

    /** Closes the session on standard input. Exits at the latest when the session would have expired. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Properties input = new Properties();
        input.load(Base64.getDecoder().wrap(System.in));
        ClientLogin login = restoreLogin(input);
        LastWill will = withTls(LastWill.parse(input.getProperty(WILL, "")), login.isSecure());
        ExecutorService threads = Executors.newCachedThreadPool();
        var unused = threads.submit(() -> {
            try {
                return new SessionCloser(threads, login, List.of()).close(will);
            } finally {
                threads.shutdown();
            }
        });
        // Waits for all attempts, because the last server to resume the session is the one that closes it.
        System.exit(threads.awaitTermination(will.timeoutMillis(), TimeUnit.MILLISECONDS) ? 0 : 1);
    }
}
