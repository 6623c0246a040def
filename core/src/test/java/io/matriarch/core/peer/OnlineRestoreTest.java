package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.opens;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database that an operator brings (SURFACE-4), on a server that needs nobody else to lead. */
class OnlineRestoreTest {
    private static final int EPHEMERAL = 1;
    private static final long KNOWN = 0x77;
    /** Epoch 1 is on the disk, and the server leads the next one. */
    private static final long LED = 2;

    private static final SessionRules LOCAL_SESSIONS = new SessionRules(true, true, false);

    private final PeerFixture server =
            PeerFixture.standalone(new MemoryDisk().log(entries(1, 1, 3)).epochs(1, 1));

    /** With the session {@link #KNOWN}. */
    private static DataTree backup(int epoch) {
        MemoryDisk disk =
                new MemoryDisk().log(Entries.both(entries(epoch, 1, 2), List.of(opens(KNOWN, 1000, z(epoch, 3)))));
        return disk.epochs(epoch, epoch).recovered().tree();
    }

    private List<TraceEvent> outcomes() {
        return outcomes(server);
    }

    private static List<TraceEvent> outcomes(PeerFixture server) {
        return server.effects(Effect.Trace.class).stream()
                .map(Effect.Trace::event)
                .filter(event -> event instanceof TraceEvent.DatabaseRestored
                        || event instanceof TraceEvent.DatabaseNotRestored
                        || event instanceof TraceEvent.RestoreOutcomeUnknown)
                .toList();
    }

    @Test
    void itTakesThePlaceOfTheOldOneAndLasts() {
        server.step(new Event.RestoreRequested(backup(1)));
        assertThat(server.status().isServing()).isTrue();
        assertThat(server.disk().snapshotZxid()).isEqualTo(Zxid.ofRestored(LED));
        assertThat(outcomes()).containsExactly(new TraceEvent.DatabaseRestored(z(3, 0)));
        for (PeerFixture each : List.of(server, server.crashAndRestart())) {
            assertThat(each.hasApplied(z(1, 2))).isTrue();
            assertThat(each.hasApplied(z(1, 3))).isFalse();
        }
    }

    @Test
    void withIsolation_aRevocationDuringTheWriteOfTheSnapshotIsKept() {
        PeerFixture isolated = server.with(ZnodeConfig.DEFAULT.withAclChecks(AclChecks.ISOLATED));
        Event written = stallsWrite(isolated, new Event.RestoreRequested(backup(1)));
        LinkId link = isolated.nextLink();
        isolated.step(new Event.ClientLinkUp(link, "10.0.0.1", List.of(new Id("super", ""))));
        Bytes policy = Bytes.utf8("revoked all digest:a:hash\n");
        new ScriptedClient(isolated, link)
                .connects(1000)
                .asks(
                        1,
                        new Request.Create(
                                OpCode.CREATE, IsolationPolicy.PATH, policy, Acl.OPEN, 0, Request.Create.NO_TTL));

        isolated.step(written);

        assertThat(isolated.hasApplied(z(1, 3))).isFalse();
        assertThat(isolated.peer().tree().isolation().encode()).isEqualTo(policy);
        assertThat(isolated.crashAndRestart().peer().tree().isolation().encode())
                .isEqualTo(policy);
    }

    @Test
    void theNextEpochComesAfterAllThatItHasSeen() {
        server.step(new Event.RestoreRequested(backup(40)));
        assertThat(server.status().currentEpoch()).isEqualTo(41);
        for (PeerFixture each : List.of(server, server.crashAndRestart())) {
            assertThat(each.hasApplied(z(40, 2))).isTrue();
            assertThat(each.hasApplied(z(1, 1))).isFalse();
        }
    }

    @Test
    void runningSessionsAndThoseOfTheBackupExpire() {
        ScriptedClient running = server.client().connects(1000);
        long session = running.sessionId();
        server.forget().step(new Event.RestoreRequested(backup(1)));
        assertThat(running.answers()).containsExactly("CLOSED");
        for (PeerFixture each : List.of(server, server.crashAndRestart())) {
            assertThat(each.client().resumes(session, 1000).sessionId()).isZero();
            assertThat(each.client().resumes(KNOWN, 1000).sessionId()).isZero();
        }
    }

