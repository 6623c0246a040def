package io.matriarch.bench.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TableTest {
    private final Table table = new Table().left("server", 0).right("ms", 5).left("note", 9);

    @Test
    void cells_alignWithTheirHeadings() {
        assertThat(table.header()).isEqualTo("server     ms  note");
        assertThat(table.row("etcd", Table.decimal(1.25, 1), "")).isEqualTo("etcd      1.3");
    }

    @Test
    void wideCell_isNotCut() {
        assertThat(table.row("Matriarch", 123456, "x")).isEqualTo("Matriarch  123456  x");
    }

    @Test
    void missingCell_isRejected() {
        assertThatThrownBy(() -> table.row("etcd", 1)).isInstanceOf(IllegalArgumentException.class);
    }
}
