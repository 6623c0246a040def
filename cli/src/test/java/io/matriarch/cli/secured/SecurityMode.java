package io.matriarch.cli.secured;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** The ways to secure an ensemble. In each, every client must authenticate, and only the user "admin" can join as an observer. */
enum SecurityMode {
    /** As written by {@code matriarch init}: no plaintext port, and separate CAs for servers and clients. */
    MUTUAL_TLS,
    DIGEST_MD5,
    KERBEROS;

    static final List<String> USERS = List.of("admin", "owner", "stranger");

    /** SASL cannot identify a caller over HTTP, so the administrator also has a password. */
    static final String SUPERUSER = "super:super-password";

    private static final String QUORUM_SASL = """
            quorum.auth.enableSasl=true
            quorum.auth.learnerRequireSasl=true
            quorum.auth.serverRequireSasl=true
            """;

    boolean hasTls() {
        return this == MUTUAL_TLS;
    }

    /** Returns the identity of a user in an ACL. */
    Id id(String user) {
        return switch (this) {
            case MUTUAL_TLS -> new Id("x509", "CN=" + user);
            case DIGEST_MD5 -> new Id("sasl", user);
            case KERBEROS -> new Id("sasl", user + "@EXAMPLE.COM");
        };
    }

    /** Writes the files to which the settings refer, except those of {@link MitKdc}. */
    void writeCredentials(Path directory) throws Exception {
        if (hasTls()) {
            writeCertificates(directory);
            return;
        }
        String users = USERS.stream()
                .map(user -> " user_" + user + "=\"" + user + "-password\"")
                .collect(Collectors.joining());
        String acceptors = this == KERBEROS
                ? login(directory, "Server", "zookeeper/localhost")
                        + login(directory, "QuorumServer", "zkquorum/localhost")
                : digestSection("Server", users) + digestSection("QuorumServer", "user_zk=\"zk-password\"");
        String learner = login(directory, "QuorumLearner", this == KERBEROS ? "zkquorum/localhost" : "zk");
        Files.writeString(directory.resolve("server.jaas"), acceptors + learner);
        Files.writeString(directory.resolve("super.auth"), SUPERUSER);
        // A JVM has one JAAS file, so the users differ in their section.
        Files.write(
                directory.resolve("clients.jaas"),
                USERS.stream().map(user -> login(directory, user, user)).toList());
        for (String user : USERS) {
            Files.writeString(
                    directory.resolve(user + "-quorum.jaas"),
                    user.equals("admin") ? learner : login(directory, "QuorumLearner", user));
        }
    }

    private static void writeCertificates(Path directory) throws Exception {
        TestIdentity servers = TestIdentity.root("servers");
        TestIdentity clients = TestIdentity.root("clients");
        Extension host = Extension.alternativeNames("dns:localhost,ip:127.0.0.1");
        Files.writeString(directory.resolve("server-ca.pem"), servers.certificatePem());
        Files.writeString(directory.resolve("client-ca.pem"), clients.certificatePem());
        Files.writeString(
                directory.resolve("server.pem"),
                servers.issue("server", 300, host).pem());
        for (String user : USERS) {
            Files.writeString(
                    directory.resolve(user + ".pem"),
                    clients.issue(user, 300, Extension.CLIENT_AUTH).pem());
        }
        Files.writeString(
                directory.resolve("admin-quorum.pem"),
                servers.issue("backup", 300, Extension.CLIENT_AUTH).pem());
        // One has a member's host from the wrong CA, and the other the right CA with an unlisted subject.
        Files.writeString(
                directory.resolve("owner-quorum.pem"),
                clients.issue("backup", 300, host).pem());
        Files.writeString(
                directory.resolve("stranger-quorum.pem"),
                servers.issue("stranger", 300, Extension.CLIENT_AUTH).pem());
    }

    private String login(Path directory, String section, String user) {
        return this == DIGEST_MD5
                ? digestSection(section, "username=\"" + user + "\" password=\"" + user + "-password\"")
                : """
                %s { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="%s"
                     storeKey=true doNotPrompt=true refreshKrb5Config=true principal="%s"; };
                """.formatted(section, directory.resolve("keytab"), user);
    }

    private static String digestSection(String name, String options) {
        return name + " { org.apache.zookeeper.server.auth.DigestLoginModule required " + options + "; };\n";
    }

    /** Returns the system properties of a JVM that uses one of the JAAS files. */
    Map<String, String> systemProperties(Path directory, String jaasFile) {
        Map<String, String> properties = new TreeMap<>();
        if (!hasTls()) {
            properties.put(
                    "java.security.auth.login.config",
                    directory.resolve(jaasFile).toString());
        }
        if (this == KERBEROS) {
            properties.put(
                    "java.security.krb5.conf", directory.resolve("krb5.conf").toString());
        }
        return properties;
    }

    String serverSettings(Path directory, int clientPort) throws GeneralSecurityException {
        if (hasTls()) {
            return """
                    secureClientPort=%2$d
                    secureClientPortAddress=127.0.0.1
                    ssl.keyStore.location=%1$s/server.pem
                    ssl.trustStore.location=%1$s/client-ca.pem
                    X509AuthenticationProvider.superUser=CN=admin
                    sslQuorum=true
                    sslQuorumReloadCertFiles=true
                    ssl.quorum.keyStore.location=%1$s/server.pem
                    ssl.quorum.trustStore.location=%1$s/server-ca.pem
                    matriarch.quorum.membersOnly=true
                    matriarch.quorum.backupSubjects=CN=backup
                    admin.forceHttps=true
                    admin.needClientAuth=true
                    matriarch.admin.trustClientCa=true
                    """.formatted(directory, clientPort);
        }
        return QUORUM_SASL
                + """
                clientPort=%d
                clientPortAddress=127.0.0.1
                authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                enforce.auth.enabled=true
                enforce.auth.schemes=sasl,digest
                fips-mode=false
                superUser=%s
                DigestAuthenticationProvider.superDigest=%s
                """.formatted(
                        clientPort, id("admin").getId(), DigestAuthenticationProvider.generateDigest(SUPERUSER));
    }

    /** Returns the lines of a user's context, with relative paths. */
    String contextSettings(String user) {
        if (hasTls()) {
            return """
                    zookeeper.client.secure=true
                    zookeeper.ssl.keyStore.location=%1$s.pem
                    zookeeper.ssl.trustStore.location=server-ca.pem
                    sslQuorum=true
                    ssl.quorum.keyStore.location=%1$s-quorum.pem
                    ssl.quorum.trustStore.location=server-ca.pem
                    """.formatted(user);
        }
        return QUORUM_SASL
                + (this == KERBEROS ? "java.security.krb5.conf=krb5.conf\n" : "zookeeper.fips-mode=false\n")
                + """
                java.security.auth.login.config=clients.jaas
                zookeeper.sasl.clientconfig=%1$s
                matriarch.quorum.jaas=%1$s-quorum.jaas
                """.formatted(user);
    }
}
