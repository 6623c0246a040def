package io.matriarch.provision.directory;

import static io.matriarch.provision.directory.PrivateFiles.property;

import io.matriarch.provision.directory.Inventory.Role;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the files of one host from the inventory, including the script that installs them. Edits of these files do not last. */
public final class HostFiles {
    public static final String SETTINGS = "zoo.cfg";
    public static final String JVM_OPTIONS = "jvm.env";
    public static final String SECRETS = "session-secrets";
    public static final String KEY = "server.pem";
    static final String CLIENT_TRUST = "client-ca.pem";

    public static final List<String> CERTIFICATES = List.of(ClientFiles.TRUST, CLIENT_TRUST, KEY, ClientFiles.KEY);

    /** The files that a host takes without a restart. */
    public static final List<String> ONLINE_FILES = Stream.concat(
                    CERTIFICATES.stream(), Stream.of(ClientFiles.CONTEXT, InventoryFile.NAME, Revisions.NAME))
            .toList();

    private static final String DERIVED = "# To change this file, edit ensemble.json, and run \"matriarch deploy\".\n";

    private final Inventory inventory;
    private final Blueprint blueprint;
    private final Server server;

    HostFiles(Inventory inventory, Server server) {
        this.inventory = inventory;
        this.blueprint = inventory.blueprint();
        this.server = server;
    }

