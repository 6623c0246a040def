package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.quorum.KeeperMembers.Support;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** KEEPER-6: how the capability bits encode support for Keeper's operations. */
class CapabilitiesTest {
    @ParameterizedTest
    @EnumSource(Support.class)
    void aPeerDecodesTheAnnouncedSupport(Support support) {
        int otherBits = support == Support.ZOOKEEPER ? 0 : Capabilities.OUR_CAPABILITIES;
        assertThat(Capabilities.keeperSupport(otherBits | Capabilities.of(support)))
                .isEqualTo(support);
    }
}
