package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.LeadershipSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three servers that hold their elections over UDP, each on a loopback address of its own, all with the same port numbers. */
@Timeout(120)
@VerifyTier
class DatagramElectionTest {
    private static final Duration BOUND = Duration.ofSeconds(30);

    @TempDir
    private Path dir;

    private final List<MatriarchServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::kill);
    }

    @ParameterizedTest
    @EnumSource(names = {"POLLS", "DATAGRAMS", "CHALLENGED_DATAGRAMS"})
    @EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
    void theyElectAndElectAgainAndTakeTheLostOneBack(ElectionAlgorithm algorithm) throws Exception {
        List<MemberConfig> members = members();
        servers.add(start(1, members, algorithm));
        try (RawVoter third = new RawVoter(algorithm, members.get(2))) {
            third.isAnsweredBy(members.get(0), PeerState.LOOKING, new ServerId(1));
        }
        servers.add(start(2, members, algorithm));
        servers.add(start(3, members, algorithm));
        awaitAll();
        MatriarchServer first = leader();
        int lost = servers.indexOf(first);
        first.kill();
        servers.remove(first);
        awaitAll();
        MatriarchServer second = leader();
        try (RawVoter dead = new RawVoter(algorithm, members.get(lost))) {
            for (MatriarchServer server : servers) {
                MemberConfig member = members.get((int) server.status().self().value() - 1);
                dead.isAnsweredBy(
                        member, server.status().role(), second.status().self());
            }
        }
        servers.add(start(lost + 1L, members, algorithm));
        awaitAll();
        assertThat(leader()).as("a leader that stands is kept").isSameAs(second);
    }

    /** One quorum port and one election port for all, as algorithm 2 needs them. */
    private static List<MemberConfig> members() {
        int[] ports = {FreePorts.next(), FreePorts.next()};
        List<MemberConfig> members = new ArrayList<>();
        for (int sid = 1; sid <= 3; sid++) {
            members.add(MemberConfig.participant(sid, host(sid), ports[0], ports[1]));
        }
        return members;
    }

    private static String host(int sid) {
        return "127.0.0." + sid;
    }

    private MatriarchServer start(long sid, List<MemberConfig> members, ElectionAlgorithm algorithm) {
        return MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir.resolve(String.valueOf(sid)))
                .tickMillis(1000)
                .limits(60, 5) // an election that waits for initLimit exceeds BOUND
                .fsyncsLog(false)
                .leadership(LeadershipSettings.DEFAULT.withAlgorithm(algorithm))
                .ensemble(new ServerId(sid), members)
                .build());
    }

    private void awaitAll() throws InterruptedException {
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(BOUND)).isTrue();
        }
    }

    private MatriarchServer leader() {
        return servers.stream()
                .filter(server -> server.status().role() == PeerState.LEADING)
                .findFirst()
                .orElseThrow();
    }
}
