package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionPasswords.Match;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.SessionPassword;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The creation, distribution and retirement of an ensemble's session secret (ZAB-23). */
class EnsembleSecretTest {
    private static final SessionPasswords NO_FILE = SessionPasswords.generated(new byte[EnsembleSecret.VALUE_BYTES]);
    private static final EnsembleSecret CREATED = EnsembleSecret.active("0".repeat(64));
    private static final EnsembleSecret OLD = EnsembleSecret.active("a".repeat(64));
    private static final EnsembleId ID = new EnsembleId(7);
    private static final long SESSION = 0x100;

    private static PeerFixture server(MemoryDisk disk, SessionPasswords setting) {
        return server(3, disk, setting);
    }

    private static PeerFixture server(long self, MemoryDisk disk, SessionPasswords setting) {
        PeerFixture server = new PeerFixture(self, 3, disk);
        ClientServiceConfig clients = ClientServiceConfig.of(new ServerId(self), PeerFixture.TICK, 200, 2000);
        PeerConfig config = server.defaultConfig(PeerFixture.INIT_LIMIT).clients(clients.withPasswords(setting));
        return server.restartWith(config, disk.recovered()).step(new Event.TimePassed());
    }

    private static MemoryDisk used(EnsembleSecret secret) {
        return new MemoryDisk()
                .epochs(1, 1)
                .log(entries(1, 1, 2))
                .ofEnsemble(ID)
                .withSecret(secret);
    }

    /** Synchronizes a follower that supports secrets, and reports {@code own} if that has a value. */
    private static ScriptedLearner join(PeerFixture leader, long sid, EnsembleSecret own) {
        long epoch = leader.disk().currentEpoch();
        ScriptedLearner learner =
                leader.learner(sid).identifiedBy(leader.disk().ensemble(), null).sharingSecrets();
        learner.followerInfo(epoch);
        if (own.hasValue()) {
            learner.sends(own.packet());
        }
        return learner.ackEpoch(epoch, leader.status().lastLogged()).ackNewLeader();
    }

    private static List<EnsembleSecret> received(ScriptedLearner learner) {
        return learner.packets(PacketType.SESSIONSECRET).stream()
                .map(packet -> EnsembleSecret.decode(packet.data()))
                .toList();
    }

    private static SessionPasswords passwords(PeerFixture server) {
        return server.peer().inspection().passwords();
    }

    private static Match verify(PeerFixture server, EnsembleSecret issuer) {
        return passwords(server).verify(SESSION, new SessionPasswords(List.of(issuer.value())).of(SESSION));
    }

    private static ScriptedLeader follow(PeerFixture server, EnsembleId id) {
        LeaderInfo info =
                new LeaderInfo(LearnerInfo.PROTOCOL_VERSION, Capabilities.IDENTIFIES | Capabilities.SHARES_SECRET, id);
        return server.turnsTo(3).accepts().sends(PacketType.LEADERINFO, z(2, 0), info.encode());
    }

    @Test
    void theFirstLeaderCreatesTheSecret_andSendsItBeforeTheHistory() {
        PeerFixture leader = server(new MemoryDisk(), NO_FILE).elected();
        ScriptedLearner one = join(leader, 1, EnsembleSecret.NONE);

        assertThat(leader.disk().secret()).isEqualTo(CREATED);
        assertThat(received(one)).containsExactly(CREATED);
        assertThat(one.got().get(1)).startsWith("SESSIONSECRET");
        assertThat(passwords(leader).verify(SESSION, SessionPassword.of(SESSION)))
                .isNotEqualTo(Match.VALID);
        assertThat(leader.effects().toString()).doesNotContain("0".repeat(32), "30".repeat(8));
    }

    @Test
    void aRestoredEnsembleGetsASecret() {
        MemoryDisk restored = new MemoryDisk().epochs(5, 5).ofEnsemble(EnsembleId.ofRecovery(5, 2));
        join(server(restored, NO_FILE).elected(), 1, EnsembleSecret.NONE);

        assertThat(restored.secret()).isEqualTo(CREATED);
    }

