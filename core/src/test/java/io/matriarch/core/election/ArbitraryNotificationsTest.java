package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.Oracle;
import io.matriarch.core.quorum.OracleVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that no sequence of notifications, however implausible, makes a runtime check stop server 2 (ELECTION-8.11). */
class ArbitraryNotificationsTest {
    private static final int RUNS = Integer.getInteger("matriarch.election.runs", 500);
    private static final ServerId SELF = new ServerId(2);
    private static final List<Long> EXTREMES = List.of(Long.MIN_VALUE, -1L, 0L, Long.MAX_VALUE);
    private static final List<String> CONFIGURATIONS = List.of(
            voters(1, 2),
            voters(1, 2, 3),
            voters(1, 2, 3, 4, 5),
            voters(1, 3, 4),
            voters(1, 3, 4) + "server.2=h2:1:2:observer\n",
            voters(1, 2, 3, 4) + "group.1=1:2:3:4\nweight.2=0\n",
            voters(1, 2, 3, 4) + "group.1=1:2:3:4\nweight.4=0\n");

    private final Random random = new Random(1);
    private final Oracle oracle = new Oracle();
    private final Set<DecisionRule> reached = EnumSet.noneOf(DecisionRule.class);

    @Test
    void noNotificationViolatesAnInvariant() {
        for (int run = 0; run < RUNS; run++) {
            assertThatCode(this::run).as("run %d", run).doesNotThrowAnyException();
        }
        assertThat(reached)
                .contains(
                        DecisionRule.ALL_HEARD,
                        DecisionRule.REST_DOWN,
                        DecisionRule.WAIT_OVER,
                        DecisionRule.LEADER_WORD);
    }

    private void run() {
        Configuration committed = Configuration.parse(anyOf(CONFIGURATIONS) + "version=1");
        Configuration lastSeen =
                random.nextInt(4) == 0 ? Configuration.parse(anyOf(CONFIGURATIONS) + "version=2") : committed;
        Membership membership =
                new Membership(SELF, committed, lastSeen, voters -> new OracleVerifier(voters, SELF, oracle));
        Vote history = Vote.ofNonVoter(new Zxid(2), 1);
        Vote own = membership.isVoter()
                ? anyOf(List.of(vote(2, 2, 1), vote(2, 2, 1), vote(2, -1, -1), Vote.OF_EMPTY_VOTER, history))
                : anyOf(List.of(Vote.OF_OBSERVER, history));
        ElectionFixture server = new ElectionFixture(membership).withMatriarchPeers(1, 3, 5);
        server.looking(own);
        Vote popular = anyVote();
        for (int i = 0; i < 100; i++) {
            popular = random.nextInt(4) == 0 ? anyVote() : popular;
            step(server.forget(), popular);
            Decision decision = server.attempt.decision();
            if (decision != null && random.nextInt(8) == 0) {
                reached.add(decision.rule());
                boolean leads = decision.leader().equals(SELF);
                server.attempt.reportDecision(leads ? PeerState.LEADING : PeerState.FOLLOWING, decision);
                server.election.finish(decision);
                server.looking(own);
            }
        }
    }

    private void step(ElectionFixture server, Vote vote) {
        ServerId peer = new ServerId(anyOf(List.of(1L, 1L, 3L, 3L, 4L, 5L)));
        long round = orExtreme(server.election.round() + anyOf(List.of(-1, 0, 0, 0, 1)));
        switch (random.nextInt(30)) {
            case 0 -> server.refuses(peer.value());
            case 1 -> server.attempt.linkUp(peer);
            case 2 -> server.attempt.ignored(server.now(), peer);
            case 3 -> server.attempt.learnersConnected(server.now(), Set.of(peer));
            case 4 -> server.attempt.connectedToLeader(server.now());
            case 5 -> server.couldNotJoin(anyOf(List.of(peer, SELF)));
            case 6, 7 -> server.election.quorumPortChecked(server.now(), random.nextBoolean() ? null : "in use");
            case 8 -> {
                oracle.recordResponse(random.nextBoolean());
                server.attempt.reconsider(server.now());
            }
            case 9, 10, 11 -> server.afterMillis(anyOf(List.of(1, 30, 400, 1_500)));
            case 12, 13, 14, 15, 16, 17, 18, 19 -> server.looks(peer.value(), vote, round);
            default -> {
                PeerState state = anyOf(List.of(PeerState.values()));
                server.receives(peer.value(), ElectionFixture.notification(state, vote, round, random.nextInt(3)));
            }
        }
    }

    private Vote anyVote() {
        return vote(orExtreme(1L + random.nextInt(5)), orExtreme(1L + random.nextInt(3)), orExtreme(1));
    }

    private long orExtreme(long usual) {
        return random.nextInt(12) == 0 ? anyOf(EXTREMES) : usual;
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String voters(int... ids) {
        StringBuilder text = new StringBuilder();
        for (int id : ids) {
            text.append("server." + id + "=h" + id + ":1:2:participant\n");
        }
        return text.toString();
    }
}