    @Test
    void noEphemeralZnodeSurvivesAndTheDigestMatchesTheSnapshot() {
        DataTree backup = backup(1);
        for (int n = 1; n <= 1000; n++) {
            // Half of the owners are missing from the session table, as in a fuzzy snapshot.
            TxnHeader header = new TxnHeader(n % 2 == 0 ? KNOWN : n + 1000, n, z(1, 3 + n), 0, OpCode.CREATE);
            backup.apply(
                    new Txn(header, new CreateTxn("/lock" + n, Bytes.EMPTY, Acl.OPEN, true, n + 2), null),
                    TreeListener.NONE);
        }
        assertThat(backup.ephemeralCount()).isEqualTo(1000);

        server.step(new Event.RestoreRequested(backup));
        server.client().connects(1000).asks(1, ScriptedClient.create("/after", 0));

        DataTree reloaded = server.crashAndRestart().peer().tree();
        assertThat(reloaded.ephemeralCount()).isZero();
        assertThat(reloaded.find("/after")).isNotNull();
        assertThat(reloaded.digest()).isEqualTo(server.peer().tree().digest());
        assertThat(reloaded.digestMismatches()).isZero();
    }

    @Test
    void localSessionsOfTheLeaderExpire() {
        PeerFixture leader = new PeerFixture(3, 3, LOCAL_SESSIONS);
        leader.leadsWith(2, 1);
        leader.client().connects(1000);
        assertThat(leader.status().localSessionCount()).isOne();
        leader.step(new Event.RestoreRequested(backup(1)));
        assertThat(leader.status().localSessionCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void localSessionsOfALearnerExpireOnlyIfTheSnapshotFollowsARestore(boolean isRestored) {
        PeerFixture follower = new PeerFixture(1, 3, LOCAL_SESSIONS);
        ScriptedLeader first = follower.follows(3, 1);
        long session = follower.client().connects(1000).sessionId();
        first.disconnects();

        rejoin(follower, isRestored ? Zxid.ofRestored(1) : null);

        assertThat(follower.client().resumes(session, 1000).sessionId() == session)
                .isEqualTo(!isRestored);
    }

    /** Server 2 leads epoch 9 and sends a snapshot with this restore marker. */
    private static void rejoin(PeerFixture server, @Nullable Zxid marker) {
        DataTree tree = new DataTree();
        if (marker != null) {
            RestoredTree.mark(tree, marker, 0);
        }
        ScriptedLeader leader = server.hearsOf(2, 9).dialed().accepts();
        leader.leaderInfo(9).snap(z(9, 0), tree).newLeader(9).upToDate();
        leader.sends(PacketType.PING, z(9, 0), null);
    }

    /** A leader of epoch 1 that has installed a restore and stepped down. */
    private static PeerFixture installed() {
        PeerFixture leader = new PeerFixture(3, 3);
        leader.leadsWith(2, 1);
        return leader.step(new Event.RestoreRequested(backup(1)));
    }

    @Test
    void aRestoreThatAnotherLeaderCompletedIsReportedAsDone() {
        PeerFixture former = installed();
        rejoin(former, Zxid.ofRestored(1));
        assertThat(outcomes(former)).hasExactlyElementsOfTypes(TraceEvent.DatabaseRestored.class);
    }

    @Test
    void aRestoreThatAnotherLeaderDiscardedIsReportedAsFailed() {
        PeerFixture former = installed();
        rejoin(former, null);
        assertThat(outcomes(former)).hasExactlyElementsOfTypes(TraceEvent.DatabaseNotRestored.class);
    }

    @Test
    void aLaterRestoreHidesTheOutcome() {
        PeerFixture former = installed();
        rejoin(former, Zxid.ofRestored(5));
        assertThat(outcomes(former)).hasExactlyElementsOfTypes(TraceEvent.RestoreOutcomeUnknown.class);
    }

    @Test
    void withoutAQuorumTheOutcomeIsUnknownUntilTheServerRejoins() {
        PeerFixture former = installed().afterMillis(60_000);
        assertThat(outcomes(former)).hasExactlyElementsOfTypes(TraceEvent.RestoreOutcomeUnknown.class);
        rejoin(former.forget(), Zxid.ofRestored(1));
        assertThat(outcomes(former)).hasExactlyElementsOfTypes(TraceEvent.DatabaseRestored.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void heartbeatsContinueDuringTheInstallation(boolean isHeartbeatWaiting) {
        PeerFixture leader = new PeerFixture(3, 3).with(HeartbeatConfig.DEFAULT).elected();
        List<ScriptedLearner> followers = List.of(
                leader.learner(1).ofOursWithHeartbeats(), leader.learner(2).ofOursWithHeartbeats());
        followers.forEach(follower -> follower.followerInfo(0));
        followers.forEach(follower -> follower.ackEpoch(0, Zxid.ZERO));
        followers.forEach(ScriptedLearner::ackNewLeader);
        leader.holdStorage();
        if (isHeartbeatWaiting) {
            followers.get(0).forwards(KNOWN, 0, new Request.CreateSession(1000));
            followers.forEach(follower -> follower.ack(z(1, 1)));
            leader.afterMillis(150);
        }

        leader.step(new Event.RestoreRequested(backup(1)));

        for (int beat = 0; beat < 200; beat++) {
            leader.forget().afterMillis(100);
            List<QuorumPacket> pings = leader.effects(Effect.SendPacket.class).stream()
                    .filter(sent -> sent.link().equals(followers.get(0).link()))
                    .map(Effect.SendPacket::packet)
                    .filter(packet -> packet.type() == PacketType.PING)
                    .toList();
            assertThat(pings).as("heartbeat %d", beat).anyMatch(ping -> ping.data() != null);
            pings.forEach(ping -> followers.forEach(follower -> follower.echoes(ping.zxid())));
        }
        assertThat(leader.status().isServing()).isTrue();
        assertThat(leader.unstored()).anyMatch(Effect.InstallSnapshot.class::isInstance);
    }

    @Test
    void untilItIsDurableClientsReadTheOldOneAndNothingIsProposed() {
        ScriptedClient client = server.client().connects(1000);
        server.holdStorage().step(new Event.RestoreRequested(backup(1)));
        client.asks(1, ScriptedClient.create("/late", 0));
        while (server.unstored().stream().anyMatch(Effect.InstallSnapshot.class::isInstance)) {
            assertThat(server.hasApplied(z(1, 3))).isTrue();
            assertThat(server.unstored()).noneMatch(Effect.Append.class::isInstance);
            server.stored(1);
        }
        assertThat(client.answers()).containsExactly("CLOSED");
        while (!server.unstored().isEmpty()) {
            assertThat(server.status().isServing()).isFalse();
            assertThat(outcomes()).isEmpty();
            server.stored(1);
        }
        assertThat(outcomes()).hasExactlyElementsOfTypes(TraceEvent.DatabaseRestored.class);
        assertThat(server.hasApplied(z(1, 3))).isFalse();
    }

    @Test
    void aServerThatDoesNotLeadRefusesIt() {
        PeerFixture member = new PeerFixture(1, 3);
        member.step(new Event.RestoreRequested(backup(1)));
        assertThat(member.effects(Effect.Trace.class))
                .contains(new Effect.Trace(new TraceEvent.DatabaseNotRestored("this server is not the leader")));
    }

    @Test
    void oneThatHasSeenTheLastEpochIsRefused() {
        server.step(new Event.RestoreRequested(backup(Integer.MAX_VALUE)));
        assertThat(outcomes()).hasExactlyElementsOfTypes(TraceEvent.DatabaseNotRestored.class);
        assertThat(server.hasApplied(z(1, 3))).isTrue();
    }

    @Test
    void aRestoreThatIsStillBeingWrittenIsReplacedByANewerOne() {
        server.peer()
                .step(server.now(), new Event.RestoreRequested(backup(40))); // the disk never responds to this step

        server.step(new Event.RestoreRequested(backup(1)));

        assertThat(outcomes())
                .satisfiesExactly(
                        first -> assertThat(first.sentence()).contains("newer restore"),
                        second -> assertThat(second).isEqualTo(new TraceEvent.DatabaseRestored(z(3, 0))));
        assertThat(server.effects(Effect.AbandonSnapshot.class)).hasSize(1);
    }

    /** Delivers an event that starts a snapshot. Its last write stalls until the test delivers the returned event. */
    private static Event stallsWrite(PeerFixture server, Event start) {
        Effect.WriteSnapshot write = server.peer().step(server.now(), start).stream()
                .filter(Effect.WriteSnapshot.class::isInstance)
                .map(Effect.WriteSnapshot.class::cast)
                .findFirst()
                .orElseThrow();
        server.disk().write(write);
        Event written = new Event.SnapshotPieceWritten(write.snapshotId());
        return write.piece() instanceof SnapshotPiece.End ? written : stallsWrite(server, written);
    }

    @Test
    void aSessionThatTakesALockDuringTheWriteExtendsTheLeaseWait() {
        server.client().connects(400).asks(1, ScriptedClient.create("/early", EPHEMERAL));
        Event written = stallsWrite(server, new Event.RestoreRequested(backup(1)));
        server.client().connects(1500).asks(1, ScriptedClient.create("/late", EPHEMERAL));
        assertThat(server.effects(Effect.WriteSnapshot.class))
                .as("one write is in flight at a time")
                .isEmpty();

        server.step(written);

        assertThat(LeaseWait.millis(server.crashAndRestart().peer().tree())).isEqualTo(1500);
        assertThat(server.disk().unfinishedSnapshots()).isZero();
    }

    @Test
    void aLeaderThatLosesItsQuorumDuringTheWriteCancelsTheRestore() {
        PeerFixture leader = new PeerFixture(3, 3);
        List<ScriptedLearner> followers = leader.leadsWith(2, 1);
        Event written = stallsWrite(leader, new Event.RestoreRequested(backup(1)));

        followers.forEach(ScriptedLearner::disconnects);
        leader.afterMillis(1000).step(written);

        assertThat(outcomes(leader)).hasExactlyElementsOfTypes(TraceEvent.DatabaseNotRestored.class);
        assertThat(leader.effects(Effect.InstallSnapshot.class)).isEmpty();
        assertThat(leader.disk().unfinishedSnapshots()).isZero();
    }

    @Test
    void aSecondRestoreIsRefusedDuringTheInstallation() {
        server.holdStorage().step(new Event.RestoreRequested(backup(1)));

        server.step(new Event.RestoreRequested(backup(40)));

        assertThat(outcomes()).hasExactlyElementsOfTypes(TraceEvent.DatabaseNotRestored.class);
        assertThat(server.stored().hasApplied(z(40, 1))).isFalse();
    }

    @Test
    void noSnapshotOfTheFormerTreeFinishesOrStartsDuringTheInstallation() {
        Event written = stallsWrite(server, new Event.SnapshotRequested());
        server.forget().holdStorage().step(new Event.RestoreRequested(backup(1)));

        server.step(written).step(new Event.SnapshotRequested());
        assertThat(server.effects(Effect.FinishSnapshot.class)).isEmpty();

        while (!server.unstored().isEmpty()) {
            server.stored();
        }
        assertThat(server.effects(Effect.FinishSnapshot.class))
                .singleElement()
                .matches(snapshot -> snapshot.zxid().isAfter(Zxid.ofRestored(LED)));
    }

    @Test
    void theNextEpochIsOfferedWithoutAnotherFsync() {
        PeerFixture leader = installed().holdStorage().elected();

        assertThat(leader.learner(1).ofOurs().followerInfo(1).got())
                .anyMatch(packet -> packet.startsWith("LEADERINFO"));
        assertThat(leader.unstored()).noneMatch(Effect.StoreAcceptedEpoch.class::isInstance);
    }

    @Test
    void theRestoredTreeListsTheCurrentMembers() {
        PeerFixture leader = installed();

        assertThat(leader.peer().tree().find(DataTree.CONFIG).data())
                .isEqualTo(Bytes.utf8(leader.status().configuration().text()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKnownOutcomeIsNotReportedAgainWhenTheQuorumIsLost(boolean isAdopted) {
        PeerFixture former = installed();
        rejoin(former, isAdopted ? Zxid.ofRestored(1) : null);

        former.dialed().disconnects();

        assertThat(outcomes(former.afterMillis(60_000))).hasSize(1);
    }

    @Test
    void aLeaderReportsSuccessOnlyAfterALongLeaseWait() {
        LeaseWait.begin(server.peer().tree(), 30_000);
        server.step(new Event.RestoreRequested(backup(1)));

        assertThat(outcomes(server.afterMillis(29_000))).isEmpty();
        assertThat(outcomes(server.afterMillis(2_000))).hasExactlyElementsOfTypes(TraceEvent.DatabaseRestored.class);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aRestoreMustNotUseUpTheLastEpoch(int epochsLeft, boolean isRestored) {
        int epoch = Integer.MAX_VALUE - epochsLeft;

        server.step(new Event.RestoreRequested(backup(epoch)));

        assertThat(server.hasApplied(z(epoch, 1))).isEqualTo(isRestored);
        assertThat(server.status().isServing()).isTrue();
    }
}