    @Test
    void anEnsembleWithAHistoryOrAFileGetsNone() {
        PeerFixture migrated = server(used(EnsembleSecret.NONE), NO_FILE).elected();
        PeerFixture withFile =
                server(new MemoryDisk(), new SessionPasswords(List.of("own"))).elected();

        assertThat(received(join(migrated, 1, EnsembleSecret.NONE))).isEmpty();
        assertThat(received(join(withFile, 1, EnsembleSecret.NONE))).isEmpty();
        assertThat(passwords(migrated)).isEqualTo(SessionPasswords.DERIVABLE);
    }

    @Test
    void aZooKeeperMemberRetiresTheSecret_butAnUnlistedObserverDoesNot() {
        PeerFixture leader = server(used(OLD), NO_FILE).elected();
        ScriptedLearner one = join(leader, 1, OLD);
        assertThat(received(leader.learner(9).ofObservers().synchronizes(0, 0, Zxid.ZERO)))
                .isEmpty();
        assertThat(leader.disk().secret()).isEqualTo(OLD);

        assertThat(received(leader.learner(2).synchronizes(1, 1, z(1, 2)))).isEmpty();

        assertThat(received(one)).containsExactly(OLD, OLD.retired());
        assertThat(passwords(leader).of(SESSION)).isEqualTo(SessionPassword.of(SESSION));
        assertThat(verify(leader, OLD)).isEqualTo(Match.VALID);
        assertThat(leader.traced(TraceEvent.Warning.class).toString()).contains("server 2", "secretFile");
    }

    @ParameterizedTest
    @CsvSource({
        "none, old, old",
        "lost, old, old",
        "lost, none, created",
        "old, retired, retired",
        "retired, old, retired",
        "old, created, old"
    })
    void aLeaderTakesFromAFollowerWhatItHasLostOrMissed(String ofLeader, String ofFollower, String result) {
        PeerFixture leader = server(used(named(ofLeader)), NO_FILE).elected();

        assertThat(received(join(leader, 1, named(ofFollower)))).containsExactly(named(result));
        assertThat(leader.disk().secret()).isEqualTo(named(result));
    }

    private static EnsembleSecret named(String name) {
        return switch (name) {
            case "old" -> OLD;
            case "retired" -> OLD.retired();
            case "created" -> CREATED;
            case "lost" -> EnsembleSecret.LOST;
            default -> EnsembleSecret.NONE;
        };
    }

    @Test
    void aLearnerStoresTheSecretWithTheHistory_beforeItsEpoch() {
        PeerFixture follower = server(1, new MemoryDisk(), NO_FILE);
        ScriptedLeader leader = follow(follower, ID)
                .sends(PacketType.SESSIONSECRET, Zxid.ZERO, OLD.packet().data());
        assertThat(follower.disk().secret()).isEqualTo(EnsembleSecret.NONE);

        leader.diff(Zxid.ZERO).newLeader(2).upToDate();

        assertThat(follower.effects().stream().map(Object::getClass).map(Class::getName))
                .containsSubsequence(
                        Effect.StoreSessionSecret.class.getName(), Effect.StoreCurrentEpoch.class.getName());
        assertThat(verify(server(follower.disk(), NO_FILE), OLD)).isEqualTo(Match.VALID);
    }

    @ParameterizedTest
    @CsvSource({"7, true", "0, false"})
    void aLearnerReportsItsSecretOnlyWithinItsEnsemble(long leaderId, boolean isReported) {
        ScriptedLeader leader = follow(server(1, used(OLD), NO_FILE), new EnsembleId(leaderId));

        assertThat(leader.packets().contains(OLD.packet())).isEqualTo(isReported);
    }

    @Test
    void aZooKeeperLeaderRetiresTheSecret() {
        PeerFixture follower = server(1, used(OLD), NO_FILE);
        follower.follows(3, 2);

        assertThat(follower.disk().secret()).isEqualTo(OLD.retired());
    }

    @ParameterizedTest
    @CsvSource({"zookeeper, VALID, retired", "own zookeeper, VALID, old", "own, FOREIGN, old"})
    void aFileAcceptsTheSecretAsLongAsItAcceptsDerivablePasswords(String file, Match match, String stored) {
        SessionPasswords setting = new SessionPasswords(List.of(file.split(" ")));
        PeerFixture leader = server(used(OLD), setting).elected();
        join(leader, 1, OLD);

        assertThat(passwords(leader).of(SESSION)).isEqualTo(setting.of(SESSION));
        assertThat(verify(leader, OLD)).isEqualTo(match);
        assertThat(leader.disk().secret()).isEqualTo(named(stored));
    }
}
