package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Elections among servers whose zoo.cfg files list different servers (ELECTION-2.5). */
class MixedServerListsTest {
    private final Map<Long, ElectionFixture> servers = new TreeMap<>();

    /** The notifications in flight, by ten times the sender plus the receiver. */
    private final Map<Long, Queue<Notification>> links = new TreeMap<>();

    @Test
    void withEqualHistories_allAgreeOnAServerThatBothListsHave() {
        for (int seed = 0; seed < 100; seed++) {
            run(seed, 10);
            assertThat(servers.values())
                    .as("seed %d", seed)
                    .allSatisfy(server ->
                            assertThat(server.attempt.candidate().value()).isEqualTo(3));
            assertThat(List.of(servers.get(2L).decidedFor(), servers.get(4L).decidedFor()))
                    .as("seed %d", seed)
                    .containsOnly(3L);
        }
    }

    @Test
    void aNewServerWithALongerHistory_remainsTheCandidate() {
        run(0, 11);
        assertThat(servers.get(4L).attempt.candidate().value()).isEqualTo(4);
        assertThat(servers.get(4L).gaveUp()).isEmpty();
    }

    /** Server 3 has raised its epoch by itself, and lacks the writes that servers 1 and 2 have committed since (ELECTION-F8). */
    @Test
    void aLeaderThatDoesNotListThisServer_getsNoQuorumFromIt() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(vote(1, 10, 1));
        String alone = "server.3=c:1:2:participant";

        one.receives(3, leaderListing(alone));
        assertThat(one.decidedFor()).isNull();

        one.receives(3, leaderListing(alone + "\nserver.1=a:1:2:observer"));
        assertThat(one.decidedFor()).isNull();

        one.receives(3, leaderListing(alone + "\nserver.1=a:1:2:participant"));
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    private static Notification leaderListing(String members) {
        Vote vote = vote(3, 4, 2);
        return new Notification(
                PeerState.LEADING, vote.leader(), vote.zxid(), 1, vote.peerEpoch(), Notification.VERSION, members);
    }

    /**
     * Runs an election while zoo.cfg grows from three servers to four. Server 1 is down, and server 3 still has the old list.
     *
     * <p>Delivers notifications in an order that only preserves that of each link. It runs for two seconds, because server 3 can count an
     * early vote of server 2, and then holds that agreement for 1.5 s.
     */
    private void run(int seed, long zxidOfFourth) {
        Random random = new Random(seed);
        links.clear();
        servers.put(2L, new ElectionFixture(2, 4).starts(vote(2, 10, 1)).refuses(1));
        servers.put(3L, new ElectionFixture(3, 3).starts(vote(3, 10, 1)).refuses(1));
        servers.put(
                4L, new ElectionFixture(4, 4).starts(vote(4, zxidOfFourth, 1)).refuses(1));
        for (int millis = 0; millis < 2_000; millis++) {
            servers.forEach((sid, server) -> send(sid, server.afterMillis(1)));
            List<Long> busy = links.keySet().stream()
                    .filter(link -> !links.get(link).isEmpty())
                    .toList();
            if (!busy.isEmpty()) {
                long link = busy.get(random.nextInt(busy.size()));
                servers.get(link % 10).receives(link / 10, links.get(link).remove());
            }
        }
    }

    private void send(long from, ElectionFixture server) {
        for (Effect.SendNotification sent : server.takeSent()) {
            if (servers.containsKey(sent.to().value())) {
                links.computeIfAbsent(10 * from + sent.to().value(), link -> new ArrayDeque<>())
                        .add(sent.notification());
            }
        }
    }
}
