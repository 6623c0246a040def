package io.matriarch.admin.status;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.server.json.Json;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The state of an ensemble at one instant, for the console: the data of {@code ensemble status} and a health summary. */
public final class EnsembleOverview {
    private final EnsembleReport ensemble;

    EnsembleOverview(EnsembleReport ensemble) {
        this.ensemble = ensemble;
    }

    /** Queries the ensemble. Blocks until the slowest query completes. */
    public static EnsembleOverview of(EnsembleDiscovery discovery) {
        return new EnsembleOverview(discovery.report());
    }

    public List<ServerReport> servers() {
        return ensemble.servers();
    }

    /** Returns the addresses of the servers that responded. */
    public List<Address> answering() {
        return ensemble.servers().stream()
                .filter(server -> server.failure() == null)
                .map(ServerReport::address)
                .toList();
    }

    /** Returns a sentence for each reason why {@link #answering} is not the whole ensemble. */
    public List<String> omissions() {
        List<String> omissions = new ArrayList<>();
        if (HealthSummary.hasUnknownMembers(ensemble)) {
            omissions.add(HealthSummary.unqueried(ensemble) + " Only the known servers are included."
                    + " List all servers in --servers of 'matriarch console', or add their client addresses to the"
                    + " server lines.");
        }
        List<String> down = ensemble.servers().stream()
                .filter(server -> server.failure() != null)
                .map(server -> server.address().toString())
                .toList();
        if (!down.isEmpty()) {
            omissions.add(String.join(", ", down)
                    + (down.size() == 1 ? " does not respond and is" : " do not respond and are") + " not included.");
        }
        return omissions;
    }

    /** Returns the addresses of the servers that keep an election journal. */
    public List<Address> withJournal() {
        return ensemble.servers().stream()
                .filter(server -> server.standing() != null)
                .map(ServerReport::address)
                .toList();
    }

    /** Returns whether a leader is known to exist or the servers are standalone. */
    public boolean isLed() {
        return ensemble.leader() != null || ensemble.isStandalone() || ensemble.isLedByAnother();
    }

    /** Returns a fingerprint of the election state. It changes whenever the journals may have new entries. */
    public String electionFingerprint() {
        StringBuilder text = new StringBuilder();
        for (ServerReport server : ensemble.servers()) {
            text.append(server.sid())
                    .append(server.role())
                    .append(server.isServing())
                    .append(server.epoch())
                    .append(server.failure() == null)
                    .append(server.standing() == null ? 0 : server.standing().round())
                    .append(server.standing() == null ? 0 : server.standing().startedMicros())
                    .append(' ');
        }
        return text.toString();
    }

    /** Returns the highest zxid of any server. Its lower 32 bits count the writes in the epoch. */
    public long lastZxid() {
        return ensemble.servers().stream()
                .mapToLong(server -> server.zxid().value())
                .max()
                .orElse(0);
    }

    /** Returns the number of sessions in the ensemble or, if no server reports sessions (as with ZooKeeper), the number of connections. */
    public int sessions() {
        int known = ensemble.servers().stream()
                .mapToInt(server ->
                        server.standing() == null ? 0 : server.standing().sessions())
                .max()
                .orElse(0);
        return known > 0
                ? known
                : ensemble.servers().stream().mapToInt(ServerReport::clients).sum();
    }

    /** Returns the leader's median fsync latency in microseconds, or -1 if it is not reported. */
    public long forceMicros() {
        ServerReport leader = ensemble.leader();
        ServerReport.FsyncLatency fsync = leader == null ? null : leader.fsync();
        return fsync == null ? -1 : fsync.medianMicros();
    }

    /**
     * Returns the full status as a JSON object.
     *
     * @param took the durations of past elections in microseconds, oldest first
     */
    public ObjectNode json(List<Long> took) {
        FailoverForecast forecast = FailoverForecast.afterPast(ensemble, took);
        List<String> concerns = EnsembleWarnings.of(ensemble, forecast).stream()
                .map(warning -> warning.replace(", or use --config", "")) // the console has no such option
                .toList();
        FaultTolerance tolerance = tolerance();
        ObjectNode root = verdict(HealthSummary.of(ensemble, tolerance, concerns));
        tolerance(root.putObject("seats"), tolerance);
        root.setAll(StatusJson.redacted().node(ensemble, forecast, concerns));
        return root;
    }

