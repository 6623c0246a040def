package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.client.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The observer that an observer master regards as the owner of a session (ZAB-15). */
class SessionRoutesTest {
    private static final Request WRITE = ScriptedClient.create("/a", 0);

    private final PeerFixture master = new PeerFixture(
            2, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)), ObserverConfig.DEFAULT.withServed(true));
    private final ScriptedLeader leader = master.follows(3, 2);
    private final ScriptedLearner five = master.observer(5).ofOurs().synchronizes(1, 1, z(1, 2));
    private final ScriptedLearner six = master.observer(6).ofOurs().synchronizes(1, 1, z(1, 2));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstRequestSetsTheOwner(boolean createsSession) {
        five.forwards(7, 0, createsSession ? new Request.CreateSession(1000) : WRITE);
        assertThat(six.forwards(7, 1, WRITE).got()).endsWith("CLOSED");
        assertThat(leader.got()).singleElement().asString().startsWith("REQUEST");
    }

    @Test
    void aDisconnectReleasesTheObserversSessions() {
        five.forwards(7, 1, WRITE).disconnects();
        six.forwards(7, 2, WRITE);
        assertThat(leader.lastForwarded().cxid()).isEqualTo(2);
    }
}
