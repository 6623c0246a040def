package io.matriarch.spring;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.internal.FipsMode;
import io.matriarch.candidate.internal.client.ClientConfigView;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.ResourceUtils;

/** The properties for credentials, ACLs and TLS. They are not a bean, so the actuator's {@code configprops} does not list the secrets. */
record SecurityProperties(
        @DefaultValue Auth auth,
        @DefaultValue List<String> acl,
        @DefaultValue Ssl ssl,
        @DefaultValue Map<String, String> clientProperties) {
    private static final String PERMISSION_LETTERS = "rwcda";
    private static final List<Integer> PERMISSIONS =
            List.of(Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN);

    /** {@code matriarch.candidate.auth.*}. */
    record Auth(
            @DefaultValue("digest") String scheme, @Nullable String credentials) {}

    /** {@code matriarch.candidate.ssl.*}. */
    record Ssl(
            @Nullable Boolean enabled,
            @Nullable String keyStore,
            @Nullable String keyStorePassword,
            @Nullable String keyStoreType,
            @Nullable String trustStore,
            @Nullable String trustStorePassword,
            @Nullable String trustStoreType,
            @Nullable Boolean verifyHostname) {}

    static SecurityProperties of(Environment environment) {
        SecurityPropertyCheck.run(environment);
        return Binder.get(environment).bindOrCreate(CandidateProperties.PREFIX, SecurityProperties.class);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "SecurityProperties[acl=" + acl.size() + " entries]";
    }

    void applyTo(ElectionSession.Builder builder) {
        String credentials = auth.credentials();
        if (credentials != null && !credentials.isEmpty()) {
            if (auth.scheme().equals("digest") && !credentials.contains(":")) {
                throw new IllegalArgumentException(
                        "Invalid matriarch.candidate.auth.credentials: the digest scheme expects user:password");
            }
            builder.addAuth(auth.scheme(), credentials);
        }
        if (!acl.isEmpty()) {
            builder.acl(acl.stream().map(SecurityProperties::parseAcl).toList());
        }
        ZKClientConfig config = clientConfig();
        String obstacle =
                FipsMode.obstacle(config, "set matriarch.candidate.client-properties.zookeeper.fips-mode=false");
        if (obstacle != null) {
            throw new IllegalArgumentException(obstacle);
        }
        builder.clientConfig(config);
    }

    /** Opens a separate session with the same servers and credentials. */
    ZooKeeper newClient(CandidateProperties properties) throws IOException {
        int timeoutMillis = Math.toIntExact(properties.sessionTimeout().toMillis());
        ZooKeeper client = new ZooKeeper(
                properties.servers(), timeoutMillis, event -> {}, ClientConfigView.forClient(clientConfig()));
        String credentials = auth.credentials();
        if (credentials != null && !credentials.isEmpty()) {
            client.addAuthInfo(auth.scheme(), credentials.getBytes(StandardCharsets.UTF_8));
        }
        return client;
    }

    ZKClientConfig clientConfig() {
        ZKClientConfig config = new ZKClientConfig();
        // ZooKeeper's own reader trims the values too. A password stays as it is.
        clientProperties.forEach(
                (key, value) -> config.setProperty(key, key.endsWith("password") ? value : value.strip()));
        Boolean isEnabled = ssl.enabled();
        if (isEnabled == null && (ssl.keyStore() != null || ssl.trustStore() != null)) {
            isEnabled = true;
        }
        set(config, ZKClientConfig.SECURE_CLIENT, isEnabled);
        if (config.getBoolean(ZKClientConfig.SECURE_CLIENT)) {
            set(config, "zookeeper.ssl.keyStore.location", file("key-store", ssl.keyStore()));
            set(config, "zookeeper.ssl.keyStore.password", ssl.keyStorePassword());
            set(config, "zookeeper.ssl.keyStore.type", ssl.keyStoreType());
            set(config, "zookeeper.ssl.trustStore.location", file("trust-store", ssl.trustStore()));
            set(config, "zookeeper.ssl.trustStore.password", ssl.trustStorePassword());
            set(config, "zookeeper.ssl.trustStore.type", ssl.trustStoreType());
            set(config, "zookeeper.ssl.hostnameVerification", ssl.verifyHostname());
        }
        return config;
    }

    private static void set(ZKClientConfig config, String key, @Nullable Object value) {
        if (value != null) {
            config.setProperty(key, value.toString());
        }
    }

    private static @Nullable File file(String key, @Nullable String location) {
        if (location == null) {
            return null;
        }
        String problem = "Invalid matriarch.candidate.ssl." + key + " '" + location
                + "': expected a readable file. The ZooKeeper client cannot read a store inside a jar.";
        try {
            File file = ResourceUtils.getFile(location);
            if (!file.isFile() || !file.canRead()) {
                throw new IllegalArgumentException(problem);
            }
            return file;
        } catch (FileNotFoundException e) {
            throw new IllegalArgumentException(problem, e);
        }
    }

    /** Parses {@code scheme:id:permissions}. The ID may contain colons. */
    static ACL parseAcl(String entry) {
        int first = entry.indexOf(':');
        int last = entry.lastIndexOf(':');
        String letters = entry.substring(last + 1);
        if (first < 1 || first == last || !letters.matches("[" + PERMISSION_LETTERS + "]+")) {
            throw new IllegalArgumentException("Invalid matriarch.candidate.acl entry '" + entry
                    + "': expected scheme:id:permissions, such as auth::cdrwa or world:anyone:r");
        }
        int permissions = letters.chars()
                .map(letter -> PERMISSIONS.get(PERMISSION_LETTERS.indexOf(letter)))
                .reduce(0, (a, b) -> a | b);
        return new ACL(permissions, new Id(entry.substring(0, first), entry.substring(first + 1, last)));
    }
}
