package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DISK-4: between two snapshots there are snapCount transactions at most, however often the server was started meanwhile. */
class SnapshotClausesTest {
    private static final int SNAP_COUNT = 20;

    private static boolean takesSnapshotAtOnce(MemoryDisk disk) {
        PeerFixture alone = new PeerFixture(1, 1, disk.epochs(1, 1)).withSnapCount(SNAP_COUNT);
        assertThat(alone.status().isServing()).isTrue();
        return alone.effects().stream().anyMatch(Effect.FinishSnapshot.class::isInstance);
    }

    @Test
    void whatAStartReplaysCounts() {
        assertThat(takesSnapshotAtOnce(new MemoryDisk().log(entries(1, 1, SNAP_COUNT))))
                .isTrue();
        assertThat(takesSnapshotAtOnce(new MemoryDisk().log(entries(1, 1, SNAP_COUNT / 2 - 1))))
                .isFalse();
    }

    @Test
    void whatTheSnapshotHoldsDoesNotCount() {
        MemoryDisk disk =
                new MemoryDisk().snapshot(z(1, 100), entries(1, 1, 100)).log(entries(1, 101, 105));
        assertThat(takesSnapshotAtOnce(disk)).isFalse();
    }

    @Test
    void anOperatorGetsOneAtOnce() {
        PeerFixture alone = new PeerFixture(1, 1, new MemoryDisk().epochs(1, 1)).withSnapCount(SNAP_COUNT);
        assertThat(alone.effects()).noneMatch(Effect.FinishSnapshot.class::isInstance);
        alone.step(new Event.SnapshotRequested());
        assertThat(alone.effects()).anyMatch(Effect.FinishSnapshot.class::isInstance);
    }

    /** A log file can be purged only if a snapshot covers all of it. */
    @Test
    void eachSnapshotStartsANewLogFile() {
        PeerFixture alone = new PeerFixture(1, 1, new MemoryDisk().epochs(1, 1)).forget();
        alone.step(new Event.SnapshotRequested());
        assertThat(alone.effects())
                .extracting(effect -> effect.getClass().getSimpleName())
                .containsSubsequence("RollLog", "WriteSnapshot", "FinishSnapshot");
        assertThat(alone.effects(Effect.Trace.class))
                .extracting(Effect.Trace::event)
                .hasAtLeastOneElementOfType(TraceEvent.SnapshotTaken.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anObserverTakesSnapshotsOnlyIfItLogs(boolean isLogging) {
        ObserverConfig config = new ObserverConfig(false, 1 << 20, 10, 100, 0, 0, isLogging);
        PeerFixture observer = new PeerFixture(4, 3, new MemoryDisk().epochs(1, 1), config).withSnapCount(SNAP_COUNT);
        ScriptedLeader leader = observer.observes(3, 2);
        entries(2, 1, SNAP_COUNT).forEach(leader::informs);
        assertThat(observer.effects().stream().anyMatch(Effect.FinishSnapshot.class::isInstance))
                .isEqualTo(isLogging);
    }
}
