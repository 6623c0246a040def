package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One election, merged from the journals of all servers, with aligned clocks.
 *
 * @param epoch the epoch that the election started, or null if no leader was established
 * @param leader the elected leader, or null
 * @param participants the terms of the servers that were looking before the leader was established, by server id; never empty
 * @param later the terms of the servers that joined afterward
 * @param before the terms of the previous epoch, which show how that epoch ended
 * @param offsets the clock offset of each server
 * @param roster the known members
 * @param establishedMicros when the leader was established according to the leader or else its first learner; null if it never was
 */
public record Election(
        @Nullable Long epoch,
        @Nullable Long leader,
        List<ServerEpisode> participants,
        List<ServerEpisode> later,
        List<ServerEpisode> before,
        Map<Long, Clocks.Offset> offsets,
        JournalEntry.Roster roster,
        @Nullable Long establishedMicros) {
    /** The servers that lose a leader together report last contacts within this time. */
    private static final long SAME_LOSS_MICROS = 1_000_000;

    /** Returns a copy with the servers' current terms in {@code more} added to {@code later}. */
    Election withLater(List<ServerEpisode> more) {
        List<ServerEpisode> all = new ArrayList<>(later);
        more.stream().filter(ServerEpisode::isLast).forEach(all::add);
        return new Election(epoch, leader, participants, all, before, offsets, roster, establishedMicros);
    }

    /**
     * Returns when the first server started looking. Newly started servers are ignored if any participant was serving before, because a
     * server that has been starting for a long time does not indicate an outage.
     */
    long firstLookMicros() {
        boolean hasServed = participants.stream().anyMatch(term -> !term.isStart());
        return witnesses()
                .filter(term -> !(hasServed && term.isStart()))
                .mapToLong(ServerEpisode::fromMicros)
                .min()
                .orElseThrow();
    }

    /** Returns the participants, except those that lost their leader while another participant still heard from one. */
    Stream<ServerEpisode> witnesses() {
        long heard = participants.stream()
                .mapToLong(term -> term.moments().get(0).event() instanceof TraceEvent.LeaderLost lost
                        ? term.fromMicros() - lost.millisSinceHeard() * 1000
                        : Long.MIN_VALUE)
                .max()
                .orElseThrow();
        return participants.stream().filter(term -> term.isStart() || term.fromMicros() + SAME_LOSS_MICROS >= heard);
    }

    /** Returns when the leader was established, or the time of the last event if the election is unfinished. */
    long endMicros() {
        Long established = establishedMicros;
        return established != null
                ? established
                : participants.stream()
                        .mapToLong(ServerEpisode::servingMicros)
                        .max()
                        .orElseThrow();
    }

    /** Returns the participants' events until they started serving, in time order. Ties keep their journal order. */
    List<TimedEvent> moments() {
        return participants.stream()
                .flatMap(term -> term.search().stream())
                .sorted(Comparator.comparingLong(TimedEvent::micros))
                .toList();
    }

    /** Returns the election events of this kind from the leader's journal, or from all journals if the leader has none. */
    <E extends Record> Stream<TimedEvent> ofDeciders(Class<E> kind) {
        List<ServerEpisode> leaders = participants.stream()
                .filter(term -> Long.valueOf(term.sid()).equals(leader))
                .toList();
        return (leaders.isEmpty() ? participants : leaders)
                .stream()
                        .flatMap(term -> term.search().stream())
                        .filter(moment -> kind.isInstance(moment.event()))
                        .sorted(Comparator.comparingLong(TimedEvent::micros));
    }

    /**
     * Returns the decision that ended the election, or null. This is the leader's last decision or, if the leader has no journal, the first
     * decision for that leader.
     */
    @Nullable
    TimedEvent decision() {
        Stream<TimedEvent> decisions = ofDeciders(TraceEvent.LeaderDecided.class)
                .filter(moment ->
                        moment.event() instanceof TraceEvent.LeaderDecided decided && isForLeader(decided.vote()));
        return isLeaderHeard()
                ? decisions.reduce((earlier, late) -> late).orElse(null)
                : decisions.findFirst().orElse(null);
    }

    /** Returns the event in which the server that made the {@link #decision} saw a quorum, or null. */
    @Nullable
    TimedEvent quorum() {
        TimedEvent decision = decision();
        return ofDeciders(TraceEvent.QuorumAgreed.class)
                .filter(moment -> moment.event() instanceof TraceEvent.QuorumAgreed agreed
                        && isForLeader(agreed.vote())
                        && (decision == null
                                || (moment.sid() == decision.sid() && moment.micros() <= decision.micros())))
                .reduce((earlier, late) -> late)
                .orElse(null);
    }

    /** Returns the winning vote, or null. */
    TraceEvent.@Nullable Vote winner() {
        TimedEvent decision = decision();
        return decision == null ? null : ((TraceEvent.LeaderDecided) decision.event()).vote();
    }

    private boolean isForLeader(TraceEvent.Vote vote) {
        return leader == null || vote.leader().value() == leader;
    }

    private boolean isLeaderHeard() {
        Long who = leader;
        return who != null && participant(who) != null;
    }

    /** Returns this server's term, or null if it did not participate or has no journal. */
    @Nullable
    ServerEpisode participant(long sid) {
        return participants.stream()
                .filter(term -> term.sid() == sid)
                .findFirst()
                .orElse(null);
    }

    /** Returns the ids of all members and participants. */
    Set<Long> servers() {
        Set<Long> servers = new TreeSet<>();
        roster.voters().forEach(sid -> servers.add(sid.value()));
        roster.observers().forEach(sid -> servers.add(sid.value()));
        participants.forEach(term -> servers.add(term.sid()));
        return servers;
    }

    boolean isVoter(long sid) {
        return roster.voters().stream().anyMatch(voter -> voter.value() == sid);
    }

    /** Returns whether this was a leadership transfer, in which no server voted. */
    boolean isSuccession() {
        return establishedMicros != null
                && participants.stream()
                        .allMatch(term -> term.search().stream()
                                .noneMatch(moment -> moment.event() instanceof TraceEvent.ElectionStarted));
    }

    /** Returns whether the participants only joined an existing leader. */
    boolean isJoinOnly() {
        return establishedMicros != null
                && participants.stream().allMatch(term -> isJoin(term.last(Election::decided)));
    }

    private static TraceEvent.@Nullable LeaderDecided decided(Record event) {
        return event instanceof TraceEvent.LeaderDecided decided ? decided : null;
    }

    private static boolean isJoin(TraceEvent.@Nullable LeaderDecided decided) {
        return decided != null && decided.rule() == TraceEvent.DecisionRule.LEADER_WORD;
    }
}
