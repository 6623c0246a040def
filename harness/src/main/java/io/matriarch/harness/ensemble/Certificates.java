package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/** A temporary certificate authority and the keys that it signs, generated with the JDK's keytool in one directory. */
public final class Certificates {
    /** The password of every key store and trust store. */
    public static final String PASSWORD = "changeit-1";

    /** The subject alternative names for a server on the loopback interface. */
    public static final String LOOPBACK = "san=ip:127.0.0.1,dns:localhost";

    private final Path directory;
    private int issued;

    /**
     * Creates the certificate authority.
     * @param directory created if missing; an authority from an earlier run is replaced
     */
    public Certificates(Path directory) {
        this.directory = directory.toAbsolutePath();
        try {
            Files.createDirectories(this.directory);
            Files.deleteIfExists(store("authority"));
            keytool("-genkeypair -alias ca -dname CN=authority -ext bc:c -validity 365");
            KeyStore trusted = empty();
            trusted.setCertificateEntry("ca", authority().getCertificate("ca"));
            save(trusted, "trust");
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot create certificates in " + directory, e);
        }
    }

    /** Returns the path of the trust store that contains the CA certificate. */
    public Path trust() {
        return store("trust");
    }

    /**
     * Issues a key and a certificate for {@code CN=name}, replacing any earlier one with that name.
     * @param extension a certificate extension in keytool syntax, such as {@link #LOOPBACK}; null for none
     * @param dates keytool arguments such as {@code -startdate -9d -validity 3}; the default validity is 365 days
     */
    public Path issue(String name, @Nullable String extension, String... dates) {
        String validity = dates.length == 0 ? " -validity 365" : " " + String.join(" ", dates);
        String alternatives = extension == null ? "" : " -ext " + extension;
        String alias = name + issued++;
        keytool("-genkeypair -alias " + alias + " -signer ca -dname CN=" + name + alternatives + validity);
        try {
            KeyStore all = authority();
            char[] password = PASSWORD.toCharArray();
            KeyStore own = empty();
            own.setKeyEntry(name, all.getKey(alias, password), password, all.getCertificateChain(alias));
            return save(own, name);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot issue a certificate for " + name, e);
        }
    }

    private KeyStore authority() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store("authority").toFile(), PASSWORD.toCharArray());
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** Replaces the store atomically, because a server may read it at any time. */
    private Path save(KeyStore keys, String name) throws IOException, GeneralSecurityException {
        Path fresh = directory.resolve(name + ".new");
        try (OutputStream out = Files.newOutputStream(fresh)) {
            keys.store(out, PASSWORD.toCharArray());
        }
        return Files.move(fresh, store(name), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Configures servers of either implementation to accept TLS clients on {@code port} with this key. */
    public EnsembleOptions serving(EnsembleOptions options, int port, Path key) {
        return withKey(options, key)
                .withSetting("secureClientPort", String.valueOf(port))
                .withSetting("secureClientPortAddress", "127.0.0.1");
    }

    /** Configures the key store, the trust store, and Netty, the only transport on which ZooKeeper supports TLS. */
    public EnsembleOptions withKey(EnsembleOptions options, Path key) {
        return options.withSetting("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory")
                // ZooKeeper adds this provider only if secureClientPort is set, and rejects every certificate without
                // it.
                .withSetting("authProvider.x509", "org.apache.zookeeper.server.auth.X509AuthenticationProvider")
                .withSetting("ssl.keyStore.location", key.toString())
                .withSetting("ssl.keyStore.password", PASSWORD)
                .withSetting("ssl.trustStore.location", trust().toString())
                .withSetting("ssl.trustStore.password", PASSWORD);
    }

    /** Returns the configuration of a TLS client that presents {@code key}, or no certificate if it is null. */
    public ZKClientConfig client(@Nullable Path key) {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.trustStore.location", trust().toString());
        config.setProperty("zookeeper.ssl.trustStore.password", PASSWORD);
        if (key != null) {
            config.setProperty("zookeeper.ssl.keyStore.location", key.toString());
            config.setProperty("zookeeper.ssl.keyStore.password", PASSWORD);
        }
        return config;
    }

    /** Returns a factory of new TLS contexts for raw clients. A new context has no TLS session to resume. */
    public Supplier<SSLContext> contexts(Path key) {
        char[] password = PASSWORD.toCharArray();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            keys.init(KeyStore.getInstance(key.toFile(), password), password);
            TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
            trusted.init(KeyStore.getInstance(trust().toFile(), password));
            return () -> {
                try {
                    SSLContext context = SSLContext.getInstance("TLSv1.3");
                    context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
                    return context;
                } catch (GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            };
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot use " + key, e);
        }
    }

    private Path store(String name) {
        return directory.resolve(name + ".p12");
    }

    private void keytool(String arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(Arrays.asList(arguments.split(" ")));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
        command.addAll(List.of("-storetype", "PKCS12", "-storepass", PASSWORD, "-keystore"));
        command.add(store("authority").toString());
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException("keytool " + arguments + ": " + said);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run keytool", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while keytool ran", e);
        }
    }
}
