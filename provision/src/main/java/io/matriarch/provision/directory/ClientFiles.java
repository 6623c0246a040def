package io.matriarch.provision.directory;

import static io.matriarch.provision.directory.PrivateFiles.property;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Id;

/** Writes the settings of the administrator, the backup and the applications. Without TLS, passwords replace the certificates. */
final class ClientFiles {
    static final String ADMIN = "admin";
    static final String BACKUP = "backup";

    /** The identity of the scripts on a server's host. No ACL names it. */
    static final String LOCAL = "local";

    static final Set<String> RESERVED_NAMES = Set.of(ADMIN, BACKUP, LOCAL, "super");
    static final String CONTEXT = "context.properties";
    static final String KEY = "client.pem";
    static final String QUORUM_KEY = "quorum.pem";
    static final String TRUST = "ca.pem";
    static final String PASSWORD = "password";

    private static final String CREATOR_ACL = "auth::cdrwa";

    /** Compat: unless SASL is disabled, ZooKeeper's client expects the reverse DNS name of an IP address in the certificate. */
    private static final String SASL = "zookeeper.sasl.client";

    private final boolean isTls;
    private final boolean isIsolated;
    private final String servers;
    private final Inventory inventory;

    ClientFiles(Inventory inventory) {
        this.inventory = inventory;
        this.isTls = inventory.blueprint().tls();
        this.isIsolated = inventory.blueprint().enables(Blueprint.ISOLATION);
        this.servers = inventory.addresses().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    void writeAdmin(Path directory) throws IOException {
        // Without a default ACL, every application could change the administrator's znodes.
        writeContext(
                directory,
                "The administrator, who bypasses all ACLs.",
                isTls ? property("matriarch.acl", CREATOR_ACL) + observer() : password(directory, ADMIN));
    }

    void writeBackup(Path directory) throws IOException {
        writeContext(directory, "The backup, which may copy all data.", isTls ? observer() : "");
    }

    void writeLocal(Path directory) throws IOException {
        writeContext(
                directory, "An identity without rights, for zkServer.sh status and other checks on this host.", "");
    }

    void writeApp(Path directory, App app) throws IOException {
        String comment = switch (app.role()) {
            case APP -> "The application " + app.name() + ", for elect, sidecar, leader and shell.";
            case ADMIN ->
                "The administrator " + app.name() + ". Use ensemble/backup for backup, and ensemble/admin to verify.";
            case MONITOR -> "The monitor " + app.name() + ", which sees metrics and connections, but no data.";
        };
        writeContext(
                directory,
                comment,
                property("matriarch.acl", CREATOR_ACL) + (isTls ? "" : password(directory, app.name())));
        String installed = Objects.requireNonNullElse(
                        app.installDir(), directory.toAbsolutePath().normalize().toString())
                + "/";
        if (app.path() != null) {
            writeStarter(directory, app.path(), installed);
        }
        if (isTls) {
            String client = "# For ZKClientConfig."
                    + (isIsolated
                            ? "\n"
                            : " ACLs are not inherited, so create znodes with ZooDefs.Ids.CREATOR_ALL_ACL.\n")
                    + property("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty")
                    + tls(installed);
            PrivateFiles.update(
                    directory.resolve("client.properties"), client, "zookeeper.ssl.(key|trust)Store.location");
        }
    }

    private void writeStarter(Path directory, String path, String installed) throws IOException {
        String starter = "# For the Spring Boot starter: spring.config.import=file:" + installed
                + "application.properties\n"
                + property("matriarch.candidate.servers", servers + path)
                + property("matriarch.candidate.path", "/leader")
                + property("matriarch.candidate.acl", CREATOR_ACL)
                + (isTls
                        ? property("matriarch.candidate.ssl.key-store", installed + KEY)
                                + property("matriarch.candidate.ssl.trust-store", installed + TRUST)
                                + property("matriarch.candidate.client-properties." + SASL, false)
                        : property(
                                "matriarch.candidate.auth.credentials",
                                PrivateFiles.read(directory.resolve(PASSWORD)).strip()));
        PrivateFiles.update(
                directory.resolve("application.properties"),
                starter,
                "matriarch.candidate.(servers|ssl.(key|trust)-store|auth.credentials)");
    }

    /** Returns the identity of a client in an ACL. Throws if it needs a password and has none. */
    Id identity(Path directory, String name) throws IOException {
        if (inventory.blueprint().companyCa()) {
            String subject = CompanyCertificates.subjectIn(directory.resolve(KEY));
            // Until the user provides the file, the last known subject stands in.
            return new Id(
                    "x509",
                    subject != null
                            ? subject
                            : inventory.app(name).stream()
                                    .flatMap(app -> app.parsedRules().stream())
                                    .map(rule -> rule.identity().id())
                                    .reduce("CN=" + name, (earlier, later) -> later));
        } else if (isTls) {
            return new Id("x509", "CN=" + name);
        }
        try {
            byte[] secret =
                    PrivateFiles.read(directory.resolve(PASSWORD)).strip().getBytes(StandardCharsets.UTF_8);
            return new Id(
                    "digest",
                    name + ":"
                            + Base64.getEncoder()
                                    .encodeToString(
                                            MessageDigest.getInstance("SHA-1").digest(secret)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void writeContext(Path directory, String comment, String more) throws IOException {
        PrivateFiles.update(
                directory.resolve(CONTEXT),
                "# " + comment + "\n" + property("matriarch.servers", servers) + (isTls ? tls("") : "") + more,
                "matriarch.servers");
    }

    private static String tls(String directory) {
        return property("zookeeper.client.secure", true)
                + property("zookeeper.ssl.keyStore.location", directory + KEY)
                + property("zookeeper.ssl.trustStore.location", directory + TRUST)
                + property(SASL, false);
    }

    private static String observer() {
        return "# backup and ensemble verify join the leader as an observer.\n" + property("sslQuorum", true)
                + property("ssl.quorum.keyStore.location", QUORUM_KEY)
                + property("ssl.quorum.trustStore.location", TRUST);
    }

    private static String password(Path directory, String name) throws IOException {
        createPassword(directory, name);
        return property("matriarch.auth", "digest:./" + PASSWORD);
    }

    static void createPassword(Path directory, String name) throws IOException {
        if (!Files.exists(directory.resolve(PASSWORD))) {
            writePassword(directory, name);
        }
    }

    static void writePassword(Path directory, String name) throws IOException {
        PrivateFiles.write(directory.resolve(PASSWORD), name + ":" + PrivateFiles.randomHex(20) + "\n");
    }
}
