package io.matriarch.server.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RequestBudgetTest {
    @Test
    void aRequestThatIsAloneMayExceedTheBudgetButNotTheRoomInTheHeap() {
        RequestBudget budget = new RequestBudget(Long.MAX_VALUE);
        budget.setLimits(1_000_000, 4_000_000);
        RequestBudget.Reservation alone = budget.open();
        alone.add(3_000_000);

        assertThatThrownBy(() -> alone.add(2_000_000))
                .isInstanceOf(OverloadedException.class)
                .hasMessageContainingAll("5000000", "4000000", "-Xmx");
    }
}
