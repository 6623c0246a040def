package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.storage.MemoryFileSystem.Loss;
import io.matriarch.storage.MemoryFileSystem.Stopped;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The standalone mark, the operator's declaration of a new server, and the removal of an unused history (ZAB-20, ZAB-21). */
class HistoryOriginTest {
    private static final String FILE = Histories.DIR + "/standalone";
    private static final StandaloneMark MARK = new StandaloneMark(1, Zxid.NONE, Kind.ONLY_MEMBER);
    private static final EnsembleId ID = new EnsembleId(11);
    private static final int RECORDS = 3;

    private final MemoryFileSystem files = Histories.directoryWith(RECORDS);

    private StandaloneMark markWithoutJournal() {
        RecoveredHistory found = new RecoveredHistory();
        StorageLane.open(files, Histories.options().withVoted(false), found).close();
        return found.origin.mark();
    }

    @Test
    void theMarkEndsWithTheFirstTransactionOfALaterEpoch() {
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.StoreStandaloneMark(1, MARK));
        assertThat(Histories.recover(files).origin.mark()).isEqualTo(MARK);

        lane.perform(new Effect.StoreAcceptedEpoch(2, 2));
        lane.perform(new Effect.StoreCurrentEpoch(3, 2));
        assertThat(Histories.recover(files).origin.mark()).isEqualTo(MARK);

        lane.perform(new Effect.Append(4, Histories.entry(Zxid.of(2, 1).value())));
        lane.force();
        assertThat(Histories.recover(files).origin.mark()).isEqualTo(StandaloneMark.NONE);
    }

    @Test
    void theJournalOfThisReleaseCanBeDeleted() {
        Histories.recover(files);

        assertThat(markWithoutJournal()).isEqualTo(StandaloneMark.NONE);
    }

    /** Earlier releases leave the last field of the first slot at 0. */
    private void writtenByAnOlderRelease() {
        Histories.recover(files);
        byte[] marks = files.bytes(Histories.DIR + "/durable");
        Arrays.fill(marks, 24, 32, (byte) 0);
        files.put(Histories.DIR + "/durable", marks);
    }

    @Test
    void dataOfAnOlderReleaseBelongsToThisOneFromItsNextEpoch() {
        writtenByAnOlderRelease();
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.StoreAcceptedEpoch(1, 2));
        lane.perform(new Effect.StoreCurrentEpoch(2, 2));

        assertThat(markWithoutJournal()).isEqualTo(StandaloneMark.NONE);
    }

    @Test
    void dataOfAnOlderReleaseIsStandaloneOnlyWithoutAJournalAndAnId() {
        writtenByAnOlderRelease();
        assertThat(Histories.recover(files).origin.mark()).isEqualTo(StandaloneMark.NONE);
        assertThat(markWithoutJournal()).isEqualTo(new StandaloneMark(1, Zxid.ZERO, Kind.GUESSED));

        Histories.open(files).perform(new Effect.StoreEnsembleId(1, ID));
        assertThat(markWithoutJournal()).isEqualTo(StandaloneMark.NONE);
    }

    @Test
    void aLogOfEpochZeroComesFromAStandaloneZooKeeperServer() {
        MemoryFileSystem fresh = new MemoryFileSystem();
        StorageLane lane = Histories.open(fresh);
        lane.perform(new Effect.Append(1, Histories.entry(1)));
        lane.force();

        assertThat(Histories.recover(fresh).origin.mark()).isEqualTo(new StandaloneMark(0, Zxid.ZERO, Kind.STANDALONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1 0", "1 0 0", "x y z", "1 0 0 0", "99999999999999999999 0 0", "\0\0"})
    void aDamagedMarkIsReportedAndDoesNotPreventStartup(String text) {
        files.put(FILE, text.getBytes(StandardCharsets.UTF_8));

        assertThat(Histories.open(files).notices()).anyMatch(notice -> notice.contains(FILE));
    }

    @Test
    void onlyAMarkerNextToAnExistingDatabaseDeclaresTheServerNew() {
        MemoryFileSystem fresh = new MemoryFileSystem();
        String marker = Histories.options().dataDir() + "/initialize";
        fresh.put(marker, new byte[0]);
        assertThat(Histories.recover(fresh).origin.isDeclaredNew()).isFalse();

        fresh.put(marker, new byte[0]);
        assertThat(Histories.recover(fresh).origin.isDeclaredNew()).isTrue();
        assertThat(Histories.recover(fresh).origin.isDeclaredNew()).isFalse();
    }

    @Test
    void everyCrashDuringADiscardLeavesTheOldHistoryOrANewDatabase() {
        Random random = new Random(1);
        boolean isComplete = false;
        for (int operation = 1; !isComplete; operation++) {
            MemoryFileSystem disk = Histories.directoryWith(RECORDS);
            StorageLane lane = Histories.open(disk);
            lane.perform(new Effect.StoreEnsembleId(1, ID));
            disk.stopAt(operation);
            try {
                lane.perform(new Effect.DiscardHistory(2, true));
                isComplete = true;
            } catch (Stopped expected) {
                // The states after the crash are checked below.
            }
            for (Loss loss : List.of(Loss.ALL, Loss.NONE, Loss.SOME, Loss.SOME)) {
                MemoryFileSystem after = disk.afterPowerLoss(loss, random);
                RecoveredHistory found = Histories.recover(after);
                boolean isNew = isComplete || found.entries.isEmpty();
                assertThat(found.isTrusted).isTrue();
                assertThat(found.acceptedEpoch).isEqualTo(1);
                assertThat(found.entries).hasSize(isNew ? 0 : RECORDS);
                assertThat(found.currentEpoch).isEqualTo(isNew ? 0 : 1);
                assertThat(found.ensemble).isEqualTo(isNew ? EnsembleId.NONE : ID);
                assertThat(!isNew || after.exists(Histories.LOG_DIR + "/former.1/log.100000001"))
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void everyKindOfMarkIsStoredWithItsSharedEpoch(Kind kind) {
        for (long sharedEpoch : new long[] {1, 26}) {
            StandaloneMark mark = new StandaloneMark(30, Zxid.of(1, 2), kind, sharedEpoch);
            Histories.open(files).perform(new Effect.StoreStandaloneMark(1, mark));

            assertThat(Histories.recover(files).origin.mark()).isEqualTo(mark);
        }
    }
}
