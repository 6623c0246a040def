package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server may write 0.0.0.0 into its own line, as containers have it: the others could never call it there. */
class WildcardAddressTest {
    private static final Configuration ALL_NAMED = PeerFixture.configuration(3, 3);
    private static final Configuration ESTABLISHED = ALL_NAMED.withVersion(z(1, 0).value());

    /** The configuration in which {@code sid} has written 0.0.0.0 about itself. */
    private static Configuration asWrittenBy(long sid) {
        List<Member> members = new ArrayList<>(ALL_NAMED.members().values());
        int port = (int) (2 * sid);
        members.set((int) sid - 1, Member.parse(new ServerId(sid), "0.0.0.0:" + (port - 1) + ":" + port));
        return Configuration.of(0, members, null);
    }

    private static MemoryDisk diskWith(Configuration written) {
        MemoryDisk disk = new MemoryDisk();
        disk.perform(new Effect.StoreConfiguration(0, written, written));
        return disk;
    }

    @Test
    void aLeaderGivesTheOthersTheNameByWhichTheyCallIt() {
        PeerFixture leader = PeerFixture.reconfigurable(3, 3, diskWith(asWrittenBy(3)));
        leader.leadsWith(2, 1);

        assertThat(leader.disk().committed()).isEqualTo(ESTABLISHED);
        assertThat(leader.status().role()).as("and is still where it was").isEqualTo(PeerState.LEADING);
    }

    /** An observer on the same host calls it localhost, which the members could not use. */
    @Test
    void theNameThatAnUnlistedObserverUsesIsNotPassedOn() {
        PeerFixture leader = PeerFixture.reconfigurable(3, 3, diskWith(asWrittenBy(3)));
        List<Member> local = new ArrayList<>(ALL_NAMED.members().values());
        local.set(2, Member.parse(new ServerId(3), "localhost:5:6"));

        leader.tellsOf(101, PeerState.LOOKING, Configuration.of(0, local, null));
        leader.leadsWith(2, 1);

        assertThat(leader.disk().committed()).isEqualTo(ESTABLISHED);
    }

    /** Apache's leaders pass on what they have written. */
    @Test
    void whatAnotherHasWrittenAboutItselfDoesNotReplaceItsName() {
        PeerFixture looking = PeerFixture.reconfigurable(1, 3, diskWith(ALL_NAMED));

        looking.tellsOf(3, PeerState.LOOKING, asWrittenBy(3).withVersion(z(1, 0).value()));

        assertThat(looking.disk().committed()).isEqualTo(ESTABLISHED);
    }

    @Test
    void otherPortsAreAnotherPlace() {
        PeerFixture looking = PeerFixture.reconfigurable(1, 3, diskWith(ALL_NAMED));
        List<Member> moved = new ArrayList<>(ALL_NAMED.members().values());
        moved.set(2, Member.parse(new ServerId(3), "0.0.0.0:7:8"));
        Configuration told = Configuration.of(z(1, 0).value(), moved, null);

        looking.tellsOf(3, PeerState.LOOKING, told);

        assertThat(looking.disk().committed()).isEqualTo(told);
    }
}
