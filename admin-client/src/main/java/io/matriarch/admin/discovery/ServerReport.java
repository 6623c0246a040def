package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that one Matriarch or ZooKeeper server reports.
 *
 * @param address the client address that was queried
 * @param sid the server id, or null if it is unknown (ZooKeeper does not report it by default)
 * @param queryFailure why the query failed, or null
 * @param version the version string as in {@code srvr}, or "" if the query failed
 * @param role the role, or null if the query failed or the server is standalone
 * @param isServing whether the server is serving clients
 * @param epoch the epoch that the server would vote with
 * @param zxid the zxid that the server would vote with; for ZooKeeper, the last applied zxid
 * @param clients the number of client connections
 * @param fsync the fsync latency of the transaction log, or null if it is not reported
 * @param standing the full response to {@code peer}, or null for a ZooKeeper server
 * @param aheadMicros how far the server's clock is ahead of the local clock, or 0 if unknown
 * @param errorMicros the maximum error of {@code aheadMicros}
 * @param warnings conditions that the server itself reports, such as low disk space
 * @param keeper the state of ClickHouse Keeper's extensions, or null if it is not reported
 * @param tree the size of the tree, or null if it is not reported
 * @param overload the causes of overload since the server started; they are not warnings
 * @param lagging the IDs of the servers that are at least half a tick behind, if this is a Matriarch leader
 * @param advisories risks of the configuration; unlike warnings, they do not make an ensemble unhealthy
 * @param protection the settings that protect applications from each other, or null if they are not reported
 * @param view the ensemble according to this server
 */
public record ServerReport(
        Address address,
        @Nullable Long sid,
        @Nullable QueryFailure queryFailure,
        String version,
        @Nullable PeerState role,
        boolean isServing,
        long epoch,
        Zxid zxid,
        int clients,
        @Nullable FsyncLatency fsync,
        @Nullable PeerAnswer standing,
        long aheadMicros,
        long errorMicros,
        List<String> warnings,
        @Nullable Keeper keeper,
        @Nullable TreeUsage tree,
        List<OverloadCount> overload,
        List<Long> lagging,
        List<String> advisories,
        @Nullable Protection protection,
        OwnView view) {
    /** Orders servers by their votes. The greatest server wins an election in which all of them vote (ELECTION-3.3). */
    public static final Comparator<ServerReport> BY_VOTE = Comparator.comparingLong(ServerReport::epoch)
            .thenComparing(ServerReport::zxid)
            .thenComparingLong(server -> server.sid() == null ? Long.MIN_VALUE : server.sid());

    /** The fsync latency of the transaction log. For ZooKeeper servers, the average is used as the median. */
    public record FsyncLatency(long medianMicros, long maxMicros) {}

    /** Whether a server has the Keeper setting, the feature flags that it announces, and why flags are missing. */
    public record Keeper(boolean isEnabled, List<String> flags, String reason) {}

    /** Whether a server has {@code matriarch.isolation}, and the fingerprints of its session secrets. The first secret issues passwords. */
    public record Protection(boolean isolates, List<String> secrets) {}

    /** Creates a report without warnings. A {@code refusal} is the reason why the server is known to be down. */
    public ServerReport(
            Address address,
            @Nullable Long sid,
            @Nullable String refusal,
            String version,
            @Nullable PeerState role,
            boolean isServing,
            long epoch,
            Zxid zxid,
            int clients,
            @Nullable FsyncLatency fsync,
            @Nullable PeerAnswer standing,
            long aheadMicros,
            long errorMicros) {
        this(
                address,
                sid,
                refusal == null ? null : new QueryFailure(QueryFailure.Kind.DOWN, refusal),
                version,
                role,
                isServing,
                epoch,
                zxid,
                clients,
                fsync,
                standing,
                aheadMicros,
                errorMicros,
                List.of(),
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                null,
                OwnView.UNKNOWN);
    }

    static ServerReport unreachable(Address address, @Nullable Long sid, QueryFailure failure) {
        return new ServerReport(
                address,
                sid,
                failure,
                "",
                null,
                false,
                -1,
                Zxid.NONE,
                0,
                null,
                null,
                0,
                0,
                List.of(),
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                null,
                OwnView.UNKNOWN);
    }

    /** Returns the reason why the query failed, or null. */
    public @Nullable String failure() {
        return queryFailure == null ? null : queryFailure.reason();
    }

    /** Returns whether the query failed although the server may be serving. No verdict may count it as either present or absent. */
    public boolean isUnreadable() {
        return queryFailure != null && queryFailure.kind() == QueryFailure.Kind.UNREADABLE;
    }

    ServerReport withSid(long known) {
        return identified(address, known);
    }

    ServerReport identified(Address at, @Nullable Long known) {
        return copy(at, known, view);
    }

    /** Returns this report with another view. */
    public ServerReport withView(OwnView known) {
        return copy(address, sid, known);
    }

    private ServerReport copy(Address at, @Nullable Long known, OwnView own) {
        return new ServerReport(
                at,
                known,
                queryFailure,
                version,
                role,
                isServing,
                epoch,
                zxid,
                clients,
                fsync,
                standing,
                aheadMicros,
                errorMicros,
                warnings,
                keeper,
                tree,
                overload,
                lagging,
                advisories,
                protection,
                own);
    }

    /**
     * Returns whether the two servers serve different ensembles. Server lines are weaker evidence than ensemble IDs, because they can
     * name proxies, so they decide only for servers that do not support {@code peer}.
     */
    boolean isForeignTo(ServerReport other) {
        return isServing
                && other.isServing
                && (view.hasOtherEnsembleId(other.view)
                        || ((standing == null || other.standing == null) && view.sharesNoMember(other.view)));
    }

    /** Returns whether both reports come from one member at two addresses. The id of a standalone server means nothing. */
    boolean isSameServer(ServerReport other) {
        PeerAnswer own = standing;
        PeerAnswer theirs = other.standing;
        return queryFailure == null
                && other.queryFailure == null
                && !isStandalone()
                && !other.isStandalone()
                && sid != null
                && sid.equals(other.sid)
                && !isForeignTo(other)
                && (own == null || theirs == null || own.startedMicros() == theirs.startedMicros());
    }

    public boolean isLeading() {
        return role == PeerState.LEADING && isServing;
    }

    /** Returns whether the server runs standalone. */
    public boolean isStandalone() {
        return role == null && queryFailure == null;
    }

    /** Returns whether the server is serving as a follower or observer. */
    boolean isLed() {
        return isServing && (role == PeerState.FOLLOWING || role == PeerState.OBSERVING);
    }

    /** Returns the id of this server's leader, or null if it has none or does not report it (ZooKeeper does not). */
    public @Nullable Long leader() {
        return isLed() && standing != null && !standing.leader().equals(PeerAnswer.NOBODY)
                ? standing.leader().value()
                : null;
    }

    /** Returns the display name: the server id if known, otherwise the address. */
    public String name() {
        return sid == null ? address.toString() : "server " + sid;
    }
}
