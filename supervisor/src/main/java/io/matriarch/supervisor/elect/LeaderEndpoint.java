package io.matriarch.supervisor.elect;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.admin.http.HttpEndpoint;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.admin.leader.CandidateDataText;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Member;
import io.matriarch.server.json.Json;
import io.matriarch.supervisor.LeasePromise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves {@code GET /leader} for load balancers, probes and services that poll instead of being started and stopped. The status is 200 if
 * this candidate holds a valid lease at the time of the request, and 503 otherwise. The JSON body is described in docs/reference/elect.md.
 */
final class LeaderEndpoint implements AutoCloseable {
    private static final String PATH = "/leader";

    /** Initialized before the first request, whose reported lease would be shorter by that time. */
    private final JsonMapper json = Json.MAPPER;

    private final String election;
    private final Supplier<Optional<Leadership>> own;
    private final LeasePromise promise;
    private final Supplier<KnownLeader> first;
    private final LocalUsers readers;
    private final HttpEndpoint server;

    /** The last known leader, or null if there is none. {@code isKnown} is false until the servers have responded. */
    record KnownLeader(boolean isKnown, @Nullable Member leader) {
        static final KnownLeader NOTHING = new KnownLeader(false, null);
    }

    /**
     * Binds the address and starts serving.
     *
     * @param own supplies this candidate's leadership; called for every request
     * @param promise records each lease that is reported
     * @param first supplies the last known leader
     * @param readers the callers who may see that leader, whose znode is read with the credentials of this process
     * @throws IOException if the address cannot be bound
     */
    LeaderEndpoint(
            InetSocketAddress address,
            String election,
            Supplier<Optional<Leadership>> own,
            LeasePromise promise,
            Supplier<KnownLeader> first,
            LocalUsers readers)
            throws IOException {
        this.election = election;
        this.own = own;
        this.promise = promise;
        this.first = first;
        this.readers = readers;
        server = HttpEndpoint.start(address, PATH, this::tell);
    }

    int port() {
        return server.port();
    }

    private void tell(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        // The lookup takes time, so it precedes the check of the lease.
        boolean mayRead =
                isBodyWanted && readers.whyRefused(exchange.getRemoteAddress(), exchange.getLocalAddress()) == null;
        Optional<Leadership> leadership = own.get();
        Duration remaining = leadership
                .map(current -> promise.extend(current, ChronoUnit.FOREVER.getDuration()))
                .orElse(Duration.ZERO);
        leadership = leadership.filter(current -> !remaining.isZero());
        String body = body(leadership.orElse(null), remaining, mayRead ? first.get() : KnownLeader.NOTHING);
        HttpEndpoint.send(exchange, isBodyWanted, leadership.isPresent() ? 200 : 503, "application/json", body);
    }

    private String body(@Nullable Leadership leadership, Duration remaining, KnownLeader heard) {
        ObjectNode node =
                json.createObjectNode().put("leads", leadership != null).put("path", election);
        if (leadership != null) {
            node.put("term", leadership.term())
                    .put("fencingToken", Long.toString(leadership.fencingToken()))
                    .put("remainingMillis", remaining.toMillis());
        }
        node.put("leaderKnown", heard.isKnown());
        Member leader = heard.leader();
        if (leader == null) {
            node.putNull("leader");
        } else {
            node.putObject("leader")
                    .put("znode", leader.path())
                    .put("term", leader.sequence())
                    .put("data", CandidateDataText.text(leader.content()));
        }
        return json.writeValueAsString(node);
    }

    @Override
    public void close() {
        server.close();
    }
}
