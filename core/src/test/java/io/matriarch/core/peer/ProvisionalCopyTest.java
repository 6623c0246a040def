package io.matriarch.core.peer;

import static io.matriarch.core.peer.Claims.diskOf;
import static io.matriarch.core.peer.Claims.ensembleOf;
import static io.matriarch.core.peer.Claims.hears;
import static io.matriarch.core.peer.Claims.lastOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.election.CopyMessage;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairDecoder;
import io.matriarch.wire.election.RepairMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-21: a voter that may not vote copies the data, and the copy lifts no restriction. */
class ProvisionalCopyTest {
    private static final Provenance ALL = ensembleOf(3, 1, 2, 3);
    private static final Zxid LAST = Zxid.of(1, 2);

    private final PeerFixture holder = new PeerFixture(1, 3, diskOf(1, ALL));
    private final PeerFixture wiped = new PeerFixture(3, 3);

    /** The number of each server's effects that were delivered to the other servers. */
    private final Map<PeerFixture, Integer> delivered = new HashMap<>();

    private final Map<List<PeerFixture>, RepairDecoder> decoders = new HashMap<>();

    /** Delivers the election traffic among the servers, in its encoded form, while 100 ms pass. */
    private void exchange(Predicate<RepairMessage> passes, PeerFixture... servers) {
        for (int round = 0; round < 500; round++) {
            for (PeerFixture from : servers) {
                from.afterMillis(round % 50 == 10 ? 10 : 0);
                List<Effect> effects = List.copyOf(from.effects());
                for (Effect effect : effects.subList(delivered.getOrDefault(from, 0), effects.size())) {
                    List.of(servers).forEach(to -> deliver(effect, from, to, passes));
                }
                delivered.put(from, effects.size());
            }
        }
    }

    private void exchange(PeerFixture... servers) {
        exchange(message -> true, servers);
    }

    private void deliver(Effect effect, PeerFixture from, PeerFixture to, Predicate<RepairMessage> passes) {
        ServerId sender = new ServerId(from.self);
        if (effect instanceof Effect.SendNotification send && send.to().value() == to.self) {
            to.step(new Event.NotificationReceived(
                    sender, Notification.decode(send.notification().encode())));
        } else if (effect instanceof Effect.SendRepair send && send.to().value() == to.self) {
            decoderOf(from, to).sent(send.message());
            byte[] frame = send.message().encode().toByteArray();
            RepairMessage message = decoderOf(to, from).decode(Bytes.wrap(frame));
            Arrays.fill(frame, (byte) 0); // the host reuses its buffer
            if (passes.test(message)) {
                to.step(new Event.RepairReceived(sender, message));
            }
        }
    }

    private RepairDecoder decoderOf(PeerFixture receiver, PeerFixture sender) {
        return decoders.computeIfAbsent(List.of(receiver, sender), _ -> new RepairDecoder());
    }

    private void restart(PeerFixture server) {
        delivered.remove(server.crashAndRestart());
    }

    private static boolean votes(PeerFixture server) {
        List<Effect.SendNotification> sent = server.effects(Effect.SendNotification.class);
        return !sent.get(sent.size() - 1).notification().zxid().equals(Zxid.NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 256 << 10})
    void aWaitingVoterCopiesTheData_andStillWaitsAfterARestart(int pieceBytes) {
        holder.with(ReplicationConfig.DEFAULT.withPieceBytes(pieceBytes));
        exchange(wiped, holder);

        assertThat(wiped.status().lastLogged()).isEqualTo(LAST);
        assertThat(wiped.peer().tree().digest()).isEqualTo(holder.peer().tree().digest());
        assertThat(votes(wiped)).isFalse();
        assertThat(wiped.status().integrity().warnings())
                .singleElement()
                .asString()
                .contains("provisional copy", "server 2");

        restart(wiped);
        assertThat(wiped.peer().tree().digest()).isEqualTo(holder.peer().tree().digest());
        assertThat(votes(wiped)).isFalse();
    }

