package io.matriarch.admin.status;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.server.client.PeerAnswer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives the warnings for an operator from an ensemble report. Each warning gives the server, the problem and the fix. */
public final class EnsembleWarnings {
    /** The median fsync latency above which a warning is given. */
    private static final long SLOW_FSYNC_MICROS = 50_000;

    private static final long VERY_SLOW_FSYNC_MICROS = 1_000_000;
    private static final long CLOCKS_APART_MICROS = 500_000;
    private static final Pattern RELEASE = Pattern.compile("^(\\d+)\\.(\\d+)\\.(\\d+).*");

    private final EnsembleReport ensemble;
    private final @Nullable FailoverForecast forecast;
    private final Set<String> found = new LinkedHashSet<>();

    /** The warnings in {@link #found} that show no fault, but only that a server was not read. */
    private final Set<String> doubts = new LinkedHashSet<>();

    private EnsembleWarnings(EnsembleReport ensemble, @Nullable FailoverForecast forecast) {
        this.ensemble = ensemble;
        this.forecast = forecast;
    }

    /** Returns all warnings, the most severe first. */
    public static List<String> of(EnsembleReport ensemble, @Nullable FailoverForecast forecast) {
        return List.copyOf(check(ensemble, forecast).found);
    }

    private static EnsembleWarnings check(EnsembleReport ensemble, @Nullable FailoverForecast forecast) {
        EnsembleWarnings concerns = new EnsembleWarnings(ensemble, forecast);
        String separate = ensemble.whyNotOneEnsemble();
        if (separate != null) {
            concerns.found.add(separate + ": correct the list of servers, or each server's myid and server.N lines");
        }
        concerns.leadership();
        concerns.leaseWait();
        concerns.members();
        ServerReport leader = ensemble.leader();
        for (ServerReport server : ensemble.servers()) {
            if (server.failure() == null && ensemble.isMember(server)) {
                concerns.server(server, leader);
            }
        }
        concerns.found.addAll(new ProtectionSummary(ensemble).warnings());
        concerns.clocks();
        concerns.versions();
        concerns.found.addAll(new KeeperSummary(ensemble).warnings());
        return concerns;
    }

    /** Returns the outcome of the health check. A forecast cannot change it, because its warning only follows from another one. */
    public static Outcome outcome(EnsembleReport ensemble) {
        EnsembleWarnings concerns = check(ensemble, null);
        if (ensemble.isUnreachable()) {
            return Outcome.UNKNOWN;
        } else if (!concerns.doubts.containsAll(concerns.found)) {
            return Outcome.NOT_DONE;
        }
        boolean hasMembers = ensemble.configuration() != null || ensemble.isStandalone();
        return hasMembers && concerns.doubts.isEmpty() ? Outcome.DONE : Outcome.UNKNOWN;
    }

    private void doubt(String warning) {
        found.add(warning);
        doubts.add(warning);
    }

