package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.provision.directory.App;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The client connections of all members, as their admin ports report them.
 *
 * @param failures the reason for each member whose connections are missing
 */
public record ConnectedClients(List<JsonNode> connections, List<String> failures) {
    private static final String SUBJECT = "certificate_subject";

    public static ConnectedClients of(PolicyAccess access) {
        EnsembleReport report = access.query();
        ConnectedClients found = new ConnectedClients(new ArrayList<>(), new ArrayList<>(report.describeUnqueried()));
        List<Address> servers = report.servers().stream()
                .filter(server -> server.isServing() || report.isMember(server))
                .map(ServerReport::address)
                .toList();
        List<AdminUrl> ports = access.adminPorts(servers);
        if (ports.size() < servers.size()) {
            found.failures.add(
                    "the admin ports of only " + ports.size() + " of " + servers.size() + " servers were found");
        }
        for (AdminUrl port : ports) {
            String host = port.url().getHost();
            try {
                AdminClient.Reply reply = new AdminClient(port, access.network()).identifiedConnections();
                List<JsonNode> listed = reply.fields().findParents("remote_socket_address");
                if (!reply.isSuccess() || reply.fields().isEmpty()) {
                    found.failures.add(host + ": " + reply);
                } else if (!listed.stream().allMatch(each -> each.has("identities") || each.has(SUBJECT))) {
                    found.failures.add(host + " does not report the identities of its clients");
                }
                found.connections.addAll(listed);
            } catch (IOException e) {
                found.failures.add(host + ": " + e.getMessage());
            }
        }
        return found;
    }

    /** Returns the connections of an application. Anyone can claim a digest name, so that name counts only without a certificate. */
    List<JsonNode> belongingTo(App app) {
        List<String> subjects =
                app.parsedRules().stream().map(rule -> rule.identity().id()).toList();
        return connections.stream()
                .filter(each -> each.has(SUBJECT)
                        ? subjects.contains(each.path(SUBJECT).asString(""))
                        : each.path("identities")
                                .valueStream()
                                .anyMatch(id -> id.asString("").equals("digest:" + app.name())))
                .toList();
    }

    static String addressOf(JsonNode connection) {
        return connection.path("remote_socket_address").asString("");
    }
}
