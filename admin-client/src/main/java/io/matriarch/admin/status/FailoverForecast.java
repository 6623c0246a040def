package io.matriarch.admin.status;

import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.journal.PastElections;
import io.matriarch.server.client.PeerAnswer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A prediction of what would happen if the leader failed now.
 *
 * @param successor the server that would be elected, or null if there would be no quorum
 * @param preferred the server to which the successor would transfer leadership ({@code matriarch.leader.priority}, {@code
 *     matriarch.leader.stands}), or null
 * @param pastMicros the durations of the last {@value #MAX_PAST} elections, measured from failure detection, in ascending order
 * @param silenceMillis the maximum time to detect a leader that stops responding but keeps its connections open
 */
public record FailoverForecast(
        @Nullable ServerReport successor, @Nullable ServerReport preferred, List<Long> pastMicros, long silenceMillis) {
    private static final int MAX_PAST = 20;

    /** A server that is configured not to lead wins only with a newer history (ELECTION-3.13). */
    private static final Comparator<ServerReport> BY_CANDIDACY = Comparator.comparingLong(ServerReport::epoch)
            .thenComparing(ServerReport::zxid)
            .thenComparing(
                    server -> server.standing() == null || server.standing().stands())
            .thenComparing(ServerReport.BY_VOTE);

    /** Like {@link #of(EnsembleReport, ServerReport, Collection)}, but returns null when {@link #afterPast} does. */
    static @Nullable FailoverForecast ifKnown(EnsembleReport ensemble, Collection<String> journals) {
        return ensemble.leader() == null ? null : afterPast(ensemble, PastElections.tookMicros(journals));
    }

    /**
     * Returns the forecast, or null if too few servers were read or they disagree on the leader.
     *
     * @param took the durations of past elections in microseconds, oldest first
     */
    static @Nullable FailoverForecast afterPast(EnsembleReport ensemble, List<Long> took) {
        ServerReport leader = ensemble.leader();
        if (leader == null || ensemble.whyLeaderIsContested() != null) {
            return null;
        }
        List<ServerReport> left = ensemble.servingVotersWithout(leader);
        boolean isKnown = ensemble.isQuorum(left) || !ensemble.couldBeQuorumWithout(leader, left);
        return isKnown ? judge(ensemble, leader, took) : null;
    }

    /**
     * Predicts the successor from the votes that the other servers would cast.
     *
     * @param journals the responses of the Matriarch servers to {@code jrnl}
     */
    public static FailoverForecast of(EnsembleReport ensemble, ServerReport leader, Collection<String> journals) {
        return judge(ensemble, leader, PastElections.tookMicros(journals));
    }

    private static FailoverForecast judge(EnsembleReport ensemble, ServerReport leader, List<Long> took) {
        List<ServerReport> left = ensemble.servingVotersWithout(leader);
        ServerReport successor =
                ensemble.isQuorum(left) ? left.stream().max(BY_CANDIDACY).orElse(null) : null;
        List<Long> past = took.subList(Math.max(0, took.size() - MAX_PAST), took.size()).stream()
                .sorted()
                .toList();
        return new FailoverForecast(successor, preferredTo(successor, left), past, silenceMillis(left, leader));
    }

    /** Returns the best server that ranks above the elected one, or null. ZooKeeper servers have no rank and never transfer leadership. */
    private static @Nullable ServerReport preferredTo(@Nullable ServerReport elected, List<ServerReport> left) {
        PeerAnswer own = elected == null ? null : elected.standing();
        if (own == null) {
            return null;
        }
        return left.stream()
                .filter(server -> rankOf(server) > own.rank())
                .max(Comparator.comparingInt(FailoverForecast::rankOf).thenComparing(ServerReport.BY_VOTE))
                .orElse(null);
    }

    private static int rankOf(ServerReport server) {
        PeerAnswer standing = server.standing();
        return standing == null ? Integer.MIN_VALUE : standing.rank();
    }

    /** Returns the longest failure detection timeout among the remaining voters, which is an upper bound for any quorum of them. */
    private static long silenceMillis(List<ServerReport> left, ServerReport leader) {
        long silence = 0;
        for (ServerReport server : left) {
            PeerAnswer own = server.standing();
            boolean isHeard = own != null && leader.standing() != null && own.heartbeatMillis() > 0;
            silence = Math.max(silence, own == null ? 0 : isHeard ? own.heartbeatMillis() : own.silenceMillis());
        }
        return silence;
    }

    /** Formats the forecast as text. */
    public String text(ServerReport leader) {
        ServerReport next = successor;
        if (next == null) {
            return "If " + leader.name() + " failed now, the remaining servers would have no quorum to elect a leader.";
        }
        String how = pastMicros.isEmpty()
                ? "; no failover time has been recorded yet."
                : " after about " + span(pastMicros.get(pastMicros.size() / 2)) + " (median of the last "
                        + pastMicros.size() + ", " + span(pastMicros.get(0)) + " to "
                        + span(pastMicros.get(pastMicros.size() - 1)) + ").";
        String then = preferred == null ? "" : handOver(next, preferred);
        String silent =
                silenceMillis == 0 ? "" : " An unresponsive leader is detected within " + silenceMillis + " ms.";
        return "If " + leader.name() + " failed now, " + next.name() + " would lead" + how + then + silent;
    }

    /** A server that is willing to lead keeps leadership until the preferred server has followed it for 10 ticks. */
    private static String handOver(ServerReport elected, ServerReport preferred) {
        PeerAnswer own = elected.standing();
        boolean isStanding = own == null || own.stands();
        return isStanding
                ? " It would transfer leadership to " + preferred.name()
                        + ", which has a higher priority, 10 ticks after that server joins."
                : " It has matriarch.leader.stands=false and would transfer leadership to " + preferred.name()
                        + " immediately.";
    }

    private static String span(long micros) {
        return micros < 100_000
                ? String.format(Locale.ROOT, "%.1f ms", micros / 1000.0)
                : String.format(Locale.ROOT, "%.2f s", micros / 1_000_000.0);
    }

    /** Like {@link #ifKnown}, with the journals that the servers send. */
    public static @Nullable FailoverForecast query(Network network, EnsembleReport ensemble) {
        return ensemble.leader() == null ? null : ifKnown(ensemble, journals(network, ensemble));
    }

    private static List<String> journals(Network network, EnsembleReport ensemble) {
        List<String> journals = new ArrayList<>();
        for (ServerReport server : ensemble.servers()) {
            if (server.standing() == null) {
                continue;
            }
            try {
                journals.add(FourLetterWord.send(network, server.address(), "jrnl"));
            } catch (IOException e) {
                // The forecast can be made without this server's journal.
            }
        }
        return journals;
    }
}
