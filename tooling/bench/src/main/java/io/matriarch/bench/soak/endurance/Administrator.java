package io.matriarch.bench.soak.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.client.RawSession;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLSocket;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Queries and instructs the servers as the administrator. Uses TLS 1.2, whose cheap resumption suits polling. */
final class Administrator {
    private static final int SESSION_MILLIS = 30_000;

    /**
     * A server's response to {@code peer}.
     *
     * @param certificate the fingerprint of the certificate on its client port
     */
    record Status(
            boolean isServing,
            int leader,
            long round,
            long epoch,
            long lastCommitted,
            int sessions,
            String certificate) {}

    private final DeployedEnsemble ensemble;
    private TlsClient tls;

    Administrator(DeployedEnsemble ensemble) throws IOException {
        this.ensemble = ensemble;
        tls = new TlsClient(ensemble.adminCredentials(), TlsClient.TLS_1_2);
    }

    void reloadCertificate() throws IOException {
        tls = new TlsClient(ensemble.adminCredentials(), TlsClient.TLS_1_2);
    }

    Status status(int server) throws IOException {
        JsonNode peer;
        try {
            peer = JsonMapper.shared().readTree(word(server, "peer"));
        } catch (JacksonException e) {
            throw new IOException("the response of server " + server + " to 'peer' is not JSON", e);
        }
        return new Status(
                peer.path("isServing").asBoolean(false),
                peer.path("leader").asInt(0),
                peer.path("round").asLong(0),
                peer.path("currentEpoch").asLong(0),
                Long.decode(peer.path("lastCommitted").asString("0")),
                peer.path("sessions").asInt(0),
                peer.at("/certificates/client/own").asString(""));
    }

    /** Waits until these servers are serving in one epoch, under a leader among them. Returns the leader's status. */
    Status awaitLeader(List<Integer> servers) {
        Map<Integer, Status> states = new HashMap<>();
        Checks.await("servers " + servers + " have a leader", () -> {
            for (int server : servers) {
                states.put(server, status(server));
            }
            Status leader = states.get(leaderIn(states));
            return leader != null
                    && states.values().stream()
                            .allMatch(one -> one.isServing && one.leader == leader.leader && one.epoch == leader.epoch);
        });
        return Objects.requireNonNull(states.get(leaderIn(states)));
    }

    Status awaitLeader() {
        return awaitLeader(DeployedEnsemble.SERVERS);
    }

    String word(int server, String word) throws IOException {
        try (SSLSocket socket = tls.connect(InetAddress.getLoopbackAddress(), ensemble.clientAddress(server))) {
            socket.getOutputStream().write((word + "\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    RawSession openSession(int server) throws IOException {
        return RawSession.open(
                tls.connect(InetAddress.getLoopbackAddress(), ensemble.clientAddress(server)), SESSION_MILLIS);
    }

    /** Returns the name and labels of each series on a metrics page. */
    List<String> series(URI page) throws IOException {
        return tls.get(page)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    private static int leaderIn(Map<Integer, Status> states) {
        return states.values().iterator().next().leader;
    }
}
