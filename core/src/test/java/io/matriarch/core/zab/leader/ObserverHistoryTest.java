package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.EnsembleId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZAB-20 on an observer master: equal zxids do not show that an observer without the ensemble ID has the same history. */
class ObserverHistoryTest {
    @ParameterizedTest
    @CsvSource({"4, SNAP", "99, DIFF"})
    void aMemberWithoutTheIdGetsASnapshotButABackupDoesNot(long observer, String method) {
        Configuration members = PeerFixture.configuration(3, 4);
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .log(entries(1, 1, 2))
                .ofEnsemble(new EnsembleId(7))
                .configurations(members, members);
        PeerFixture master = new PeerFixture(2, 3, disk, ObserverConfig.DEFAULT.withServed(true));
        master.follows(3, 2);

        assertThat(master.observer(observer)
                        .withoutEnsembleId()
                        .synchronizes(1, 1, z(1, 1))
                        .got())
                .anyMatch(packet -> packet.startsWith(method));
    }
}