    private static ObjectNode verdict(HealthSummary verdict) {
        return Json.MAPPER
                .createObjectNode()
                .put("say", verdict.say())
                .put("means", verdict.means())
                .put("level", verdict.level());
    }

    private static void tolerance(ObjectNode node, FaultTolerance tolerance) {
        node.put("voters", tolerance.voters()).put("needed", tolerance.needed()).put("mayFail", tolerance.mayFail());
    }

    private FaultTolerance tolerance() {
        if (ensemble.isStandalone()) {
            return FaultTolerance.ofMajority(1, 1);
        }
        Configuration members = ensemble.configuration();
        List<ServerReport> serving = ensemble.servingVoters();
        if (members == null || serving.stream().anyMatch(server -> server.sid() == null)) {
            return FaultTolerance.ofMajority(ensemble.voterCount(), serving.size());
        }
        Set<ServerId> there = new HashSet<>();
        serving.forEach(server -> there.add(new ServerId(server.sid() == null ? -1 : server.sid())));
        return FaultTolerance.of(members, there);
    }

    // --- members -----------------------------------------------------------------------------------------------------

    /** Returns the members, the quorum size, and the effect on the quorum of removing or promoting each member. */
    public ObjectNode members() {
        FaultTolerance now = tolerance();
        ObjectNode root = verdict(HealthSummary.ofMembers(ensemble, now));
        tolerance(root.putObject("seats"), now);
        Configuration members = ensemble.configuration();
        QuorumGroups groups = members == null ? null : members.groups();
        root.put("version", members == null ? null : Hex.of(members.version()));
        root.put("rule", groups == null ? "majority" : "groups");
        root.put("hasQuorum", isLed());
        root.put("notAskedCount", ensemble.unqueriedCount());
        root.put("whyNoRestart", whyNoRestart());
        ArrayNode all = root.putArray("members");
        for (ServerReport server : ensemble.servers()) {
            ObjectNode one = all.addObject();
            one.put("sid", server.sid());
            one.put("address", server.address().toString());
            one.put("member", ensemble.isMember(server));
            one.put("voter", ensemble.isVoter(server));
            one.put("leads", server.equals(ensemble.leader()));
            one.put("answers", server.failure() == null);
            SafeToStop stop = SafeToStop.of(ensemble, server);
            one.put("mayStop", stop.isSafe()).put("why", stop.reason());
            Long sid = server.sid();
            Member member = members == null || sid == null ? null : members.member(new ServerId(sid));
            if (members != null && member != null) {
                one.put("line", "server." + sid + "=" + member.text());
                after(one, "ifRemoved", changed(members, member, null));
                if (!member.isParticipant() && server.role() == PeerState.OBSERVING) {
                    after(one, "ifVoting", changed(members, member, voting(member)));
                }
            }
        }
        return root;
    }

    /** Returns why a rolling restart is not safe now, or null if it is. */
    private @Nullable String whyNoRestart() {
        if (ensemble.isStandalone()) {
            return "the server is standalone";
        }
        List<String> obstacles = RestartPlan.obstacles(ensemble);
        if (!obstacles.isEmpty()) {
            return String.join(", ", obstacles);
        }
        return ensemble.servers().stream()
                .map(server -> SafeToStop.of(ensemble, server))
                .filter(stop -> !stop.isSafe())
                .map(SafeToStop::reason)
                .findFirst()
                .orElse(null);
    }

    private static void after(ObjectNode node, String name, @Nullable Configuration next) {
        if (next != null) {
            tolerance(node.putObject(name), FaultTolerance.of(next));
        }
    }

    private static Member voting(Member member) {
        return new Member(member.sid(), true, member.addresses(), member.client(), member.secureClient());
    }

    /**
     * Replaces {@code before} with {@code now}, or removes it if {@code now} is null. Returns null if the result is not a valid membership.
     */
    private static @Nullable Configuration changed(Configuration members, Member before, @Nullable Member now) {
        List<Member> all = new ArrayList<>(members.members().values());
        all.remove(before);
        if (now != null) {
            all.add(now);
        }
        try {
            return Configuration.of(0, all, members.groups());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Whether any member isolates applications. */
    public boolean isIsolated() {
        return new ProtectionSummary(ensemble).isolates();
    }
}