    /** {@code superuser} is the administrator's subject or digest. */
    void write(Path directory, String superuser, String backupSubjects, Revisions revisions) throws IOException {
        PrivateFiles.write(directory.resolve(SETTINGS), DERIVED + zooCfg(superuser, backupSubjects));
        PrivateFiles.write(directory.resolve(JVM_OPTIONS), DERIVED + jvmOptions());
        PrivateFiles.write(directory.resolve(Revisions.NAME), revisions.text());
        // The way to the hosts belongs to the operator's machine.
        PrivateFiles.write(
                directory.resolve(InventoryFile.NAME),
                InventoryFile.format(inventory.with(Inventory.Transport.DEFAULT)));
        PrivateFiles.write(directory.resolve("myid"), server.id() + "\n");
        if (inventory.founded()) {
            Files.deleteIfExists(directory.resolve("initialize"));
        } else {
            PrivateFiles.write(directory.resolve("initialize"), "");
        }
        String variables = "ensemble=%s\nid=%d\nprefix=%s\nconf=%s\ndata=%s\nlog_dir=%s"
                .formatted(
                        ShellWords.quoted(blueprint.id()),
                        server.id(),
                        ShellWords.quoted(blueprint.prefixOn(server.host())),
                        ShellWords.quoted(blueprint.configDirOn(server.host())),
                        ShellWords.quoted(blueprint.dataDirOn(server.host())),
                        ShellWords.quoted(blueprint.settingsOn(server.host()).getOrDefault("dataLogDir", "")));
        try (InputStream script = Objects.requireNonNull(HostFiles.class.getResourceAsStream("setup.sh"))) {
            PrivateFiles.write(
                    directory.resolve("setup"),
                    new String(script.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("ensemble='' id='' prefix='' conf='' data='' log_dir=''", variables));
        }
        if (!Files.isExecutable(directory.resolve("setup"))) {
            Files.setPosixFilePermissions(directory.resolve("setup"), PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Returns a file that both systemd and a shell can read. */
    private String jvmOptions() {
        return (blueprint.heap() == null ? "" : "ZK_SERVER_HEAP=\"" + blueprint.heap() + "\"\n")
                + (blueprint.jvmOptions().isEmpty()
                        ? ""
                        : "SERVER_JVMFLAGS=\"" + String.join(" ", blueprint.jvmOptions()) + "\"\n");
    }

    /** Copies the session secrets from {@code root}, if it has any. A file that would keep a server from starting is refused. */
    static void copySecrets(Path root, Path directory) throws IOException {
        Path source = root.resolve(SECRETS);
        Path copy = directory.resolve(SECRETS);
        if (!Files.exists(source) || (Files.exists(copy) && Files.mismatch(source, copy) < 0)) {
            return;
        }
        if (Files.exists(directory.resolve("zoo.cfg"))) {
            Path file = directory.resolve("check.cfg");
            PrivateFiles.write(
                    file,
                    property("dataDir", directory.toAbsolutePath())
                            + property("clientPort", 2181)
                            + property(Blueprint.SECRET_FILE, source.toAbsolutePath()));
            try {
                ToolConfig.server(file);
            } catch (ConfigException e) {
                String problem = String.valueOf(e.getMessage())
                        .replaceFirst("(?s).*" + Pattern.quote(Blueprint.SECRET_FILE) + "\\S* ", "");
                throw new IOException(source + " is invalid: " + problem, e);
            } finally {
                Files.delete(file);
            }
        }
        Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rw-------"));
        PrivateFiles.write(copy, PrivateFiles.read(source));
    }

    /** Reads the zoo.cfg in {@code directory} as a server would. Returns its warnings, or throws IllegalArgumentException. */
    List<String> checkSettings(Path directory) throws IOException {
        if (blueprint.isolationSettings().containsAll(blueprint.settings())) {
            return List.of();
        }
        Path file = directory.resolve("check.cfg");
        // The user's certificates may not exist yet.
        Path standIn = directory.resolve("check.pem");
        if (blueprint.companyCa()) {
            CompanyCertificates.writeStandIn(standIn, server.host());
        }
        UnaryOperator<String> escaped = path -> property("", path).strip();
        String local = escaped.apply(directory.toString());
        PrivateFiles.write(
                file,
                PrivateFiles.read(directory.resolve("zoo.cfg"))
                        // The directories are on the host, where deploy checks them.
                        .replaceAll("(?m)^(data(Log)?Dir)=.*", "$1" + Matcher.quoteReplacement(local))
                        .replace(escaped.apply(blueprint.configDirOn(server.host())), local)
                        .replaceAll("(?m)/(server|ca|client-ca)\\.pem$", blueprint.companyCa() ? "/check.pem" : "$0"));
        UnaryOperator<String> renamed =
                message -> message.replaceAll(Pattern.quote(file.toString()) + "(:\\d+|,? line \\d+)?", "--set");
        try {
            return ToolConfig.server(file).warnings().stream().map(renamed).toList();
        } catch (ConfigException e) {
            throw new IllegalArgumentException(renamed.apply(String.valueOf(e.getMessage())), e);
        } finally {
            Files.deleteIfExists(standIn);
            Files.delete(file);
        }
    }

    private String zooCfg(String superuser, String backupSubjects) {
        String text = property("dataDir", blueprint.dataDirOn(server.host())) + """
                # Servers that have lost their disks must not form a new ensemble. The file "initialize" permits the first one.
                db.autocreate=false
                autopurge.purgeInterval=24
                autopurge.snapRetainCount=5
                tickTime=2000
                initLimit=10
                syncLimit=5
                4lw.commands.whitelist=srvr,mntr,ruok,isro,conf,jrnl,peer

                """ + ports() + "\n"
                + (blueprint.tls()
                        ? tls(superuser, backupSubjects)
                        : property("DigestAuthenticationProvider.superDigest", superuser));
        StringBuilder rest = new StringBuilder("\n");
        for (Map.Entry<String, String> setting :
                blueprint.settingsOn(server.host()).entrySet()) {
            text = text.replaceFirst("(?m)^" + Pattern.quote(setting.getKey()) + "=.*\n", "");
            rest.append(property(setting.getKey(), setting.getValue()));
        }
        rest.append("# Change the members with \"matriarch member\". The server moves their lines to another file.\n")
                .append("reconfigEnabled=true\nstandaloneEnabled=false\n");
        Stream.concat(inventory.members().stream(), Stream.of(server))
                .distinct()
                .forEach(member -> rest.append(property(
                        "server." + member.id(),
                        inventory.line(member, member.role() == Role.VOTER).text())));
        return text + rest;
    }

    private String ports() {
        String client = blueprint.tls() ? "secureClientPort" : "clientPort";
        String ports = property(client, blueprint.clientPort()) + property("admin.serverPort", blueprint.adminPort());
        return ports
                + (HostNames.isLoopback(server.host())
                        ? property(client + "Address", server.host()) + property("admin.serverAddress", server.host())
                        : "# On the host itself, its name may resolve to a loopback or NAT address.\nquorumListenOnAllIPs=true\n");
    }

    private String tls(String superuser, String backupSubjects) {
        String directory = blueprint.configDirOn(server.host()) + "/";
        return "# Clients need a certificate from the client CA. The first line allows a rollback to ZooKeeper.\n"
                + property("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory")
                + property("ssl.keyStore.location", directory + KEY)
                + property("ssl.trustStore.location", directory + CLIENT_TRUST)
                + property("X509AuthenticationProvider.superUser", superuser)
                + """
                admin.forceHttps=true
                admin.needClientAuth=true
                matriarch.admin.trustClientCa=true

                # Members and the backup need a certificate from the server CA.
                sslQuorum=true
                sslQuorumReloadCertFiles=true
                """
                + property("ssl.quorum.keyStore.location", directory + KEY)
                + property("ssl.quorum.trustStore.location", directory + ClientFiles.TRUST)
                + property("matriarch.quorum.membersOnly", true)
                + property("matriarch.quorum.backupSubjects", backupSubjects);
    }
}
