package io.matriarch.candidate.internal.client;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;
import org.jspecify.annotations.Nullable;

/**
 * Reads a client's PEM files with the reader that the server uses. ZooKeeper's own reader accepts only a PKCS #8 key that is in one file
 * with its chain. The client creates an instance of this class for each connection, so renewed files take effect on the next one.
 */
public final class ClientKeyStores implements Supplier<SSLContext> {
    static final String KEYS = "zookeeper.ssl.keyStore.";
    static final String TRUST = "zookeeper.ssl.trustStore.";
    static final String SUPPLIER = "zookeeper.ssl.context.supplier.class";
    private static final String PROTOCOL = "zookeeper.ssl.protocol";

    /** The client passes nothing to a supplier, but it reads the class name from its settings just before, on the same thread. */
    private static final ThreadLocal<WeakReference<ClientConfigView>> CALLER = new ThreadLocal<>();

    /** Called by ZooKeeper's client. */
    public ClientKeyStores() {}

    @Override
    public SSLContext get() {
        ClientConfigView settings = Objects.requireNonNull(CALLER.get().get());
        CALLER.remove();
        try {
            return load(settings, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name of this class, or null if ZooKeeper's client must read the stores itself. */
    static @Nullable String supplierFor(ClientConfigView settings) {
        if (!hasPem(settings) || obstacle(settings) != null) {
            return null;
        }
        CALLER.set(new WeakReference<>(settings));
        return ClientKeyStores.class.getName();
    }

    /**
     * Returns a context for connections outside ZooKeeper's client, from the same stores that the client would use. A view keeps its
     * context until a store changes, so that a tool that polls the servers resumes its TLS sessions.
     */
    public static SSLContext context(ZKClientConfig given) throws IOException {
        ClientConfigView settings = ClientConfigView.of(given);
        List<Object> inputs = inputs(settings);
        Loaded last = settings.loaded;
        if (last == null || !last.inputs().equals(inputs)) {
            try {
                last = new Loaded(inputs == null ? List.of() : inputs, newContext(settings));
            } catch (IOException e) {
                String doubts = passwordDoubt(settings, KEYS) + passwordDoubt(settings, TRUST);
                throw doubts.isEmpty() ? e : new IOException(e.getMessage() + doubts, e);
            }
            settings.loaded = last;
        }
        return last.context();
    }

    /** A context with the contents of the stores that it was built from. */
    record Loaded(List<Object> inputs, SSLContext context) {}

    /** Returns null if a context must not be reused: a store is unreadable, or the user supplies the context. */
    private static @Nullable List<Object> inputs(ClientConfigView settings) {
        List<Object> inputs = new ArrayList<>();
        try {
            for (String store : List.of(KEYS, TRUST)) {
                String location = settings.getProperty(store + "location", "");
                inputs.add(
                        location.isEmpty()
                                ? ""
                                : ByteBuffer.wrap(KeyStoreLoader.read(Path.of(location), store.equals(TRUST))));
            }
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
        return settings.configured(SUPPLIER) == null ? inputs : null;
    }

    private static SSLContext newContext(ClientConfigView settings) throws IOException {
        boolean hasPem = hasPem(settings);
        String obstacle = hasPem ? obstacle(settings) : null;
        if (hasPem && obstacle == null) {
            return load(settings, false);
        }
        try (ClientX509Util stores = new ClientX509Util()) {
            return stores.createSSLContext(settings.with(PROTOCOL, protocol(settings)));
        } catch (X509Exception.SSLContextException e) {
            Throwable root = e;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            String hint = obstacle == null
                    ? ""
                    : "; with " + obstacle + ", a PEM key store must be one file with a PKCS #8 key";
            throw new IOException("invalid TLS settings: " + root.getMessage() + hint, e);
        }
    }

    /** The default of ZooKeeper 3.9.7 is TLS 1.2 alone, which a 3.9.5 server rejects. */
    private static String protocol(ZKClientConfig settings) {
        return settings.getProperty(PROTOCOL, "TLS");
    }

    static @Nullable String typeOf(ClientConfigView settings, String store) {
        String location = settings.getProperty(store + "location", "");
        String type = settings.configured(store + "type");
        if (location.isEmpty()) {
            return null;
        }
        return type == null || type.isEmpty()
                ? KeyStoreLoader.typeOf(Path.of(location))
                : type.toUpperCase(Locale.ROOT);
    }

    private static boolean hasPem(ClientConfigView settings) {
        return settings.configured(SUPPLIER) == null
                && (KeyStoreLoader.PEM.equals(typeOf(settings, KEYS))
                        || KeyStoreLoader.PEM.equals(typeOf(settings, TRUST)));
    }

    /** Returns what prevents a supplied context from behaving like the client's own, or null. */
    private static @Nullable String obstacle(ZKClientConfig settings) {
        if (settings.getBoolean("zookeeper.ssl.crl", Boolean.getBoolean("com.sun.net.ssl.checkRevocation"))
                || settings.getBoolean("zookeeper.ssl.ocsp")) {
            return "revocation checks"; // their rules differ between the client's releases
        } else if (!settings.getProperty("zookeeper.ssl.sslProvider", "JDK").equals("JDK")) {
            return "OpenSSL";
        }
        return acceptsSupplier() && ClientTrustManager.isAvailable()
                ? null
                : "this ZooKeeper client (3.9.7 has no such limit)";
    }

    /** Compat: 3.9.0 started to build its context with Netty, and ignored suppliers until a later release. */
    private static boolean acceptsSupplier() {
        try {
            return Class.forName(ClientKeyStores.class.getName(), false, X509Util.class.getClassLoader())
                            == ClientKeyStores.class
                    && (declares(X509Util.class, "loadSuppliedSSLContext")
                            || !declares(ClientX509Util.class, "createNettySslContextForClient"));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static boolean declares(Class<?> type, String method) {
        return Stream.of(type.getDeclaredMethods()).map(Method::getName).anyMatch(method::equals);
    }

    private static SSLContext load(ClientConfigView settings, boolean isSupplied) throws IOException {
        String source = settings.getProperty(KEYS + "location", "");
        try {
            KeyManager[] keys = null;
            if (!source.isEmpty()) {
                String password = password(settings, KEYS);
                KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
                factory.init(store(settings, KEYS, password), password.toCharArray());
                keys = factory.getKeyManagers();
            }
            source = settings.getProperty(TRUST + "location", "");
            TrustManager[] trust = source.isEmpty()
                    ? null
                    : new TrustManager[] {
                        ClientTrustManager.of(store(settings, TRUST, password(settings, TRUST)), settings, isSupplied)
                    };
            source = PROTOCOL;
            SSLContext context = SSLContext.getInstance(protocol(settings));
            context.init(keys, trust, null);
            return context;
        } catch (NoSuchFileException | AccessDeniedException e) {
            String cause = e instanceof NoSuchFileException ? "there is no such file" : "permission denied";
            throw new IOException("invalid TLS settings: " + e.getFile() + ": " + cause, e);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IOException("invalid TLS settings: " + source + ": " + e.getMessage(), e);
        }
    }

    private static KeyStore store(ClientConfigView settings, String prefix, String password)
            throws GeneralSecurityException, IOException {
        boolean isTrustStore = prefix.equals(TRUST);
        byte[] content = KeyStoreLoader.read(Path.of(settings.getProperty(prefix + "location", "")), isTrustStore);
        String type = Objects.requireNonNullElse(typeOf(settings, prefix), KeyStoreLoader.PEM);
        KeyStore store = KeyStoreLoader.parse(type, content, password, isTrustStore);
        if (!isTrustStore
                && type.equals(KeyStoreLoader.PEM)
                && !store.isKeyEntry(store.aliases().nextElement())) {
            throw new IOException(
                    "the file contains no private key; add it, or put it in a .key file of the same name");
        }
        return store;
    }

    /** Returns a clause about what may have been added to a store's password by mistake; empty if there is nothing. */
    private static String passwordDoubt(ZKClientConfig settings, String prefix) {
        String file = settings.getProperty(prefix + "passwordPath", "");
        try {
            // Compat: the client removes only the line separator of this platform.
            SecretText.Doubt doubt = SecretText.inPassword(
                    file.isEmpty()
                            ? settings.getProperty(prefix + "password", "")
                            : new String(FileLimit.VALUE.read(Path.of(file)), StandardCharsets.UTF_8)
                                    .replaceFirst("\\n\\z", ""));
            return doubt == null
                    ? ""
                    : "; " + (file.isEmpty() ? prefix + "password" : file + ", line " + doubt.line())
                            + ": the password " + doubt.problem();
        } catch (IOException | IllegalArgumentException e) {
            return ""; // the failure to load the store reports this
        }
    }

    private static String password(ZKClientConfig settings, String prefix) throws IOException {
        String file = settings.getProperty(prefix + "passwordPath", "");
        return file.isEmpty()
                ? settings.getProperty(prefix + "password", "")
                : new String(FileLimit.VALUE.read(Path.of(file)), StandardCharsets.UTF_8)
                        .replaceFirst("\\r?\\n\\z", "");
    }
}
