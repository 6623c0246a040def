package io.matriarch.sim.check;

import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state that all checks of one run share: the history, and one {@link ServerChecks} per server. */
public final class RunChecks {
    private final Proposals proposals;
    private final List<ServerLog> logs = new ArrayList<>();
    private final List<EpochFiles> epochs = new ArrayList<>();
    private final Quorums initial;
    private final int servers;
    private final SessionRules sessionRules;
    private final DeliveredHistory history;
    private final ClientChecks clients;
    private final RestoreChecks restores;
    private final VoteChecks.Candidacies candidacies = new VoteChecks.Candidacies();
    private final StaleLeaderChecks staleLeaders;
    private final Map<Long, Integer> leaderOfEpoch = new HashMap<>();
    private final Map<Long, Integer> timeouts = new HashMap<>();
    private final Set<Long> evicted = new HashSet<>();
    private final Map<Long, Integer> homes = new HashMap<>();

    /**
     * Creates the checks for a run.
     * @param epochFiles the epoch files of servers 1, 2, … in order
     * @param quorums the initial voters and quorum rule; the logs of other servers do not count
     * @param sessionRules the session settings of all servers
     * @param heartbeat the timeouts with which a leader detects that it is isolated
     */
    public RunChecks(
            List<EpochFiles> epochFiles,
            Quorums quorums,
            SessionRules sessionRules,
            TxnBounds bounds,
            HeartbeatConfig heartbeat) {
        this.staleLeaders = new StaleLeaderChecks(heartbeat);
        this.proposals = new Proposals(bounds);
        this.initial = quorums;
        this.servers = epochFiles.size();
        this.sessionRules = sessionRules;
        for (int sid = 1; sid <= epochFiles.size(); sid++) {
            logs.add(new ServerLog(sid, proposals));
        }
        epochs.addAll(epochFiles);
        history = new DeliveredHistory(proposals, logs, new Electorate(quorums, servers), sessionRules.hasLocal());
        restores = new RestoreChecks(history, timeouts);
        clients = new ClientChecks(history, homes, sessionRules.mayUpgrade(), bounds.ourBytes());
    }

    public DeliveredHistory history() {
        return history;
    }

    public ClientChecks clients() {
        return clients;
    }

    /** Returns whether {@code sid} has accepted a later epoch than the current epoch of {@code leader}. */
    public boolean hasPromisedAbove(int sid, int leader) {
        return epochs.get(sid - 1).accepted() > epochs.get(leader - 1).current();
    }

    /** Returns the currentEpoch of {@code sid}. */
    public long epochOf(int sid) {
        return epochs.get(sid - 1).current();
    }

    /** Returns whether the disk of {@code sid} has all delivered transactions and a currentEpoch of at least {@code epoch}. */
    public boolean hasAllUpTo(int sid, long epoch) {
        boolean hasDelivered = history.last() == 0 || logs.get(sid - 1).hasForced(history.last());
        return hasDelivered && epochs.get(sid - 1).current() >= epoch;
    }

    /** Creates the checks of one server. They persist across restarts. */
    public ServerChecks server(int sid) {
        ServerLog log = logs.get(sid - 1);
        EpochFiles files = epochs.get(sid - 1);
        Electorate quorums = new Electorate(initial, servers);
        return new ServerChecks(
                sid,
                quorums,
                log,
                files,
                new WireChecks(sid, log, files, epochs, quorums, leaderOfEpoch),
                new VoteChecks(sid, quorums, log, files, candidacies),
                new ExpiryChecks(sid, timeouts, evicted),
                new LocalSessionChecks(sid, sessionRules, history, homes),
                new ReadOnlyChecks(sid, sessionRules.hasReadOnly()),
                staleLeaders,
                restores,
                history);
    }
}
