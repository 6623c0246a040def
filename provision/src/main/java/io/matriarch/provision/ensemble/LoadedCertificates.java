package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.IssuedCertificate;
import io.matriarch.server.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Compares the certificates that servers and their clients use with those in the directory. */
final class LoadedCertificates {
    private final EnsembleDirectory directory;
    private final Certificates issued;
    private final Network network;

    LoadedCertificates(EnsembleDirectory directory, Network network) {
        this.directory = directory;
        this.issued = new Certificates(directory);
        this.network = network;
    }

    /** Returns null if the client, quorum and admin ports of {@code server} use exactly the current files, or else the reason. */
    @Nullable
    String whyOutdated(Server server) {
        try {
            return isCurrent(server) ? null : server.host() + " has not loaded the current files";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Throws if the server does not report its certificates. */
    boolean isCurrent(Server server) throws IOException {
        try {
            JsonNode ports = Json.MAPPER
                    .readTree(FourLetterWord.send(
                            network, directory.inventory().blueprint().clientAddress(server.host()), "peer"))
                    .path("certificates");
            if (ports.isEmpty()) {
                throw new IOException("it does not report its certificates");
            }
            String own = issued.of(server).sha256();
            Set<String> servers = fingerprints(issued.serverAuthorities());
            Set<String> clients = fingerprints(issued.clientAuthorities());
            return Stream.of("client", "quorum", "admin")
                            .filter(ports::has)
                            .allMatch(port ->
                                    ports.path(port).path("own").asString("").equals(own))
                    && trusted(ports.path("client")).equals(clients)
                    && trusted(ports.path("quorum")).equals(servers);
        } catch (IOException | JacksonException e) {
            throw new IOException(server.host() + ": " + e.getMessage(), e);
        }
    }

    /** Lists the clients of {@code server} whose certificate is not in the directory, by subject and address. */
    SortedSet<String> outdatedClients(Server server) throws IOException {
        Set<String> current = fingerprints(issued.ofClients());
        AdminClient admin =
                new AdminClient(URI.create(directory.inventory().blueprint().adminUrl(server.host())), network);
        AdminClient.Reply reply;
        try {
            reply = admin.connections();
        } catch (IOException e) {
            throw new IOException("cannot list the clients at " + admin + ": " + e.getMessage(), e);
        }
        if (!reply.isSuccess() || reply.fields().isEmpty()) {
            throw new IOException("cannot list the clients at " + admin + ": " + reply);
        }
        SortedSet<String> outdated = new TreeSet<>();
        for (JsonNode connection : reply.fields().findParents("certificate_sha256")) {
            if (!current.contains(connection.path("certificate_sha256").asString(""))) {
                outdated.add(connection.path("certificate_subject").asString("") + " at "
                        + connection.path("remote_socket_address").asString("").replaceFirst(":\\d+$", ""));
            }
        }
        return outdated;
    }

    private static Set<String> trusted(JsonNode port) {
        return port.path("trusted")
                .valueStream()
                .map(fingerprint -> fingerprint.asString(""))
                .collect(Collectors.toSet());
    }

    private static Set<String> fingerprints(List<IssuedCertificate> certificates) {
        return certificates.stream().map(IssuedCertificate::sha256).collect(Collectors.toSet());
    }
}
