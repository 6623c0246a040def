package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.internal.BuildInfo;
import io.matriarch.server.json.Json;
import io.matriarch.server.metrics.OverloadCount;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats an ensemble's status as one JSON object. Zxids are hexadecimal strings.
 *
 * <p>The fields for the tree, the build and overload are described in docs/reference/metrics.md.
 */
public final class StatusJson {
    private final boolean isRedacted;

    public StatusJson() {
        this(false);
    }

    private StatusJson(boolean isRedacted) {
        this.isRedacted = isRedacted;
    }

    /** Omits the log lines about clients. They can name paths that ACLs hide from a user of the console. */
    static StatusJson redacted() {
        return new StatusJson(true);
    }

    public String of(EnsembleReport ensemble, @Nullable FailoverForecast forecast, List<String> concerns) {
        return Json.MAPPER.writeValueAsString(node(ensemble, forecast, concerns)
                .put(Outcome.FIELD, EnsembleWarnings.outcome(ensemble).id()));
    }

    ObjectNode node(EnsembleReport ensemble, @Nullable FailoverForecast forecast, List<String> concerns) {
        ObjectNode root = Json.MAPPER.createObjectNode();
        ServerReport leader = ensemble.leader();
        // A follower may report the id of a leader that was not reached.
        ServerReport follower = leader == null ? ensemble.followerReportingLeader() : null;
        root.put("leader", leader != null ? leader.sid() : follower != null ? follower.leader() : null);
        root.put("epoch", leader != null ? (Long) leader.epoch() : follower != null ? follower.epoch() : null);
        root.put("voters", ensemble.voterCount());
        root.put("servingVoters", ensemble.servingVoters().size());
        ArrayNode servers = root.putArray("servers");
        ensemble.servers().forEach(server -> server(servers.addObject(), ensemble, server, leader));
        TreeSummary tree = TreeSummary.of(ensemble);
        if (tree != null) {
            tree.writeTo(root.putObject("tree"));
        }
        new ProtectionSummary(ensemble).writeTo(root);
        if (forecast != null) {
            forecast(root.putObject("ifLeaderDied"), forecast);
        }
        ArrayNode unasked = root.putArray("notAsked");
        ensemble.unasked().forEach(unasked::add);
        ArrayNode warnings = root.putArray("warnings");
        concerns.forEach(warnings::add);
        EnsembleWarnings.advisories(ensemble).forEach(root.putArray("advisories")::add);
        return root;
    }

    private void server(ObjectNode node, EnsembleReport ensemble, ServerReport server, @Nullable ServerReport leader) {
        node.put("address", server.address().toString());
        node.put("sid", server.sid());
        node.put("member", ensemble.isMember(server));
        node.put("failure", server.failure());
        if (server.failure() != null) {
            return;
        }
        version(node, server.version());
        node.put(
                "role",
                server.role() == null ? "standalone" : server.role().name().toLowerCase(Locale.ROOT));
        node.put("voter", ensemble.isVoter(server));
        node.put("serving", server.isServing());
        node.put("epoch", server.epoch());
        node.put("zxid", server.zxid().toString());
        long lag = server.isStandalone() ? 0 : leader == null ? Long.MAX_VALUE : SafeToStop.lag(leader, server);
        node.put("lag", lag == Long.MAX_VALUE ? null : lag);
        node.put("clients", server.clients());
        ServerReport.FsyncLatency fsync = server.fsync();
        node.put("forceMedianMicros", fsync == null ? null : fsync.medianMicros());
        node.put("forceMaxMicros", fsync == null ? null : fsync.maxMicros());
        ServerReport.Keeper keeper = server.keeper();
        if (keeper != null) {
            keeper.flags().forEach(node.putArray("keeperFlags")::add);
            node.put("keeperReason", keeper.reason());
        }
        ServerReport.Protection protection = server.protection();
        if (protection != null) {
            node.put("isolation", protection.isolates());
            protection.secrets().forEach(node.putArray("sessionSecrets")::add);
        }
        for (OverloadCount count : server.overload()) {
            overload(node.withArrayProperty("overload").addObject(), isRedacted ? count.redacted() : count);
        }
        PeerAnswer standing = server.standing();
        if (standing != null) {
            node.put("phase", standing.phase());
            node.put("acceptedEpoch", standing.acceptedEpoch());
            node.put("round", standing.round());
            node.put("lastCommitted", standing.lastCommitted().toString());
            node.put("sessions", standing.sessions());
            node.put("outstanding", standing.outstanding());
            node.put("startedMicros", standing.startedMicros());
            node.put("clockAheadMicros", server.aheadMicros());
            node.put("clockErrorMicros", server.errorMicros());
        }
    }

    private static void overload(ObjectNode node, OverloadCount count) {
        node.put("cause", count.cause());
        node.put("description", count.description());
        node.put("count", count.count());
        node.put("recent", count.isRecent());
        node.put("routine", count.isRoutine());
        node.put("line", count.line().isEmpty() ? null : count.line());
    }

    private static void version(ObjectNode node, String version) {
        node.put("version", version.split(",", 2)[0]);
        ServerRelease release = ServerRelease.of(version);
        node.put("product", release.product());
        node.put("release", release.product() == null ? null : release.release());
        BuildInfo build = release.build();
        Instant date = build == null ? null : build.commitDate();
        node.put("commit", build == null ? null : build.commit());
        node.put("commitDate", date == null ? null : date.toString());
        node.put("modified", build != null && build.isModified());
    }

    private static void forecast(ObjectNode node, FailoverForecast forecast) {
        ServerReport successor = forecast.successor();
        node.put("leader", successor == null ? null : successor.sid());
        node.put("canLead", successor != null);
        ServerReport preferred = forecast.preferred();
        node.put("thenLeader", preferred == null ? null : preferred.sid());
        List<Long> past = forecast.pastMicros();
        node.put("medianMicros", past.isEmpty() ? null : past.get(past.size() / 2));
        node.put("worstMicros", past.isEmpty() ? null : past.get(past.size() - 1));
        node.put("elections", past.size());
        node.put("silenceMillis", forecast.silenceMillis());
    }
}
