package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Ours beside servers of ZooKeeper 3.4.14, each on a host of its own, with an ear on the votes between them (ELECTION-9). Skipped where
 * network namespaces are not permitted.
 *
 * <p>Elections must work with lost, duplicated and delayed votes. {@code electionAlg=2} requires separate hosts, so the test needs root.
 */
@Timeout(900)
class Release34HostsMatrix {
    /** Of fault g: servers of 3.4 alone may need minutes, or never come to an end. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Lost, doubled or late. */
    private static final int HARMED_PERCENT = 20;

    private static final Duration BOUND = Duration.ofMinutes(5);

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static HostedEnsemble create(String name, String algorithm, Flavor... flavors) throws Exception {
        return new HostedEnsemble(Release34.create(SERVERS, name, algorithm, List.of(flavors)));
    }

    /**
     * Who sends a vote waits for the challenge under the lock that the receiver needs to note it (ELECTION-9.3, g). So a server of 3.4
     * that has lost its leader may read nothing for minutes, and elects once it was started anew.
     */
    @Test
    void oldServersWithChallengesElectWithMatriarchOnceTheyAreRestarted() throws Exception {
        try (HostedEnsemble hosted = create("left-alone", "2", Flavor.APACHE, Flavor.APACHE, Servers.underTest())) {
            EnsembleProcess servers = hosted.processes();
            hosted.start(1, 2, 3);
            hosted.awaitServing(3, BOUND);
            Release34.write(servers, "/before");
            ServerProcess lost = servers.leader();
            lost.kill();
            System.out.println("with electionAlg=2 and without " + lost + " there is "
                    + (isServedWithin(servers) ? "a" : "no") + " leader within " + TIMEOUT.toSeconds() + " s");
            servers.running().forEach(ServerProcess::kill);
            hosted.start(1, 2, 3);
            long beganNanos = System.nanoTime();
            hosted.awaitServing(3, BOUND);
            System.out.println("started anew with ours there is one after " + millisSince(beganNanos) + " ms");
            Release34.write(servers, "/after");
            Release34.requireSameTrees(servers);
        }
    }

    private static boolean isServedWithin(EnsembleProcess servers) {
        try {
            servers.awaitServing(TIMEOUT);
            return true;
        } catch (IllegalStateException nobodyLeads) {
            return false;
        }
    }

    private static long millisSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
    }

    /** Ours is left with each of the others in turn. */
    @Test
    void oneLeaderInTheEndThoughVotesGetLost() throws Exception {
        try (HostedEnsemble hosted = create("lossy", "1", Flavor.APACHE, Servers.underTest(), Flavor.APACHE)) {
            EnsembleProcess servers = hosted.processes();
            hosted.votes().harm(HARMED_PERCENT);
            hosted.start(1, 2, 3);
            hosted.awaitServing(2, BOUND);
            Release34.write(servers, "/start");
            for (int sid : new int[] {3, 1}) {
                servers.server(sid).kill();
                long beganNanos = System.nanoTime();
                hosted.awaitServing(2, BOUND);
                System.out.println("server " + sid + " with electionAlg=1 lost: a leader after "
                        + millisSince(beganNanos) + " ms");
                Release34.write(servers, "/without-" + sid);
                assertThat(leaders(servers)).hasSize(1);
                hosted.start(sid);
            }
            Release34.write(servers, "/end");
            Release34.requireSameTrees(servers);
            assertThat(leaders(servers)).hasSize(1);
        }
    }

    /** The same with challenges, without a loss of the leader: after one, servers of 3.4 may need a new start. */
    @Test
    void oneLeaderThoughVotesWithChallengesGetLost() throws Exception {
        try (HostedEnsemble hosted = create("lossy", "2", Flavor.APACHE, Servers.underTest(), Flavor.APACHE)) {
            EnsembleProcess servers = hosted.processes();
            hosted.votes().harm(HARMED_PERCENT);
            long beganNanos = System.nanoTime();
            hosted.start(1, 2, 3);
            hosted.awaitServing(2, BOUND);
            System.out.println("with electionAlg=2 and lost votes there is a leader after " + millisSince(beganNanos)
                    + " ms: " + servers.leader());
            Release34.write(servers, "/written");
            Release34.requireSameTrees(servers);
            assertThat(leaders(servers)).hasSize(1);
        }
    }

    private static List<ServerProcess> leaders(EnsembleProcess servers) {
        return servers.running().stream()
                .filter(server -> server.status().filter(ServerStatus::isLeader).isPresent())
                .toList();
    }

    /** ELECTION-9.3, c: it hears the old votes of both others at once, and they follow somebody. */
    @Test
    void matriarchStartsLateAndNeverLeads() throws Exception {
        try (HostedEnsemble hosted = create("late", "1", Flavor.APACHE, Flavor.APACHE, Servers.underTest())) {
            EnsembleProcess servers = hosted.processes();
            hosted.start(1, 2);
            servers.awaitServing(BOUND);
            hosted.start(3); // they still repeat their votes to it
            servers.awaitServing(BOUND);
            assertThat(servers.leader().sid()).isEqualTo(2);
            assertThat(wordsOf(hosted, 3)).isNotEmpty().noneMatch(word -> word.state() == PeerState.LEADING);
        }
    }

    /** ELECTION-9.3, b. */
    @Test
    void matriarchNeverSaysThatItFollowsTheDeadLeader() throws Exception {
        try (HostedEnsemble hosted = create("dead", "1", Flavor.APACHE, Servers.underTest(), Flavor.APACHE)) {
            EnsembleProcess servers = hosted.processes();
            hosted.start(1, 2, 3);
            servers.awaitServing(BOUND);
            assertThat(servers.leader().sid()).isEqualTo(3);
            int before = wordsOf(hosted, 2).size();
            servers.server(3).kill();
            servers.awaitServing(BOUND);
            List<VoteDatagram> words = new ArrayList<>(wordsOf(hosted, 2));
            List<VoteDatagram> since = words.subList(before, words.size()).stream()
                    .dropWhile(word -> word.kind() != VoteDatagram.Kind.VOTE)
                    .toList();
            assertThat(since)
                    .isNotEmpty()
                    .noneMatch(word ->
                            word.state() != PeerState.LOOKING && word.leader().value() == 3);
        }
    }

    private static List<VoteDatagram> wordsOf(HostedEnsemble hosted, int sid) {
        return hosted.votes().heard().stream()
                .filter(heard -> heard.from() == sid)
                .map(VoteRelay.Heard::datagram)
                .toList();
    }
}