    /** Returns each advisory once, with the servers that report it. */
    public static List<String> advisories(EnsembleReport ensemble) {
        Map<String, List<String>> servers = new TreeMap<>();
        for (ServerReport server : ensemble.servers()) {
            server.advisories()
                    .forEach(text -> servers.computeIfAbsent(text, none -> new ArrayList<>())
                            .add(server.name()));
        }
        List<String> retired = new ProtectionSummary(ensemble).retired();
        if (!retired.isEmpty()) {
            servers.put(ProtectionSummary.RETIRED, retired);
        }
        Configuration members = ensemble.configuration();
        QuorumGroups groups = members == null ? null : members.groups();
        if (members != null && groups != null && groups.groups().size() == 1) {
            members.participants().stream()
                    .filter(sid -> groups.weight(sid) == 0)
                    .forEach(sid -> servers.computeIfAbsent(
                                    "its vote has the weight 0; if 'member add' or 'member replace' was interrupted, repeat it",
                                    none -> new ArrayList<>())
                            .add("server " + sid));
        }
        return servers.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    private void leadership() {
        boolean hasLeader = ensemble.leader() != null;
        String rival = ensemble.describeRivalLeader();
        if (!hasLeader && !ensemble.isUnreachable() && !ensemble.isStandalone()) {
            withoutLeader();
        } else if (rival != null && ensemble.whyNotOneEnsemble() == null) {
            found.add(rival);
        }
        FailoverForecast next = forecast;
        if (hasLeader && next != null && next.successor() == null && isVoterMissing()) {
            found.add("the ensemble would lose its quorum if the leader failed: restore the missing voters first");
        }
    }

    /** A complete ensemble of one or two needs its leader by design, and a voter that was not read may be serving. */
    private boolean isVoterMissing() {
        return ensemble.servers().stream()
                .anyMatch(server -> ensemble.isVoter(server)
                        && !server.isUnreadable()
                        && !ensemble.servingVoters().contains(server));
    }

    private void withoutLeader() {
        if (ensemble.isLedByAnother()) {
            boolean isKnown = ensemble.followerReportingLeader() != null;
            if (!isKnown && ensemble.unasked().isEmpty() && ensemble.lacksAddresses()) {
                doubt("the leader was not reached: list all servers with --servers, or use --config");
            }
        } else if (ensemble.couldSilentServersBeQuorum() && !ensemble.lacksAddresses()) {
            found.add("no responding server has a leader, and too few servers respond to elect one: start the others,"
                    + " or check the network");
        } else if (ensemble.couldSilentServersBeQuorum()) {
            found.add("no responding server has a leader, but the other servers may have one: list all servers with"
                    + " --servers, or"
                    + " use --config");
        } else {
            found.add("there is no leader, so writes are not possible: run 'matriarch explain'");
        }
    }

    /** Every serving server reports the wait, but it is a state of the ensemble. */
    private void leaseWait() {
        ensemble.servers().stream()
                .filter(server -> server.isStandalone() || ensemble.isMember(server))
                .flatMap(server -> server.warnings().stream())
                .filter(LeaseWait::isWarning)
                .findFirst()
                .ifPresent(found::add);
    }

    private void members() {
        // If the leader is disputed, its membership may be wrong.
        boolean hasRivals = ensemble.describeRivalLeader() != null;
        for (ServerReport server : ensemble.servers()) {
            if (!hasRivals && !ensemble.isMember(server) && !server.isStandalone()) {
                found.add(server.name() + " is not a member of this ensemble"
                        + (server.failure() == null
                                ? adviceForNonMember(server)
                                : " and did not respond: remove it from the list of servers"));
            } else if (server.isUnreadable()) {
                doubt(server.name() + " did not respond: " + server.failure());
            } else if (server.failure() != null) {
                found.add(server.name() + " did not respond: " + server.failure());
            } else if (server.isStandalone() && !ensemble.isStandalone()) {
                found.add(server.name() + " is standalone and not a member of this ensemble");
            }
            String disagreement = ensemble.disagreement(server);
            if (disagreement != null) {
                found.add(disagreement + ": unless a change of the membership is in progress, give all servers the same"
                        + " server.N lines, check peerType, and restart those that you changed");
            }
        }
        boolean isOne = ensemble.unqueriedCount() == ensemble.unasked().size();
        for (String unasked : ensemble.describeUnqueried()) {
            doubt(unasked + ": add " + (isOne ? "its client address" : "their client addresses")
                    + " to --servers, or use --config");
        }
    }

    private static String adviceForNonMember(ServerReport server) {
        return ": stop it if it was removed, or add it with reconfig"
                + (server.isServing()
                        ? ""
                        : "; if it was being added, keep it running, because an election may need its vote");
    }

    private void server(ServerReport server, @Nullable ServerReport leader) {
        if (!server.isServing()) {
            // Without a leader no server can serve, and that has its own warning.
            if (leader != null || ensemble.isLedByAnother() || server.isStandalone()) {
                found.add(server.name() + " is not serving clients: it has not joined a leader");
            }
        } else if (leader != null && !server.equals(leader) && !server.isStandalone()) {
            long lag = SafeToStop.lag(leader, server);
            if (lag > SafeToStop.MAX_LAG) {
                found.add(server.name() + " lags behind the leader by "
                        + (lag == Long.MAX_VALUE ? "an epoch" : lag + " transactions")
                        + ": if this persists, see its log");
            }
        }
        server.warnings().stream()
                .filter(warning -> !LeaseWait.isWarning(warning))
                .forEach(warning -> found.add(reportersOf(warning) + ": " + warning));
        ServerReport.FsyncLatency fsync = server.fsync();
        if (fsync != null && (fsync.medianMicros() > SLOW_FSYNC_MICROS || fsync.maxMicros() > VERY_SLOW_FSYNC_MICROS)) {
            found.add(server.name() + " has an fsync latency of " + millis(fsync.medianMicros()) + " ms, with a"
                    + " maximum of "
                    + millis(fsync.maxMicros()) + " ms: "
                    // One slow fsync can also be a pause of the whole process.
                    + (fsync.medianMicros() > SLOW_FSYNC_MICROS
                            ? "put dataLogDir on a dedicated disk"
                            : "most are fast, so see its log for the time of the stall"));
        }
        PeerAnswer standing = server.standing();
        if (standing != null && standing.digestMismatches() > 0) {
            found.add(server.name() + " found " + standing.digestMismatches()
                    + " digest mismatches between its tree and the leader's; run 'matriarch ensemble verify' to see"
                    + " whether the data differs");
        }
    }

    private String reportersOf(String warning) {
        return ensemble.servers().stream()
                .filter(server -> ensemble.isMember(server) && server.warnings().contains(warning))
                .map(ServerReport::name)
                .collect(Collectors.joining(", "));
    }

    private void clocks() {
        ServerReport ahead = null;
        ServerReport behind = null;
        for (ServerReport server : ensemble.servers()) {
            if (server.standing() != null) {
                ahead = ahead == null || server.aheadMicros() > ahead.aheadMicros() ? server : ahead;
                behind = behind == null || server.aheadMicros() < behind.aheadMicros() ? server : behind;
            }
        }
        if (ahead == null || behind == null) {
            return;
        }
        long apart = ahead.aheadMicros() - behind.aheadMicros() - ahead.errorMicros() - behind.errorMicros();
        if (apart > CLOCKS_APART_MICROS) {
            found.add("the clock of " + ahead.name() + " is " + millis(apart) + " ms ahead of that of " + behind.name()
                    + ": znode and log timestamps are unreliable; synchronize the clocks with NTP");
        }
    }

    // --- versions ----------------------------------------------------------------------------------------------------

    private void versions() {
        Map<String, List<String>> byVersion = new TreeMap<>();
        for (ServerReport server : ensemble.servers()) {
            if (server.failure() == null && ensemble.isVoter(server)) {
                byVersion
                        .computeIfAbsent(server.version().split(",", 2)[0], none -> new ArrayList<>())
                        .add(server.name());
            }
        }
        byVersion.forEach((version, servers) -> {
            String defect = defectOf(version);
            if (defect != null) {
                found.add(String.join(", ", servers) + " with " + version.split("-")[0] + ": " + defect);
            }
        });
    }

    /** Returns the known defect of a ZooKeeper release (see docs/reference/compatibility.md), or null if no action is needed. */
    static @Nullable String defectOf(String version) {
        Matcher release = RELEASE.matcher(version);
        if (version.contains("matriarch") || !release.matches()) {
            return null;
        }
        int minor = Integer.parseInt(release.group(2));
        int patch = Integer.parseInt(release.group(3));
        if (minor == 9 && patch == 3) {
            return "this release can replicate gaps in its history to other servers (ZOOKEEPER-4925): upgrade";
        }
        boolean isFixed = minor > 9 || (minor == 9 && patch >= 2) || (minor == 8 && patch >= 5);
        return isFixed
                ? null
                : "a power failure on several servers can lose acknowledged writes (ZOOKEEPER-4643, 4646, 4785):"
                        + " upgrade to"
                        + " 3.8.5, 3.9.4 or later";
    }

    private static String millis(long micros) {
        return micros < 100_000
                ? String.format(Locale.ROOT, "%.1f", micros / 1000.0)
                : String.format(Locale.ROOT, "%,d", micros / 1000);
    }
}
