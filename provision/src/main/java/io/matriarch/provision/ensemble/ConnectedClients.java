package io.matriarch.provision.ensemble;

import io.matriarch.admin.http.AdminClient;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.Inventory.Server;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The client connections of all members, as their admin ports report them.
 *
 * @param failures the reason for each member whose connections are missing
 */
public record ConnectedClients(List<JsonNode> connections, List<String> failures) {
    static ConnectedClients of(ManagedEnsemble ensemble) {
        ConnectedClients found = new ConnectedClients(new ArrayList<>(), new ArrayList<>());
        Blueprint blueprint = ensemble.inventory().blueprint();
        for (Server server : ensemble.inventory().members()) {
            try {
                AdminClient.Reply reply = new AdminClient(
                                URI.create(blueprint.adminUrl(server.host())), ensemble.network())
                        .identifiedConnections();
                List<JsonNode> listed = reply.fields().findParents("remote_socket_address");
                if (!reply.isSuccess() || reply.fields().isEmpty()) {
                    found.failures.add(server.host() + ": " + reply);
                } else if (!listed.stream()
                        .allMatch(each -> each.has("identities") || each.has("certificate_subject"))) {
                    found.failures.add(server.host() + " does not report the identities of its clients");
                }
                found.connections.addAll(listed);
            } catch (IOException e) {
                found.failures.add(server.host() + ": " + e.getMessage());
            }
        }
        return found;
    }

    /** Counts the connections of an application. Anyone can claim a digest name, so that name counts only without a certificate. */
    long count(String name, @Nullable String subject) {
        return connections.stream()
                .filter(each -> each.has("certificate_subject")
                        ? each.path("certificate_subject").asString("").equals(subject)
                        : each.path("identities")
                                .valueStream()
                                .anyMatch(id -> id.asString("").equals("digest:" + name)))
                .count();
    }
}
