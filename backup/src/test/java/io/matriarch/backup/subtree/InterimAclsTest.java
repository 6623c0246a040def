package io.matriarch.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

/** The recognition of the ACLs that an interrupted restore or import leaves. */
class InterimAclsTest {
    @Test
    void anEntryThatWasAddedAfterAnInterruption_isANewerChange() throws Exception {
        List<ACL> saved = ZooDefs.Ids.READ_ACL_UNSAFE;
        List<ACL> live = new InterimAcls(Set.of(), () -> new Id("sasl", "operator")).interim(saved);
        assertThat(InterimAcls.isInterim(live, saved)).isTrue();

        live.add(new ACL(ZooDefs.Perms.WRITE, new Id("sasl", "app")));
        assertThat(InterimAcls.isInterim(live, saved)).isFalse();
    }
}
