package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.election.RepairDecoder;
import io.matriarch.wire.election.RepairMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detection of lost records, and their repair from a peer's log (DISK-12, DISK-13). */
class LogRepairTest {
    private static final ServerId PEER = new ServerId(2);
    private static final StorageOptions MEMBER = Histories.options().withRepairFromPeers(true);
    private static final int RECORD_BYTES = 85;
    private static final List<String> LOGS =
            List.of("log.100000001", "log.100000004", "log.200000001", "log.200000004");

    /** Four logs with three records each, in two epochs. */
    private static MemoryFileSystem history() {
        MemoryFileSystem files = new MemoryFileSystem();
        StorageLane lane = Histories.open(files);
        for (long first : new long[] {0x1_0000_0001L, 0x1_0000_0004L, 0x2_0000_0001L, 0x2_0000_0004L}) {
            lane.perform(new Effect.StoreAcceptedEpoch(1, first >> 32));
            lane.perform(new Effect.StoreCurrentEpoch(2, first >> 32));
            Histories.appendRange(lane, first, first + 2);
            lane.perform(new Effect.RollLog(3));
        }
        lane.close();
        return files;
    }

    @Test
    void theVerifiedZxidSurvivesARestart_butNotATruncation() {
        MemoryFileSystem files = history();
        Zxid verified = new Zxid(0x2_0000_0006L);
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.Append(1, Histories.entry(0x2_0000_0007L), verified));
        lane.force();
        lane.close();
        assertThat(Histories.recover(files).verified).isEqualTo(verified);
        assertThat(Histories.recover(files).verified).isEqualTo(verified);

