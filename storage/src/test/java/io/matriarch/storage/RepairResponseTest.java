package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.flip;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.DataFiles.zxids;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.RepairMessage.Response;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handling of repair responses by a damaged server (DISK-12). {@link DataFiles} defines the notation. */
class RepairResponseTest {
    private final RecoveredHistory found = new RecoveredHistory();

    private static Damage apply(StorageLane lane, int peer, Response response) {
        return lane.applyRepair(new Effect.ApplyRepair(new ServerId(peer), response))
                .remaining();
    }

    /** A response with records of the minimum size. */
    private static Response records(String words) {
        List<Zxid> all = zxids(words);
        Zxid last = all.get(all.size() - 1);
        return new Response(
                last.next(),
                last,
                all.stream().map(each -> Histories.entry(each, 1, 0).payload()).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "1.1 1.3,           1.1 1.2 1.3",
        "1.1 | 1.3,         1.1 | 1.2 | 1.3",
        "1.1 | 1.3! 1.4,    1.1 | 1.2 | 1.3 1.4",
        "1.1 1.2! 1.3! 2.1, 1.1 1.2 1.3 2.1",
        "1.1 1.2! 2.1! 2.2, 1.1 1.2 2.1 2.2",
        "1.1 | 2.1! 2.2,    1.1 | 2.1 2.2"
    })
    void aRepairDurablyRestoresTheOriginalFiles(String damaged, String original) {
        MemoryFileSystem files = directory(damaged);
        MemoryFileSystem source = directory(original);
        StorageLane lane = StorageLane.open(files, MEMBER, found);
        StorageLane peer = Histories.open(source);

        Damage damage = found.damage;
        for (int round = 0; damage != null && round < 10; round++) {
            damage = apply(
                    lane,
                    2,
                    peer.readForRepair(new Effect.ReadForRepair(new ServerId(1), damage.need()))
                            .response());
        }

        assertThat(damage).isNull();
        for (String name : source.list(LOG_DIR)) {
            assertThat(afterPowerLoss(files).bytes(LOG_DIR + "/" + name))
                    .as(name)
                    .isEqualTo(source.bytes(LOG_DIR + "/" + name));
        }
    }

    @ParameterizedTest
    @CsvSource({"1.3, true", "2.5, true", "1.1, false", "3.1, false", "2.0, false", "2.4294967295, false", ", false"})
    void aPredecessorMustBeARecordWithinTheHole(String predecessor, boolean isAccepted) {
        StorageLane lane = StorageLane.open(directory("1.1 1.2 1.3! 3.1"), MEMBER, found);

        Damage remaining = apply(lane, 2, new Response(zxid("3.1"), zxid(predecessor), List.of()));

        assertThat(remaining.need().before())
                .isEqualTo(isAccepted ? zxid(predecessor).next() : zxid("3.1"));
    }

    @Test
    void aConfirmationThatNothingIsMissingSurvivesARestart() {
        MemoryFileSystem files = directory("1.1 1.2! | 2.1");
        StorageLane lane = StorageLane.open(files, MEMBER, found);

        assertThat(apply(lane, 2, new Response(zxid("2.1"), zxid("1.1"), List.of())))
                .isNull();
        assertThat(Histories.recover(files).zxids()).isEqualTo(zxids("1.1 2.1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2", "1.1 1.3", "1.1 1.2 1.3"})
    void recordsThatDoNotMatchTheRequestAreIgnored(String sent) {
        StorageLane lane = StorageLane.open(directory("1.1 1.4"), MEMBER, found);

        assertThat(apply(lane, 2, records(sent))).isNotNull().isEqualTo(found.damage);
    }

    @Test
    void eachRepairIsReportedWithItsRecordsAndTheServersThatSuppliedThem() {
        StorageLane lane = StorageLane.open(directory("1.1 1.2! 1.3! 1.4 1.5! 1.6"), MEMBER, found);

        apply(lane, 2, Response.unavailable(zxid("1.4")));
        apply(lane, 3, records("1.3"));
        apply(lane, 4, records("1.2"));
        assertThat(lane.takeNotices())
                .singleElement()
                .asString()
                .contains(logPath("1.1"), "0x100000002", "0x100000003", "[3, 4]", "aside.log.100000001");

        apply(lane, 5, records("1.5"));
        assertThat(lane.takeNotices()).singleElement().asString().contains("0x100000005", "[5]");
    }

    /** The records need a file of their own, because the existing log ends before the older snapshot. */
    @Test
    void theRecordsOfADamagedSnapshotAreFetched() {
        MemoryFileSystem files = directory("1.1");
        putSnapshot(files, "1.3");
        flip(files, putSnapshot(files, "1.5"), 0);
        StorageLane lane = StorageLane.open(files, MEMBER, found);

        assertThat(apply(lane, 2, records("1.4 1.5"))).isNull();
        assertThat(Histories.recover(files).zxids()).isEqualTo(zxids("1.4 1.5"));
        assertThat(files.list(LOG_DIR)).containsExactly("log.100000001", "log.100000004");
    }
}
