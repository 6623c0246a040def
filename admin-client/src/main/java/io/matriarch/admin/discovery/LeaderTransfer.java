package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.request.acl.SessionToken;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests leadership transfers. A response is a line that starts with "done: " or "refused: ". */
public final class LeaderTransfer {
    /** The start of the response to an anonymous request from another host. */
    private static final String NOT_LOCAL = "refused: lead is taken from this machine only";

    /** The start of the response of a follower that has forwarded the request, and then lost its leader. */
    private static final String REPLY_LOST = "refused: no response from the leader";

    private static final int SECRET_BYTES = 16;

    private static final String DONE = "done: ";
    private static final String REFUSED = "refused: ";
    private static final int MIN_WAIT_MILLIS = 10_000;
    private static final int POLL_MILLIS = 10;

    private LeaderTransfer() {}

    /** The outcome of a transfer, which is done only if the target was seen as the only leader, and its explanation. */
    public record Result(Outcome outcome, String message) {}

    /**
     * Requests the transfer once, through the first Matriarch server that is serving or else responds, and waits until the target leads.
     *
     * @param problems receives each server that is skipped, with the reason
     */
    public static Result complete(Network network, List<Address> servers, long target, Consumer<String> problems)
            throws InterruptedException {
        ServerQuery query = new ServerQuery(network);
        boolean hasResponse = false;
        Address leaderless = null;
        for (Address server : network.serversAt(servers)) {
            ServerReport report = query.report(server, null);
            boolean isMatriarch = report.standing() != null || report.version().contains("matriarch");
            if (report.isStandalone()) {
                return refuseStandalone(server, discovery(network, server, servers));
            } else if (isMatriarch && report.isServing()) {
                return completeThrough(network, server, servers, target);
            } else if (isMatriarch && leaderless == null) {
                leaderless = server;
            }
            hasResponse |= report.failure() == null;
            if (report.failure() != null) {
                problems.accept(server + ": " + report.failure());
            }
        }
        if (leaderless != null) {
            return completeThrough(network, leaderless, servers, target);
        } else if (!hasResponse) {
            return new Result(Outcome.UNKNOWN, "no server responded");
        }
        // The given servers may be ZooKeeper servers of a mixed ensemble.
        List<Address> others = EnsembleDiscovery.otherMatriarchMembers(network, servers);
        return others.isEmpty()
                ? new Result(
                        Outcome.NOT_DONE,
                        "no serving Matriarch server was found, and ZooKeeper cannot transfer leadership")
                : completeThrough(network, others.getFirst(), servers, target);
    }

    private static EnsembleDiscovery discovery(Network network, Address first, List<Address> servers) {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        addresses.put(first, null);
        servers.forEach(other -> addresses.put(other, null));
        return new EnsembleDiscovery(network, addresses);
    }

    private static Result refuseStandalone(Address server, EnsembleDiscovery discovery) {
        String stray = discovery.report().describeStrayStandalone();
        return stray == null
                ? new Result(Outcome.NOT_DONE, server + " is a standalone server, which has no elections")
                : new Result(Outcome.UNKNOWN, stray);
    }

    private static Result completeThrough(Network network, Address server, List<Address> servers, long target)
            throws InterruptedException {
        EnsembleDiscovery discovery = discovery(network, server, servers);
        Result result = transfer(network, server, discovery, target);
        if (result.outcome() == Outcome.UNKNOWN) {
            return result;
        }
        String doubt = doubtAboutLeader(discovery);
        return doubt == null
                ? result
                : new Result(
                        Outcome.UNKNOWN, result.message() + ", but " + doubt + ": see 'matriarch ensemble status'");
    }

