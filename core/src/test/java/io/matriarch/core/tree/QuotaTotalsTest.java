package io.matriarch.core.tree;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.tree.QuotaTotals.Total;
import org.junit.jupiter.api.Test;

class QuotaTotalsTest {
    @Test
    void namespacesBeyondTheMaximumShareOneSum() {
        QuotaTotals totals = new QuotaTotals();
        for (String name : new String[] {"d", "c", "b", "a"}) {
            totals.put("/zookeeper/quota/" + name + "/zookeeper_stats", 1, 10);
        }
        totals.put("/zookeeper/quota/c/zookeeper_stats", 2, 20);
        totals.remove("/zookeeper/quota/a/zookeeper_stats");
        assertThat(totals.byNamespace(1, "rest"))
                .containsExactly(entry("b", new Total(1, 1, 10)), entry("rest", new Total(2, 3, 30)));
        assertThat(totals.byNamespace(3, "rest")).containsOnlyKeys("b", "c", "d");
    }
}
