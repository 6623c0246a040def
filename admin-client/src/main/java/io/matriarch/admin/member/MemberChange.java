package io.matriarch.admin.member;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.restart.SafeToStop;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Carries out a {@link MemberPlan}. Each step requires that the servers that are up to date form a quorum of its result. */
public final class MemberChange {
    /** Servers reconnect after a change of role or leader. A missing quorum is a reason to refuse only if it lasts longer. */
    private static final long SETTLE_MILLIS = 5_000;

    /** The errors after which a reconfiguration certainly has no effect. */
    private static final Set<Code> REFUSALS = Set.of(
            Code.BADVERSION,
            Code.BADARGUMENTS,
            Code.NOAUTH,
            Code.NEWCONFIGNOQUORUM,
            Code.RECONFIGINPROGRESS,
            Code.RECONFIGDISABLED);

    private final StepRunner runner;
    private final Network network;
    private final Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
    private EnsembleReport latest = new EnsembleReport(List.of(), null);

    /** Starts the joining server, or asks the user to. */
    public interface Starter {
        void start() throws OperationException, IOException, InterruptedException;
    }

    public MemberChange(StepRunner runner, Network network, List<Address> servers) {
        this.runner = runner;
        this.network = network;
        servers.forEach(server -> addresses.put(server, null));
    }

    /** Adds the client address of the joining server, which its server line may lack. */
    public void alsoQuery(Address server) {
        addresses.put(server, null);
    }

    /** Returns the membership, or refuses unless the ensemble has one leader. */
    public Configuration current() throws OperationException, InterruptedException {
        TimeLimit settling = TimeLimit.after(SETTLE_MILLIS);
        runner.await("a leader", () -> {
            String obstacle = query();
            if (obstacle != null && settling.isOver()) {
                throw new OperationException(
                        latest.describeRivalLeader() != null
                                ? "the members cannot change: " + obstacle + "."
                                : "the ensemble has no leader, so its members cannot change: " + obstacle
                                        + ". Start the servers, or see 'matriarch recover --help' if a majority is lost.");
            }
            return obstacle;
        });
        return membership();
    }

    /** Returns the final membership. Calls {@code starter} once the joining server is a member. */
    public Configuration run(MemberPlan plan, Starter starter)
            throws OperationException, IOException, InterruptedException {
        Member joining = plan.joining();
        Configuration next = plan.next(current());
        if (joining != null) {
            if (membership().member(joining.sid()) == null) {
                commit(Objects.requireNonNull(next));
                runner.report("Added server " + joining.sid() + " as an observer.");
            }
            starter.start();
        }
        while (true) {
            if (joining != null) {
                runner.await("server " + joining.sid() + " to catch up", () -> whyBehind(joining.sid()));
            }
            next = plan.next(membership());
            if (next == null) {
                return membership();
            }
            if (joining != null && membership().isObserver(joining.sid()) && joining.isParticipant()) {
                runner.report("Server " + joining.sid() + " has caught up. Promoting it.");
            }
            commit(next);
        }
    }

    /** Returns when the membership has changed, by this request or by another. */
    private void commit(Configuration next) throws OperationException, InterruptedException {
        long version = membership().version();
        String lines =
                next.text().lines().filter(line -> !line.startsWith("version=")).collect(Collectors.joining(","));
        TimeLimit settling = TimeLimit.after(SETTLE_MILLIS);
        AtomicBoolean isInDoubt = new AtomicBoolean();
        StepRunner.Attempt attempt = () -> {
            String obstacle = query();
            if (obstacle != null || membership().version() > version) {
                return obstacle;
            }
            if (!keepsQuorum(latest, next)) {
                if (settling.isOver()) {
                    throw new OperationException("refusing a change that would lose the quorum: too few of the voters "
                            + next.participants() + " are up to date (" + whyNotServing(latest)
                            + "). Repair, replace or remove the failed servers first.");
                }
                return "too few of the new voters are up to date";
            }
            return runner.inSession(Objects.requireNonNull(latest.leader()).address(), network.access(), client -> {
                boolean wasInDoubt = isInDoubt.getAndSet(true);
                try {
                    client.reconfigure(null, null, lines, version, new Stat());
                } catch (KeeperException e) {
                    isInDoubt.set(wasInDoubt || !REFUSALS.contains(e.code()));
                    throw e;
                }
                return "the servers have not reported the new members yet";
            });
        };
        try {
            runner.await("the reconfiguration", attempt);
        } catch (OperationException e) {
            throw isInDoubt.get()
                    ? new OperationException(Outcome.UNKNOWN, "the members may have changed: " + e.getMessage(), e)
                    : e;
        }
        runner.recordChange(Outcome.DONE);
    }

    private static boolean keepsQuorum(EnsembleReport report, Configuration next) {
        return new EnsembleReport(report.servers(), next)
                .isQuorum(report.servingVoters().stream()
                        .filter(server -> isCaughtUp(report, server))
                        .toList());
    }

    private static boolean isCaughtUp(EnsembleReport report, ServerReport server) {
        ServerReport leader = Objects.requireNonNull(report.leader());
        return server.isServing()
                && server.sid() != null
                && SafeToStop.lag(leader, server) <= SafeToStop.MAX_LAG
                && !leader.lagging().contains(server.sid());
    }

    private @Nullable String whyBehind(ServerId sid) {
        String obstacle = query();
        ServerReport server = latest.server(sid.value());
        if (obstacle != null) {
            return obstacle;
        } else if (server == null) {
            return "it is not running, or its client address is missing from --servers";
        } else if (!server.isServing()) {
            return describe(server);
        }
        boolean hasRole = (server.role() == PeerState.OBSERVING) == membership().isObserver(sid);
        return hasRole && isCaughtUp(latest, server) ? null : "it is at zxid " + server.zxid();
    }

    /** Returns null if the ensemble has one leader. */
    private @Nullable String query() {
        latest = EnsembleReport.of(network, addresses);
        // The given server may be the one that leaves.
        latest.servers().stream()
                .filter(ServerReport::isServing)
                .forEach(server -> addresses.putIfAbsent(server.address(), null));
        return latest.soleLeader() != null && latest.configuration() != null ? null : whyNotServing(latest);
    }

    private Configuration membership() {
        return Objects.requireNonNull(latest.configuration());
    }

    /** Lists the servers that do not serve as members, each with the reason, or names two leaders. */
    public static String whyNotServing(EnsembleReport report) {
        String rival = report.describeRivalLeader();
        if (rival != null) {
            return rival;
        }
        List<String> reasons = new ArrayList<>(report.describeUnqueried());
        report.servers().stream()
                .filter(server -> !server.isServing() || server.isStandalone())
                .forEach(server -> reasons.add(describe(server)));
        return reasons.isEmpty() ? "the servers lag or are changing roles" : String.join("; ", reasons);
    }

    private static String describe(ServerReport server) {
        if (server.failure() != null) {
            return server.address() + ": " + server.failure();
        } else if (server.isStandalone()) {
            return server.address() + " is a standalone server";
        }
        return server.address()
                + (server.role() == PeerState.LOOKING ? " is looking for a leader" : " is synchronizing")
                + (server.warnings().isEmpty() ? "" : " (" + server.warnings().get(0) + ")");
    }
}