    /** A server with a wrong configuration can lead by itself. It then accepts and refuses targets that the others would not. */
    private static @Nullable String doubtAboutLeader(EnsembleDiscovery discovery) {
        EnsembleReport report = discovery.report();
        String stray = report.describeStrayStandalone();
        String doubt = stray != null ? stray : report.whyLeaderIsContested();
        ServerReport leader = report.leader();
        Configuration members = report.configuration();
        if (doubt != null || leader == null || members == null || report.voterCount() != 1) {
            return doubt;
        }
        List<ServerReport> silent = report.servers().stream()
                .filter(server -> server.failure() != null)
                .toList();
        List<String> addresses = Stream.concat(
                        silent.stream().map(ServerReport::address), discovery.silentAliases().stream())
                .map(Address::toString)
                .distinct()
                .toList();
        long responding = report.servers().stream()
                .filter(server -> server.failure() == null && report.isMember(server))
                .count();
        boolean isExplained = silent.stream().allMatch(report::isMember)
                && responding + addresses.size() <= members.members().size();
        return addresses.isEmpty() || isExplained
                ? null
                : leader.name()
                        + " is the only voter in its own server.N lines, which do not cover all silent addresses ("
                        + String.join(", ", addresses) + "). Correct those lines, or list only the servers in them";
    }

    private static Result transfer(Network network, Address server, EnsembleDiscovery discovery, long target)
            throws InterruptedException {
        long beganNanos = System.nanoTime();
        String answer;
        try {
            answer = request(network, server, target);
        } catch (IOException e) {
            answer = String.valueOf(e.getMessage());
        }
        if (answer.startsWith(REFUSED) && !answer.startsWith(REPLY_LOST)) {
            String reason = answer.substring(REFUSED.length());
            return new Result(Outcome.of(reason.equals("server " + target + " is already the leader")), reason);
        }
        // The leader responds before its successor takes over, which can still fail.
        Long leader = awaitLeader(network, server, discovery, target);
        boolean isAccepted = answer.startsWith(DONE);
        if (leader != null && leader == target) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            return new Result(
                    Outcome.DONE,
                    (isAccepted ? answer.substring(DONE.length()) : "server " + target + " leads") + "; " + server
                            + " is serving after " + millis + " ms");
        }
        String request = isAccepted
                ? "the leader accepted the request"
                : "the request to " + server + " may or may not have had an effect ("
                        + answer.replaceFirst("^" + REFUSED, "") + ")";
        return new Result(
                isAccepted && leader != null ? Outcome.NOT_DONE : Outcome.UNKNOWN,
                request + ", but " + (leader == null ? "no leader was confirmed" : "server " + leader + " leads")
                        + ": see 'matriarch ensemble status'");
    }

    /** Waits until {@code asked} is serving and {@code target} leads. Returns the leader that was seen last, or null. */
    private static @Nullable Long awaitLeader(Network network, Address asked, EnsembleDiscovery discovery, long target)
            throws InterruptedException {
        ServerQuery query = new ServerQuery(network);
        TimeLimit limit = TimeLimit.after(Math.max(MIN_WAIT_MILLIS, network.timeoutMillis()));
        Long leader;
        do {
            ServerReport server = query.report(asked, null);
            if (server.standing() == null && server.isServing()) {
                // Without peer, only the leader itself shows who leads.
                ServerReport leading = discovery.report().leader();
                leader = leading == null ? null : leading.sid();
            } else {
                leader = server.isLeading() ? server.sid() : server.leader();
            }
        } while (!Long.valueOf(target).equals(leader) && limit.pause(POLL_MILLIS));
        return leader;
    }

    /** Asks {@code server} to make {@code target} the leader. Authenticates only if the server requires it. */
    public static String request(Network network, Address server, long target) throws IOException {
        String response =
                FourLetterWord.send(network, server, "lead " + target + "\n").strip();
        try {
            return response.startsWith(NOT_LOCAL) ? requestAsAdministrator(network, server, target) : response;
        } catch (CannotVerifyException e) {
            return response + ". Cannot authenticate as an administrator: " + e.getMessage();
        }
    }

    /** Sends the request with the identities of a new session, which authenticates like any client. */
    public static String requestAsAdministrator(Network network, Address server, long target)
            throws IOException, CannotVerifyException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        try (ReadingSession session = ReadingSession.open(server, network)) {
            String token = Long.toHexString(session.id()) + ":" + HexFormat.of().formatHex(secret);
            session.authenticate(Credentials.of(SessionToken.SCHEME, token));
            return FourLetterWord.send(network, server, "lead " + target + " " + token + "\n")
                    .strip();
        }
    }
}
