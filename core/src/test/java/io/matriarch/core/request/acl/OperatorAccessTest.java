package io.matriarch.core.request.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorAccessTest {
    private final OperatorAccess access = new OperatorAccess(ZnodeConfig.DEFAULT, AuthenticationRules.DEFAULT);
    private final List<Id> alice = access.identities("digest", "alice:secret", "10.0.0.1");

    private List<Acl> granting(int permissions) {
        return List.of(new Acl(permissions, alice.get(0)));
    }

    @Test
    void credentialsNeedAKnownSchemeAndTheRightPassword() {
        List<Id> wrong = access.identities("digest", "alice:wrong", "10.0.0.1");

        assertThat(access.identities("unknown", "alice:secret", "10.0.0.1")).isNull();
        assertThat(access.identities("digest", null, "10.0.0.1")).isNull();
        assertThat(access.identities("ip", null, "10.0.0.1")).containsExactly(new Id("ip", "10.0.0.1"));
        assertThat(access.isAdministrator(granting(Permission.ALL), wrong)).isFalse();
    }

    @Test
    void everyRequestedPermissionIsRequired() {
        for (int granted = 0; granted <= Permission.ALL; granted++) {
            for (int wanted = 1; wanted <= Permission.ALL; wanted++) {
                assertThat(access.permits(granting(granted), wanted, alice)).isEqualTo((granted & wanted) == wanted);
            }
            assertThat(access.isAdministrator(granting(granted), alice)).isEqualTo(granted == Permission.ALL);
        }
    }

    @Test
    void neitherAnOpenAclNorSkippedChecksMakeAnAdministrator() {
        OperatorAccess skipping =
                new OperatorAccess(ZnodeConfig.DEFAULT.withAclChecks(AclChecks.SKIPPED), AuthenticationRules.DEFAULT);

        assertThat(skipping.permits(granting(0), Permission.ALL, alice)).isTrue();
        assertThat(skipping.isAdministrator(Acl.OPEN, alice)).isFalse();
        assertThat(skipping.isAdministrator(List.of(), alice)).isFalse();
    }
}
