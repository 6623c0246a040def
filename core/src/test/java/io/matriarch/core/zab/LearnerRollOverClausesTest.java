package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import org.junit.jupiter.api.Test;

/** ZAB-5, ZAB-15: the effect of an epoch rollover on a follower that serves observers. */
class LearnerRollOverClausesTest {
    private static final long SESSION = 0x500000000000001L;
    private static final int TIMEOUT = 1000;

    private final PeerFixture master = new PeerFixture(
            2, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)), ObserverConfig.DEFAULT.withServed(true));
    private final ScriptedLeader leader = master.turnsTo(3)
            .accepts()
            .ofOursThatRollsOver()
            .leaderInfo(2)
            .diff(z(1, 2))
            .newLeader(2)
            .upToDate();

    private ScriptedLearner observer() {
        return master.observer(5).ofOurs().synchronizes(1, 1, z(1, 2));
    }

    private void rollOver() {
        leader.leaderInfo(3).newLeader(3).upToDate();
    }

    @Test
    void clientsAndVotersSeeTheNewEpochBeforeItsFirstTransaction() {
        rollOver();
        assertThat(master.peer().tree().lastApplied()).isEqualTo(z(3, 0));
        master.forget().looks(1, 1, z(1, 2), 1);
        assertThat(master.toldTo(1)).containsExactly("FOLLOWING (3, (1,2), 3)");
    }

    @Test
    void observersAreDisconnectedAndRejoinInTheNewEpoch() {
        ScriptedLearner observer = observer();
        rollOver();
        assertThat(observer.got()).endsWith("UPTODATE", "CLOSED");
        assertThat(observer().got()).startsWith("LEADERINFO (3,0)").endsWith("UPTODATE");
    }

    @Test
    void aSessionThatMovesToTheFollowerCanNoLongerWriteThroughItsObserver() {
        rollOver();
        ScriptedLearner observer = observer();
        observer.forwards(SESSION, 0, new Request.CreateSession(TIMEOUT));
        leader.proposes(Entries.opens(SESSION, TIMEOUT, z(3, 1))).commits(z(3, 1));
        master.client().resumes(SESSION, TIMEOUT);
        observer.forwards(SESSION, 1, ScriptedClient.create("/late", 0));
        assertThat(leader.lastForwarded().opcode()).isEqualTo(OpCode.CREATE_SESSION);
    }
}
