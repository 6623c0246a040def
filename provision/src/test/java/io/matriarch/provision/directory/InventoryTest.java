package io.matriarch.provision.directory;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryTest {
    private static final Blueprint BLUEPRINT = new Blueprint(
            "id", false, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null, 1 << 30);
    private static final App BILLING = app("billing", "/teams/billing");
    private static final Inventory INVENTORY =
            Inventory.of(BLUEPRINT, List.of("zk1")).with(BILLING);

    private static App app(String name, String path) {
        return new App(name, App.Kind.APP, path, null, false, List.of(), App.Share.UNLIMITED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/teams", "/teams/billing", "/teams/billing/reports"})
    void anOverlappingSubtree_isRefused_evenAfterItsOwnerWasRemoved(String path) {
        assertThatThrownBy(() -> INVENTORY.requireRoomFor(app("reports", path)))
                .hasMessageContainingAll("billing", "/teams/billing");
        assertThatThrownBy(
                        () -> INVENTORY.with(BILLING.with(App.Custody.REMOVED)).requireRoomFor(app("reports", path)))
                .hasMessageContainingAll("removed", "/teams/billing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/teams/bill", "/teams/billing2"})
    void aCommonPrefix_isNoOverlap(String path) {
        assertThatCode(() -> INVENTORY.requireRoomFor(app("reports", path))).doesNotThrowAnyException();
    }

    @Test
    void anApplication_keepsItsSubtree_afterAnotherOwnerWasAddedByHand() {
        Inventory shared = INVENTORY.with(app("audit", "/teams/billing").with(App.Custody.FOREIGN));

        assertThatCode(() -> shared.requireRoomFor(BILLING)).doesNotThrowAnyException();
    }
}