    @Test
    void aLeaderGivesItsUncommittedProposalsToo() {
        ScriptedLearner follower = holder.leadsWith(2).get(0);
        follower.forwards(7, 1, ScriptedClient.create("/a", 0));
        exchange(wiped, holder.forget());

        assertThat(holder.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(holder.status().lastLogged()).isNotEqualTo(holder.status().lastCommitted());
        assertThat(wiped.effects(Effect.WriteSnapshot.class))
                .as("the tree is written once")
                .isNotEmpty()
                .allMatch(write -> write.zxid().equals(holder.status().lastLogged()));
        restart(wiped);
        assertThat(wiped.status().lastLogged()).isEqualTo(holder.status().lastLogged());
        assertThat(wiped.status().currentEpoch()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 300, 1000})
    void aProposalThatDoesNotFitIntoAPieceIsAloneInTheNext(int pieceBytes) {
        holder.with(ReplicationConfig.DEFAULT.withPieceBytes(pieceBytes));
        ScriptedLearner follower = holder.leadsWith(2).get(0);
        for (int xid = 1; xid <= 40; xid++) {
            follower.forwards(7, xid, ScriptedClient.create("/a" + xid, 0));
        }
        List<CopyMessage.Piece> pieces = new ArrayList<>();
        exchange(message -> !(message instanceof CopyMessage.Piece piece) || pieces.add(piece), wiped, holder.forget());

        assertThat(pieces)
                .filteredOn(piece -> !piece.records().isEmpty())
                .hasSizeGreaterThan(1)
                .allSatisfy(piece -> {
                    long bytes = piece.snapshot().stream()
                                    .mapToLong(SnapshotEncoder::sizeForWire)
                                    .sum()
                            + piece.records().stream().mapToInt(Bytes::length).sum();
                    assertThat(piece.snapshot().size() + piece.records().size() == 1 || bytes <= pieceBytes)
                            .isTrue();
                });
        restart(wiped);
        assertThat(wiped.status().lastLogged()).isEqualTo(holder.status().lastLogged());
    }

    @Test
    void theCopyIsElectedOnceEveryVoterHasReported() {
        exchange(wiped, holder);
        wiped.step(new Event.ElectionLinkDown(new ServerId(1)));
        PeerFixture two = new PeerFixture(2, 3);
        exchange(two, wiped);
        assertThat(two.status().lastLogged()).isEqualTo(LAST);
        assertThat(List.of(two, wiped)).noneMatch(ProvisionalCopyTest::votes);

        PeerFixture one = new PeerFixture(1, 3);
        exchange(wiped, two, one);
        assertThat(List.of(one, two))
                .allMatch(server -> server.effects(Effect.ConnectToLeader.class).stream()
                        .anyMatch(dial -> dial.leader().value() == 3));
    }

    @Test
    void aNewerHistoryBeatsTheCopy() {
        exchange(wiped, holder);
        wiped.step(new Event.ElectionLinkDown(new ServerId(1)));
        exchange(new PeerFixture(1, 3), wiped);
        hears(wiped, 2, ALL, Zxid.of(1, 9));

        assertThat(wiped.toldTo(2)).last().asString().startsWith("LOOKING (2, (1,9), 1)");
    }

    @Test
    void everyCrashLeavesNoDataOrAMarkedCopy() {
        for (int writes = 0; writes <= 6; writes++) {
            PeerFixture server = new PeerFixture(3, 3).holdStorage();
            exchange(server, new PeerFixture(1, 3, diskOf(1, ALL)));
            assertThat(server.unstored()).hasSizeBetween(1, 6);
            server.stored(Math.min(writes, server.unstored().size())).crashAndRestart();

            assertThat(server.status().integrity().holdsCopy())
                    .isEqualTo(server.status().lastLogged().equals(LAST));
        }
    }

    @Test
    void aVoterThatFindsALeaderAtOnceRequestsNoCopy() {
        HistoryClaim plain = Claims.to(wiped, ALL, LAST);
        HistoryClaim giving = new HistoryClaim(
                ALL.ensemble(),
                false,
                LAST,
                null,
                plain.presence(),
                new HistoryClaim.Stored(1, LAST, ALL, true, false));
        wiped.claims(2, PeerState.LEADING, 2, LAST, giving).afterMillis(10);
        wiped.claims(1, PeerState.FOLLOWING, 2, LAST, giving).afterMillis(100);

        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isNotEmpty();
        assertThat(wiped.effects(Effect.SendRepair.class)).isEmpty();
    }

    /** Starts a copy from the holder, and returns the responses that are still in the network. */
    private List<RepairMessage> startCopy() {
        List<RepairMessage> inFlight = new ArrayList<>();
        holder.with(ReplicationConfig.DEFAULT.withPieceBytes(1));
        exchange(
                message -> {
                    boolean passes = message instanceof CopyMessage.Request
                            || (message instanceof CopyMessage.Piece piece && piece.index() == 0);
                    if (!passes) {
                        inFlight.add(message);
                    }
                    return passes;
                },
                wiped,
                holder);
        return inFlight;
    }

    @Test
    void aSourceWhoseHistoryIsRejectedDuringACopyEndsIt() {
        PeerFixture source = new PeerFixture(1, 3, diskOf(1, ALL).snapshot(LAST, Entries.entries(1, 1, 2)))
                .with(ReplicationConfig.DEFAULT.withPieceBytes(1));
        ServerId three = new ServerId(3);
        source.step(new Event.RepairReceived(three, new CopyMessage.Request(5, true)));
        source.turnsTo(2).ofOurs().accepts().leaderInfo(2).trunc(Zxid.of(1, 1)).newLeader(2);

        source.step(new Event.RepairReceived(three, new CopyMessage.Request(5, false)));

        assertThat(source.effects(Effect.SendRepair.class))
                .extracting(Effect.SendRepair::message)
                .hasExactlyElementsOfTypes(CopyMessage.Piece.class, CopyMessage.Refusal.class);
    }

    @Test
    void aCopyFromTheElectedLeaderIsFinishedBeforeJoiningIt() {
        List<RepairMessage> inFlight = startCopy();
        PeerFixture two = new PeerFixture(2, 3);
        exchange(wiped, two, holder);
        assertThat(wiped.traced(TraceEvent.LeaderDecided.class)).isNotEmpty();
        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isEmpty();

        inFlight.forEach(piece -> wiped.step(new Event.RepairReceived(new ServerId(1), piece)));
        exchange(wiped, two, holder);

        assertThat(wiped.effects(Effect.AbandonSnapshot.class)).isEmpty();
        assertThat(wiped.effects(Effect.WriteSnapshot.class)).isNotEmpty().allMatch(Effect.WriteSnapshot::isIncoming);
        assertThat(wiped.status().lastLogged()).isEqualTo(LAST);
        assertThat(votes(wiped)).isTrue();
    }

    @Test
    void aCopyFromTheLeaderThatStallsDoesNotPreventJoiningIt() {
        startCopy();
        HistoryClaim claim = Claims.to(wiped, ALL, LAST);
        wiped.claims(1, PeerState.LEADING, 1, LAST, claim).claims(2, PeerState.FOLLOWING, 1, LAST, claim);
        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isEmpty();

        wiped.afterMillis((long) PeerFixture.INIT_LIMIT * PeerFixture.TICK);

        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isNotEmpty();
    }

    @Test
    void aCopyFromAnotherServerDoesNotDelayJoiningTheLeader() {
        startCopy();
        HistoryClaim claim = Claims.to(wiped, ALL, LAST);

        wiped.claims(2, PeerState.LEADING, 2, LAST, claim).claims(1, PeerState.FOLLOWING, 2, LAST, claim);

        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isNotEmpty();
    }

    @Test
    void theHolderOfAnOlderCopyJoinsAtOnce_becauseADiffIsShorter() {
        exchange(wiped, holder);
        holder.disk().log(Entries.entries(1, 3, 3));
        restart(holder);
        restart(wiped);
        assertThat(startCopy()).isNotEmpty();
        HistoryClaim claim = Claims.to(wiped, ALL, LAST.next());

        wiped.claims(1, PeerState.LEADING, 1, LAST.next(), claim).claims(2, PeerState.FOLLOWING, 1, LAST.next(), claim);

        assertThat(wiped.effects(Effect.ConnectToLeader.class)).isNotEmpty();
    }

    private static boolean hasStopped(PeerFixture server) {
        return !server.effects(Effect.Halt.class).isEmpty();
    }

    @Test
    void theLastHolderStopsOnlyWhenTheCopyIsInstalled() {
        holder.with(ReplicationConfig.DEFAULT.withPieceBytes(1));
        wiped.holdStorage();
        exchange(wiped, holder);
        assertThat(hasStopped(holder.step(new Event.StopRequested()))).isFalse();

        exchange(wiped.stored(), holder);
        assertThat(hasStopped(holder)).isTrue();
        assertThat(wiped.crashAndRestart().status().lastLogged()).isEqualTo(LAST);
    }

    @Test
    void aStopWaitsOneSecondForAVoterThatCopiesNothing_andNotAtAllIfAnotherHasData() {
        exchange(message -> false, wiped, holder);
        assertThat(hasStopped(holder.step(new Event.StopRequested()).afterMillis(999)))
                .isFalse();
        assertThat(hasStopped(holder.afterMillis(1))).isTrue();

        restart(holder);
        restart(wiped);
        exchange(message -> false, wiped, holder);
        hears(holder, 2, ALL, LAST).step(new Event.StopRequested());
        assertThat(hasStopped(holder)).isTrue();
    }

    @Test
    void aMissingPieceEndsTheAttempt() {
        holder.with(ReplicationConfig.DEFAULT.withPieceBytes(1));
        exchange(message -> !(message instanceof CopyMessage.Piece piece && piece.index() == 2), wiped, holder);

        assertThat(wiped.status().lastLogged()).isEqualTo(Zxid.ZERO);
        assertThat(wiped.traced(TraceEvent.Notice.class))
                .anyMatch(notice -> notice.text().contains("piece 2 is missing"));
    }

    @Test
    void aServerThatKnewOfDataWarnsWhenItServesAnEmptyDatabase() {
        hears(wiped, 1, ALL, LAST).step(new Event.ElectionLinkDown(new ServerId(1)));
        wiped.says(2, PeerState.LEADING, 2, Zxid.ZERO, 1).says(1, PeerState.FOLLOWING, 2, Zxid.ZERO, 1);
        wiped.dialed().accepts().leaderInfo(1).diff(Zxid.ZERO).newLeader(1).upToDate();

        assertThat(wiped.traced(TraceEvent.Warning.class))
                .anyMatch(warning -> warning.text().contains("server 1 had znodes up to " + LAST));
    }

    @Test
    void aRequestThatIsLostIsRepeated() {
        exchange(message -> false, wiped, holder);
        assertThat(wiped.status().lastLogged()).isEqualTo(Zxid.ZERO);

        exchange(wiped.afterMillis(2L * PeerFixture.INIT_LIMIT * PeerFixture.TICK), holder);
        assertThat(wiped.status().lastLogged()).isEqualTo(LAST);
    }

    @Test
    void anotherSourceIsAskedAfterAFailure() {
        PeerFixture three = new PeerFixture(3, 5);
        Provenance five = ensembleOf(5, 1, 2, 3, 4, 5);
        PeerFixture one = new PeerFixture(1, 5, diskOf(1, five));
        PeerFixture two = new PeerFixture(2, 5, diskOf(1, five));
        exchange(message -> false, three, one, two);
        assertThat(three.effects(Effect.SendRepair.class)).hasSize(1);

        for (int failure = 0; failure < 2; failure++) {
            exchange(message -> false, three.afterMillis((long) PeerFixture.INIT_LIMIT * PeerFixture.TICK), one, two);
            exchange(message -> false, three.afterMillis(1_000), one, two);
        }

        assertThat(three.effects(Effect.SendRepair.class))
                .extracting(send -> send.to().value())
                .startsWith(1L, 2L, 1L);
    }

    /** The wiped server has an older copy, and its heap has room for one tree. */
    private void holdOlderCopyInSmallHeap() {
        exchange(wiped, holder);
        holder.disk().log(Entries.entries(1, 3, 3));
        restart(holder);
        restart(wiped);
        wiped.peer().buffers().fixAt(wiped.peer().tree().heapBytes() + 1);
    }

    @Test
    void anOlderCopyIsReplacedAlthoughTwoTreesDoNotFit() {
        holdOlderCopyInSmallHeap();
        List<RepairMessage> inFlight = startCopy();
        assertThat(wiped.peer().isTreeReleased()).isTrue();

        inFlight.forEach(piece -> wiped.step(new Event.RepairReceived(new ServerId(1), piece)));
        exchange(wiped, holder);

        assertThat(wiped.status().lastLogged()).isEqualTo(LAST.next());
        assertThat(wiped.peer().tree().digest()).isEqualTo(holder.peer().tree().digest());
    }

    @Test
    void aReleasedCopyIsReloadedIfItsReplacementFails() {
        holdOlderCopyInSmallHeap();
        long digest = wiped.peer().tree().digest();
        startCopy();
        assertThat(wiped.peer().isTreeReleased()).isTrue();

        wiped.step(new Event.ElectionLinkDown(new ServerId(1)));
        PeerFixture two = new PeerFixture(2, 3);
        exchange(two, wiped);

        assertThat(two.status().lastLogged()).isEqualTo(LAST);
        assertThat(two.peer().tree().digest()).isEqualTo(digest);
    }

    @Test
    void aRecoveredHistorySupersedesTheCopy() {
        exchange(wiped, holder);
        wiped.step(new Event.ElectionLinkDown(new ServerId(1)));
        hears(wiped, 1, Provenance.founded(EnsembleId.ofRecovery(9, 1)), Zxid.of(9, 1));

        assertThat(wiped.effects(Effect.DiscardHistory.class))
                .singleElement()
                .matches(Effect.DiscardHistory::hadZnodes);
        assertThat(wiped.status().integrity().holdsCopy()).isFalse();
        assertThat(wiped.status().integrity().foreignPeers()).isEmpty();
    }

    @Test
    void theMarkStaysUntilALeadersHistoryIsStored() {
        exchange(wiped, holder);
        HistoryClaim claim = Claims.to(wiped, ALL, LAST);
        wiped.claims(2, PeerState.LEADING, 2, LAST, claim).claims(1, PeerState.FOLLOWING, 2, LAST, claim);
        ScriptedLeader leader =
                wiped.dialed().ofOurs().accepts().leaderInfo(2).diff(LAST).newLeader(2);
        assertThat(wiped.disk().record().isCopy()).isTrue();

        leader.upToDate();
        assertThat(wiped.disk().record().isCopy()).isFalse();
        restart(wiped);
        assertThat(votes(wiped)).isTrue();
    }

    @Test
    void anEarlierReleaseIsNotAsked_andSeesNoWitnessInAWaitingCopy() {
        hears(wiped, 1, ALL, LAST).afterMillis(100);
        assertThat(wiped.effects(Effect.SendRepair.class)).isEmpty();

        restart(wiped);
        exchange(wiped, holder);
        HistoryClaim claim = lastOf(wiped);
        assertThat(claim.isBlank()).isFalse();
        assertThat(votes(wiped)).isFalse();
    }

    @Test
    void onlyAVoterGetsACopy() {
        holder.step(new Event.RepairReceived(new ServerId(9), new CopyMessage.Request(5, true)));

        assertThat(holder.effects(Effect.SendRepair.class))
                .extracting(Effect.SendRepair::message)
                .containsExactly(new CopyMessage.Refusal(5));
    }
}
