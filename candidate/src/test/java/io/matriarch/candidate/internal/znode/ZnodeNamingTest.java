package io.matriarch.candidate.internal.znode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ZnodeNamingTest {
    private static final UUID ID = new UUID(1, 2);

    @Test
    void ownNames_areNeverRivals_unlessTheyAreThoseOfMesos() {
        for (ZnodeNaming first : ZnodeNaming.values()) {
            for (ZnodeNaming second : ZnodeNaming.values()) {
                for (ProcessIdentity process : Arrays.asList(null, new ProcessIdentity(7, "host"))) {
                    String name = second.prefix(ID, 0, process) + "0000000001";

                    assertThat(first.isIgnoredBy(name))
                            .as("%s and %s", first, name)
                            .isEqualTo(second == ZnodeNaming.MESOS && first != second);
                }
            }
        }
    }

    @Test
    void defaultNamesOfTheLastRelease_areNoRivals() {
        for (ZnodeNaming naming : ZnodeNaming.values()) {
            for (String label : new String[] {"-candidate-", "-read-", "-write-"}) {
                assertThat(naming.isIgnoredBy("_c_" + ID + label + "0000000001"))
                        .isFalse();
            }
        }
    }

    @Test
    void reader_yieldsOnlyToWriters() {
        assertThat(ZnodeNaming.READ.isIgnoredBy("ab__rlock__0000000001")).isFalse();
        assertThat(ZnodeNaming.READ.isIgnoredBy("ab__lock__0000000001")).isTrue();
        assertThat(ZnodeNaming.WRITE.isIgnoredBy("ab__rlock__0000000001")).isTrue();
    }
}
