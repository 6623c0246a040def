package io.matriarch.admin.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with servers whose four-letter words are scripted, and which open no session. */
@Timeout(120)
@VerifyTier
class ScriptedWordsTest {
    private final Address address = new Address("127.0.0.1", FreePorts.next());

    @ParameterizedTest
    @ValueSource(strings = {"done: server 2 takes over from server 1", "refused: no response from the leader: it left"})
    void transferWhoseTargetIsNotSeenLeading_isUnknown(String response) throws InterruptedException {
        Network network = scripted(Map.of("srvr", "Zookeeper version: 3.9.5-matriarch-0.3.0\n", "lead", response));

        assertThat(LeaderTransfer.complete(network, List.of(address), 2, problem -> {})
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void transfer_prefersAServerThatIsServing() throws InterruptedException {
        Address serving = new Address("127.0.0.1", FreePorts.next());
        String version = "Zookeeper version: 3.9.5-matriarch-0.3.0\n";
        Network network = new Network(null, 1000, new Network(null, 1000).access(), (server, word) -> {
            if (word.startsWith("lead")) {
                return server.equals(serving) ? "refused: server 2 is already the leader" : "refused: no leader";
            }
            return server.equals(serving) ? version + "Mode: follower\n" : version;
        });

        assertThat(LeaderTransfer.complete(network, List.of(address, serving), 2, _ -> {})
                        .outcome())
                .isEqualTo(Outcome.DONE);
        assertThat(LeaderTransfer.complete(network, List.of(address), 2, _ -> {}))
                .isEqualTo(new LeaderTransfer.Result(Outcome.NOT_DONE, "no leader"));
    }

    @Test
    void otherService_isNotAServerWithoutALeader() {
        ServerReport report =
                new ServerQuery(scripted(Map.of("srvr", "HTTP/1.1 400 Bad Request\n"))).report(address, null);

        assertThat(report.failure()).contains("srvr", "port");
    }

    @Test
    void membershipThatNoServerReports_comesFromTheFile(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("zoo.cfg"),
                "tickTime=2000\nserver.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4 \nserver.3=127.0.0.1:5:6:observer\n");
        Network network = scripted(Map.of("srvr", "Zookeeper version: 3.4.14\nMode: leader\nZxid: 0x100000000\n"));

        assertThat(EnsembleReport.of(network, Map.of(address, 1L)).configuration())
                .isNull();
        EnsembleReport report =
                new EnsembleDiscovery(network, Map.of(address, 1L), EnsembleMembers.readConfiguration(file)).report();
        assertThat(report.voterCount()).isEqualTo(2);
        assertThat(report.unasked()).containsExactly(2L, 3L);
    }

    @Test
    void standaloneServersThatOpenNoSession_mayBeOneServer() {
        Address other = new Address("127.0.0.1", FreePorts.next());
        Network network = scripted(Map.of("srvr", "Zookeeper version: 3.9.5\nMode: standalone\nZxid: 0x7\n"));

        EnsembleReport report = EnsembleReport.of(network, Map.of(address, 1L, other, 1L));

        assertThat(EnsembleWarnings.outcome(report)).isEqualTo(Outcome.UNKNOWN);
        assertThat(report.whyNotOneEnsemble()).isNull();
        assertThat(report.describeFailures()).contains(address.toString(), other.toString());
    }

    private static Network scripted(Map<String, String> responses) {
        return new Network(
                null,
                1000,
                new Network(null, 1000).access(),
                (server, word) -> responses.getOrDefault(word.substring(0, 4), "unknown word"));
    }
}
