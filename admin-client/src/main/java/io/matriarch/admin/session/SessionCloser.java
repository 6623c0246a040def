package io.matriarch.admin.session;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.session.EnsembleSessions.Gap;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Closes one session through the admin port of a server, and confirms on every server that it and its ephemeral znodes are gone. */
public final class SessionCloser {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Network network;
    private final EnsembleReport report;
    private final long id;
    private final Duration confirmationTimeout;

    /** The servers that have responded to the first lookup. */
    private final Map<ServerReport, AdminListing> readable = new LinkedHashMap<>();

    /** The course of an attempt. */
    public enum State {
        /** Every server has confirmed the close. */
        CLOSED(Outcome.DONE),
        /** The session is gone on the server that received the request, but not all others have confirmed that. */
        CLOSED_ON_SOME(Outcome.UNKNOWN),
        /** The request may have arrived, but the session is not known to be gone. */
        UNCONFIRMED(Outcome.UNKNOWN),
        /** No server has the session. */
        ABSENT(Outcome.NOT_DONE),
        /** No request was sent, because none of the servers that were read has the session. */
        NOT_FOUND(Outcome.UNKNOWN),
        /** No server can close the session for this caller. */
        REFUSED(Outcome.NOT_DONE);

        private final Outcome outcome;

        State(Outcome outcome) {
            this.outcome = outcome;
        }
    }

    /**
     * The result of an attempt.
     *
     * @param session the session as it was before the request; null if it was not found
     * @param gaps the servers that have refused, or could not be read, or still have the session
     */
    public record Result(long id, State state, @Nullable SessionRow session, List<Gap> gaps) {
        public Outcome outcome() {
            return state.outcome;
        }

        public ObjectNode json() {
            SessionRow.Client client = session == null ? null : session.client();
            ObjectNode root = JsonNodeFactory.instance
                    .objectNode()
                    .put(Outcome.FIELD, outcome().id())
                    .put("session", Hex.of(id))
                    .put("ephemerals", session == null ? null : session.ephemerals())
                    .put("client", client == null ? null : client.address());
            Gap.put(root, gaps);
            return root;
        }
    }

    private record Holder(ServerReport server, AdminListing listing, SessionRow session) {}

    /** Prepares one attempt. The servers have {@code confirmationTimeout} to apply the close. */
    public SessionCloser(Network network, EnsembleReport report, long id, Duration confirmationTimeout) {
        this.network = network;
        this.report = report;
        this.id = id;
        this.confirmationTimeout = confirmationTimeout;
    }

    public Result close() throws InterruptedException {
        List<Holder> holders = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>(Gap.ofUnasked(report));
        int refusals = 0;
        for (ServerReport server : report.servers()) {
            try {
                AdminListing listing = listingOf(server);
                SessionRow session = find(listing);
                readable.put(server, listing);
                if (session != null) {
                    holders.add(new Holder(server, listing, session));
                }
            } catch (IOException e) {
                refusals += e instanceof AdminListing.RefusedException ? 1 : 0;
                gaps.add(gap(server, e.getMessage()));
            }
        }
        // Only the client's own server knows a local session.
        Holder holder = holders.stream()
                .min(Comparator.comparing(each -> each.session().client() == null))
                .orElse(null);
        if (holder != null) {
            return request(holder);
        } else if (readable.isEmpty()) {
            return new Result(id, refusals == gaps.size() ? State.REFUSED : State.NOT_FOUND, null, gaps);
        }
        return new Result(id, gaps.isEmpty() ? State.ABSENT : State.NOT_FOUND, null, gaps);
    }

    private AdminListing listingOf(ServerReport server) throws IOException {
        String obstacle = AdminListing.obstacle(server);
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        AdminListing known = readable.get(server);
        return known == null ? AdminListing.of(network, server) : known;
    }

    /** Returns null only if the server is known not to have the session. */
    private @Nullable SessionRow find(AdminListing listing) throws IOException {
        ServerSessions read = listing.read(id);
        if (!read.isComplete()) {
            throw new AdminListing.RefusedException(
                    "applications are isolated, and the caller is not an administrator");
        }
        return read.rows().isEmpty() ? null : read.rows().getFirst();
    }

    private Result request(Holder holder) throws InterruptedException {
        List<Gap> gaps = new ArrayList<>();
        try {
            AdminClient.Reply reply = holder.listing().client().closeSession(id);
            if (reply.isDenied()) {
                return new Result(
                        id, State.REFUSED, holder.session(), List.of(gap(holder.server(), AdminListing.denial(reply))));
            } else if (!reply.isSuccess() && reply.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                gaps.add(gap(holder.server(), "it has responded to the request with " + reply));
            }
        } catch (IOException e) {
            gaps.add(gap(holder.server(), "it did not respond to the request: " + e.getMessage()));
        }
        return confirm(holder, gaps);
    }

    /** {@code ofRequest} matters only if the session stays. */
    private Result confirm(Holder holder, List<Gap> ofRequest) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + confirmationTimeout.toNanos();
        List<Gap> gaps = new ArrayList<>(Gap.ofUnasked(report));
        // The holder comes first. A server that never had the session proves nothing before the holder has lost it.
        Gap ofHolder = awaitAbsence(holder.server(), deadlineNanos);
        if (ofHolder != null) {
            gaps.addAll(ofRequest);
            gaps.add(ofHolder);
            return new Result(id, State.UNCONFIRMED, holder.session(), gaps);
        }
        for (ServerReport server : report.servers()) {
            Gap gap = server.equals(holder.server()) ? null : awaitAbsence(server, deadlineNanos);
            if (gap != null) {
                gaps.add(gap);
            }
        }
        return new Result(id, gaps.isEmpty() ? State.CLOSED : State.CLOSED_ON_SOME, holder.session(), gaps);
    }

    /** Returns null once the server has neither the session nor a znode of it. */
    private @Nullable Gap awaitAbsence(ServerReport server, long deadlineNanos) throws InterruptedException {
        while (true) {
            String problem = "it still has the session";
            try {
                if (!has(server)) {
                    return null;
                }
            } catch (IOException e) {
                problem = e.getMessage();
                // A server that could be read before may be busy deleting the znodes.
                if (!readable.containsKey(server)) {
                    return gap(server, problem);
                }
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                return gap(server, problem);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private boolean has(ServerReport server) throws IOException {
        return (AdminListing.obstacle(server) == null && AdminListing.isZooKeeper(server))
                ? WordListing.ephemerals(network, server.address()).containsKey(id)
                : find(listingOf(server)) != null;
    }

    private static Gap gap(ServerReport server, @Nullable String reason) {
        return new Gap(server.address().toString(), String.valueOf(reason));
    }
}
