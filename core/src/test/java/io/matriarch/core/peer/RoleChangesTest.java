package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleChangesTest {
    private static final Now NOW = new Now(0, 0);

    @ParameterizedTest
    @CsvSource({
        "Looking,          Following Leading",
        "DesignatedLeader, Looking Following Leading",
        "Following,        Looking DesignatedLeader",
        "Leading,          Looking DesignatedLeader"
    })
    void eachRole_isFollowedByTheseOnly(String from, String legal) {
        for (Class<?> to : Role.class.getPermittedSubclasses()) {
            assertThat(RoleChanges.isLegal(role(from), to.asSubclass(Role.class)))
                    .as("%s to %s", from, to.getSimpleName())
                    .isEqualTo((" " + legal + " ").contains(" " + to.getSimpleName() + " "));
        }
    }

    @Test
    void aTreeWithUncommittedTransactions_isNotServed() {
        ZabContext zab = ZabFixture.zab(effect -> {}, NOW);
        zab.history().reload(zab.out());
        assertThatIllegalStateException().isThrownBy(() -> RoleChanges.requireAbleToServe(zab));
        zab.history().reloaded(NOW, new MemoryDisk().log(entries(5, 1, 2)).recovered());
        assertThatIllegalStateException()
                .isThrownBy(() -> RoleChanges.requireAbleToServe(zab))
                .withMessageContaining("uncommitted transaction 0x500000002");
        zab.history().commitAll(NOW);
        RoleChanges.requireAbleToServe(zab);
    }

    @Test
    void aHistoryOfAnEpochThatWasNotEntered_isNotServed() {
        ZabContext zab = ZabFixture.zab(effect -> {}, NOW);
        zab.history().takeSnapshot(NOW, new DataTree(), Zxid.of(6, 0));
        assertThatIllegalStateException()
                .isThrownBy(() -> RoleChanges.requireAbleToServe(zab))
                .withMessageContainingAll("0x600000000", "currentEpoch is 5");
    }

    @Test
    void aServerCannotFollowItself() {
        Decision forSelf = new Decision(new Vote(new ServerId(1), Zxid.ZERO, 0), 1, TraceEvent.DecisionRule.ALL_HEARD);
        Role following =
                new Following(ZabFixture.zab(effect -> {}, NOW), null, forSelf, null, null, PeerState.FOLLOWING);
        RoleChanges roles = new PeerFixture(1, 3).peer().roles;
        assertThatIllegalStateException()
                .isThrownBy(() -> roles.become(following, "test"))
                .withMessageContaining("cannot enter FOLLOWING");
    }

    @Test
    void aServerWithADamagedHistory_mayFollowAndRequestsASnapshot() {
        MemoryDisk disk = new MemoryDisk().epochs(1, 1).damaged(new Damage("log.1 is damaged", "", null));
        ScriptedLeader leader =
                new PeerFixture(1, 3, disk).hearsOf(3, 2).dialed().accepts();
        assertThat(leader.leaderInfo(2).got()).endsWith("ACKEPOCH -1 of -1");
    }

    private static Class<? extends Role> role(String name) {
        return Arrays.stream(Role.class.getPermittedSubclasses())
                .filter(role -> role.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow()
                .asSubclass(Role.class);
    }
}
