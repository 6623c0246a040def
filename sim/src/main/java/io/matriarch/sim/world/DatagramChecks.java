package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.check.Quorums;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.PollDatagram;
import io.matriarch.wire.election.VoteDatagram;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks UDP elections against the datagrams that were sent, whether or not they arrived (ELECTION-9.3). A leader must have a quorum of
 * votes in its round. A follower's leader must have reported that it leads since the follower started looking.
 */
final class DatagramChecks {
    private record Cast(int voter, long leader, long round) {}

    private record Word(int speaker, int listener) {}

    private final ElectionAlgorithm algorithm;
    private final Quorums quorums;
    private final Set<Cast> cast = new HashSet<>();
    /** The last time at which one server told another that it leads. */
    private final Map<Word, Long> leaderWords = new HashMap<>();
    /** For each pair of servers: when one last replied to the other's vote request with a vote for each candidate. */
    private final Map<Word, Map<Long, Long>> answers = new HashMap<>();

    private final Map<Integer, Long> lookingSince = new HashMap<>();

    DatagramChecks(ElectionAlgorithm algorithm, Quorums quorums) {
        this.algorithm = algorithm;
        this.quorums = quorums;
    }

    /** Returns whether this class checks the effect instead of the checks for notifications. */
    boolean judge(Effect effect) {
        return algorithm.isOverDatagrams()
                && effect instanceof Effect.Trace trace
                && (trace.event() instanceof TraceEvent.VoteReceived
                        || trace.event() instanceof TraceEvent.LeaderDecided
                        || trace.event() instanceof TraceEvent.QuorumAgreed);
    }

    /** Resets the start of looking, which a new process sets with its first vote. */
    void restarted(int sid) {
        lookingSince.remove(sid);
    }

    void stepped(int sid, long nanos, List<Effect> effects) {
        if (!algorithm.isOverDatagrams()) {
            return;
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendDatagram send && algorithm != ElectionAlgorithm.POLLS) {
                sent(new Word(sid, (int) send.to().value()), nanos, VoteDatagram.decode(send.body()));
            } else if (effect instanceof Effect.AnswerDatagram answer
                    && answer.address().startsWith("s")) {
                answered(new Word(sid, Integer.parseInt(answer.address().substring(1))), nanos, answer.body());
            } else if (effect instanceof Effect.Trace trace) {
                traced(sid, nanos, trace.event());
            }
        }
    }

    private void sent(Word word, long nanos, VoteDatagram datagram) {
        if (datagram.kind() == VoteDatagram.Kind.VOTE) {
            cast.add(new Cast(word.speaker, datagram.leader().value(), datagram.round()));
        } else if (datagram.kind() == VoteDatagram.Kind.ACK && datagram.state() == PeerState.LEADING) {
            leaderWords.put(word, nanos);
        }
    }

    private void answered(Word word, long nanos, Bytes body) {
        if (PollDatagram.decode(body) instanceof PollDatagram.Answer answer) {
            answers.computeIfAbsent(word, key -> new HashMap<>())
                    .put(answer.leader().value(), nanos);
        }
    }

    private void traced(int sid, long nanos, TraceEvent event) {
        if (event instanceof TraceEvent.ElectionStarted) {
            lookingSince.putIfAbsent(sid, nanos);
        } else if (event instanceof TraceEvent.RoleChanged changed && changed.to() != PeerState.LOOKING) {
            lookingSince.remove(sid);
        } else if (event instanceof TraceEvent.LeaderDecided decided) {
            int leader = (int) decided.vote().leader().value();
            boolean isRight = algorithm == ElectionAlgorithm.POLLS
                    ? quorums.isQuorum(voter -> voter == sid || hasNamed(voter, sid, leader))
                            && (leader == sid || hasNamed(leader, sid, leader))
                    : leader == sid
                            ? quorums.isQuorum(voter -> voter == sid
                                    || cast.contains(
                                            new Cast(voter, sid, decided.vote().round())))
                            : isSince(sid, leaderWords.get(new Word(leader, sid)));
            if (!isRight) {
                throw new InvariantViolation(
                        Invariant.DECISION_QUORUM,
                        "server " + sid + " elects server " + leader + " without the required votes: " + decided);
            }
        }
    }

    private boolean hasNamed(int voter, int asker, long leader) {
        return isSince(
                asker, answers.getOrDefault(new Word(voter, asker), Map.of()).get(leader));
    }

    private boolean isSince(int sid, @Nullable Long nanos) {
        return nanos != null && nanos >= lookingSince.getOrDefault(sid, 0L);
    }
}