        lane = Histories.open(files);
        lane.perform(new Effect.Truncate(1, new Zxid(0x2_0000_0005L)));
        lane.close();
        assertThat(Histories.recover(files).verified).isEqualTo(Zxid.NONE);
    }

    private static String path(String log) {
        return Histories.LOG_DIR + "/" + log;
    }

    private static void zero(MemoryFileSystem files, int record) {
        byte[] log = files.bytes(path(LOGS.get(record / 3)));
        int start = LogFormat.HEADER_BYTES + record % 3 * RECORD_BYTES;
        Arrays.fill(log, start, start + RECORD_BYTES, (byte) 0);
        files.put(path(LOGS.get(record / 3)), log);
    }

    /** Repairs {@code files} from {@code source}; returns the damage that remains. */
    private static Damage repair(MemoryFileSystem files, MemoryFileSystem source) {
        RecoveredHistory found = new RecoveredHistory();
        StorageLane lane = StorageLane.open(files, MEMBER, found);
        StorageLane peer = StorageLane.open(source, MEMBER, new RecoveredHistory());
        Damage damage = found.damage;
        for (Damage before = null; damage != null && damage.need() != null && !damage.equals(before); ) {
            before = damage;
            RepairMessage.Response response = peer.readForRepair(new Effect.ReadForRepair(PEER, damage.need()))
                    .response();
            damage = lane.applyRepair(new Effect.ApplyRepair(
                            PEER, (RepairMessage.Response) new RepairDecoder().decode(response.encode())))
                    .remaining();
        }
        return damage;
    }

    @Test
    void everySetOfLostLogsIsDetectedAndRepaired() {
        List<String> expected = Histories.recover(history()).history();
        for (int lost = 1; lost < 1 << LOGS.size(); lost++) {
            MemoryFileSystem files = history();
            for (int i = 0; i < LOGS.size(); i++) {
                if ((lost & (1 << i)) != 0) {
                    files.remove(path(LOGS.get(i)));
                }
            }

            assertThatThrownBy(() -> Histories.recover(files))
                    .as("lost %d", lost)
                    .hasMessageContaining("records are missing");
            assertThat(repair(files, history())).as("lost %d", lost).isNull();
            assertThat(Histories.recover(files).history()).isEqualTo(expected);
        }
    }

    @Test
    @VerifyTier
    void twoDamagedLogsRepairEachOther() {
        List<String> expected = Histories.recover(history()).history();
        for (int split = 1; split < 1 << 12; split += 7) {
            MemoryFileSystem files = history();
            MemoryFileSystem source = history();
            for (int record = 0; record < 12; record++) {
                zero((split & (1 << record)) != 0 ? files : source, record);
            }

            assertThat(repair(files, source)).as("split %d", split).isNull();
            assertThat(Histories.recover(files).history()).as("split %d", split).isEqualTo(expected);
        }
    }

    @Test
    void aLearnerIsNotSentALogThatLacksTheEndOfAnEpoch() {
        MemoryFileSystem files = history();
        StorageLane lane = Histories.open(files);
        files.remove(path(LOGS.get(1)));

        Event.LogRead read = lane.readLog(new Effect.ReadLog(1, Zxid.of(1, 1), Zxid.of(2, 6), 0));

        assertThat(read.progress()).isEqualTo(Event.LogRead.Progress.UNAVAILABLE);
    }

    @Test
    void aScrubFindsEveryDamagedRecordAndKnowsWhetherARestartNeedsIt() throws IOException {
        assertThat(new Scrub(history(), MEMBER).run()).isEqualTo(new Scrub.Result(List.of(), null));
        for (int record = 0; record < 12; record++) {
            MemoryFileSystem files = history();
            StorageLane lane = Histories.open(files);
            zero(files, record);
            assertThat(new Scrub(files, MEMBER).run().restartProblem())
                    .as("record %d", record)
                    .isNotNull();

            Histories.writePieces(lane, 1, Zxid.of(2, 6), List.of("all"));
            lane.finishSnapshot(new Effect.FinishSnapshot(1, Zxid.of(2, 6)));

            assertThat(new Scrub(files, MEMBER).run().restartProblem())
                    .as("record %d", record)
                    .isNull();
            assertThat(Histories.recover(files).base).isEqualTo(Zxid.of(2, 6));
        }
    }

    @Test
    void aResponseAfterTheRepairChangesNothing() {
        MemoryFileSystem files = history();
        zero(files, 4);
        RecoveredHistory found = new RecoveredHistory();
        StorageLane lane = StorageLane.open(files, MEMBER, found);
        Effect.ApplyRepair apply = new Effect.ApplyRepair(
                PEER,
                Histories.open(history())
                        .readForRepair(new Effect.ReadForRepair(PEER, found.damage.need()))
                        .response());
        lane.applyRepair(apply);

        assertThat(lane.applyRepair(apply).remaining()).isNull();
        assertThat(Histories.recover(files).entries).hasSize(12);
    }

    @Test
    void theDamagedFileIsKept() {
        MemoryFileSystem files = history();
        zero(files, 4);
        byte[] damaged = files.bytes(path(LOGS.get(1)));

        repair(files, history());

        assertThat(files.bytes(path("aside." + LOGS.get(1)))).isEqualTo(damaged);
    }

    @Test
    void aDamagedHeaderIsRewritten() {
        MemoryFileSystem files = history();
        byte[] log = files.bytes(path(LOGS.get(1)));
        log[1] ^= 1;
        files.put(path(LOGS.get(1)), log);

        assertThat(repair(files, history())).isNull();
        assertThat(Histories.recover(files).entries).hasSize(12);
    }

    @Test
    void aRecordThatThePeerLacksTooIsNamed() {
        MemoryFileSystem files = history();
        MemoryFileSystem source = history();
        zero(files, 5);
        zero(source, 5);

        assertThat(repair(files, source).description()).contains("record 0x100000006 is needed");
    }

    @Test
    void aPeersUncommittedProposalIsNotTakenForALostRecord() {
        MemoryFileSystem files = history();
        files.remove(path(LOGS.get(1)));

        repair(files, Histories.directoryWith(9));

        assertThat(Histories.recover(files).history())
                .isEqualTo(Histories.recover(history()).history());
    }

    @Test
    @VerifyTier
    void aPowerLossAtAnyStepOfARepairLosesNothing() {
        MemoryFileSystem damaged = history();
        zero(damaged, 1);
        zero(damaged, 11);
        damaged.remove(path(LOGS.get(1)));
        MemoryFileSystem counted = damaged.copy();
        long before = counted.operations();
        repair(counted, history());
        for (long step = 0; step < counted.operations() - before; step++) {
            for (MemoryFileSystem.Loss loss : MemoryFileSystem.Loss.values()) {
                MemoryFileSystem files = damaged.copy().stopAt(step);
                assertThatThrownBy(() -> repair(files, history())).isNotNull();
                MemoryFileSystem restarted = files.afterPowerLoss(loss, new Random(step));

                assertThat(repair(restarted, history()))
                        .as("step %d, %s", step, loss)
                        .isNull();
                assertThat(Histories.recover(restarted).entries)
                        .as("step %d, %s", step, loss)
                        .hasSize(12);
            }
        }
    }

    @Test
    @VerifyTier
    void aHoleLargerThanOneResponseIsFetchedInBatches() {
        MemoryFileSystem source = new MemoryFileSystem();
        StorageLane lane = Histories.open(source);
        for (int counter = 1; counter <= 12; counter++) {
            lane.perform(Histories.append(counter, Histories.entry(Zxid.of(1, counter), 1, 1 << 20)));
        }
        lane.force();
        MemoryFileSystem files = source.copy();
        files.remove(path(LOGS.get(0)));

        assertThat(repair(files, source)).isNull();
        assertThat(Histories.recover(files).entries).hasSize(12);
    }

    @Test
    void aCopyWithoutItsEpochFilesMayEndBeforeItsHighWaterMark() {
        MemoryFileSystem files = history();
        files.remove(path(LOGS.get(3)));
        files.remove(Histories.DIR + "/acceptedEpoch");
        files.remove(Histories.DIR + "/currentEpoch");

        assertThat(Histories.recover(files).entries).hasSize(9);
    }

    @Test
    void aDamagedEnsembleIdCountsAsMissing() {
        MemoryFileSystem files = history();
        Histories.open(files).perform(new Effect.StoreEnsembleId(1, new EnsembleId(-77)));
        assertThat(Histories.recover(files).ensemble).isEqualTo(new EnsembleId(-77));

        byte[] text = files.bytes(Histories.DIR + "/ensembleId");
        text[14] ^= 1;
        files.put(Histories.DIR + "/ensembleId", text);

        assertThat(Histories.recover(files).ensemble).isEqualTo(EnsembleId.NONE);
    }

    @Test
    void aLostLogIsReportedBeforeTheDamagedStartOfTheNext() {
        MemoryFileSystem files = history();
        files.remove(path(LOGS.get(0)));
        zero(files, 3);

        assertThatThrownBy(() -> Histories.recover(files)).hasMessageContaining("records are missing");
        assertThat(repair(files, history())).isNull();
        assertThat(Histories.recover(files).history())
                .isEqualTo(Histories.recover(history()).history());
    }

    /** Without its own record of an epoch's predecessor, a peer names one only where its logs provably have no gap. */
    @ParameterizedTest
    @CsvSource({"'', true", "contiguous, false", "log.200000001, false"})
    void aPeerFindsThePredecessorOfAnEpochInItsPreviousLog(String lost, boolean isNamed) {
        MemoryFileSystem files = history();
        if (!lost.isEmpty()) {
            files.remove(lost.startsWith("log") ? path(lost) : Histories.DIR + "/" + lost);
        }
        DataDirLayout layout = new DataDirLayout(files, MEMBER);

        RepairMessage.Response response = new RepairSource(files, layout, new DurableMarks(files, layout, false))
                .respond(new RepairMessage.Request(Zxid.of(2, 1), Zxid.of(1, 3)));

        assertThat(response.predecessor()).isEqualTo(isNamed ? Zxid.of(1, 6) : Zxid.NONE);
    }

    @Test
    void theEndOfTheNewestLogIsRepairedInPlace() {
        MemoryFileSystem files = history();
        zero(files, 11);

        assertThat(repair(files, history())).isNull();

        assertThat(files.list(Histories.DIR)).noneMatch(name -> name.startsWith(DataDirLayout.INCOMING_PREFIX));
        assertThat(files.list(Histories.LOG_DIR))
                .filteredOn(name -> name.startsWith("log."))
                .isEqualTo(LOGS);
    }

    /** A torn or corrupt slot must not claim records that were never written. */
    @Test
    void aDurableMarkWithAWrongChecksumIsIgnored() {
        String marks = Histories.DIR + "/durable";
        List<String> expected = Histories.recover(history()).history();
        for (int at = 0; at < 24; at++) {
            MemoryFileSystem files = history();
            byte[] bytes = files.bytes(marks);
            bytes[at] ^= 0x10;
            files.put(marks, bytes);

            assertThat(Histories.recover(files).history()).as("byte %d", at).isEqualTo(expected);
        }
    }

    /** A counter of 0 labels the start of an epoch, which no record has. */
    @ParameterizedTest
    @CsvSource({"2, 0, true", "1, 7, false"})
    void aLogIsTruncatedOnlyToOneOfItsRecordsOrToTheStartOfAnEpoch(long epoch, long counter, boolean isPossible) {
        MemoryFileSystem files = history();
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.Truncate(1, Zxid.of(epoch, counter)));
        lane.close();

        RecoveredHistory found = Histories.recover(files);
        assertThat(found.isTrusted).isEqualTo(isPossible);
        assertThat(found.entries).hasSize(isPossible ? 6 : 0);
    }

    /** A newer log than the marker knows shows that ZooKeeper has used the directory and may have left a gap. */
    @Test
    void afterATruncationTheContiguityMarkerNamesTheNewestRemainingLog() {
        MemoryFileSystem files = history();
        Histories.open(files).perform(new Effect.Truncate(1, Zxid.of(1, 5)));

        assertThat(Bytes.wrap(files.bytes(Histories.DIR + "/contiguous")).asUtf8())
                .startsWith("0 100000001 100000004 0");
    }

    @Test
    void aBrokenSnapshotAtTheStartOfAnEpochIsNotNeededIfTheLogLeadsIntoThatEpoch() {
        MemoryFileSystem files = history();
        files.put(Histories.DIR + "/snapshot.200000000", new byte[100]);

        assertThat(Histories.recover(files).history())
                .isEqualTo(Histories.recover(history()).history());
    }

    @Test
    void recoveryAndTruncationCloseEveryFileThatTheyRead() {
        List<String> open = new ArrayList<>();
        List<String> closed = new ArrayList<>();
        FileSystem files = new ForwardingFileSystem(history()) {
            @Override
            public FileSystem.ReadableFile openForReading(String path) throws IOException {
                FileSystem.ReadableFile file = super.openForReading(path);
                open.add(path);
                return new FileSystem.ReadableFile() {
                    @Override
                    public long size() throws IOException {
                        return file.size();
                    }

                    @Override
                    public int read(long position, ByteBuffer target) throws IOException {
                        return file.read(position, target);
                    }

                    @Override
                    public void close() {
                        closed.add(path);
                    }
                };
            }
        };

        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.Truncate(1, Zxid.of(1, 5)));
        lane.close();

        assertThat(closed).contains(path(LOGS.get(0))).containsExactlyInAnyOrderElementsOf(open);
    }
}
