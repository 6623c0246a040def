package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.api.Test;

/** A request that bypassed {@code Requests} could delay lease renewals, and overtake the earlier requests of its recipe. */
@VerifyTier
class CandidateRequestsTest {
    @Test
    void onlyWhatLeasesDependOn_usesTheClientDirectly() {
        assertThat(MainClasses.ALL.that(CandidatePackagesTest.INTERNALS).stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> call.getTargetOwner().getName().equals("org.apache.zookeeper.ZooKeeper"))
                        .filter(call -> call.getTarget().getRawParameterTypes().stream()
                                .anyMatch(type -> type.getName().startsWith("org.apache.zookeeper.AsyncCallback")))
                        .map(call -> call.getOriginOwner().getSimpleName())
                        .distinct())
                .containsExactlyInAnyOrder("Requests", "LeaseRenewals", "DataLossGuard", "ClientInternals");
    }
}
