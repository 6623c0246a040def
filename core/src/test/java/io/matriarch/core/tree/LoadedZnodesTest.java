package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Znodes come into the index in lots, each large enough to fill several parts of every shard. */
class LoadedZnodesTest {
    private static final int LOT = 20_000;

    private final Znode root = Znode.root();
    private final LoadedZnodes loaded = new LoadedZnodes();
    private final PathIndex index = new PathIndex();

    private Znode load(String path) {
        Znode node = new Znode(root, ZnodeContent.of(path, 1, Bytes.EMPTY), AclTable.OPEN, 1, 1);
        loaded.add(node, hash(path));
        return node;
    }

    private static int hash(String path) {
        return PathIndex.mixed(PathIndex.unmixed(PathIndex.EMPTY, path, 0, path.length()));
    }

    @Test
    void pathsWithOneHash_areToldApart() {
        Random random = new Random(1);
        Map<Integer, String> seen = new HashMap<>();
        String first;
        String second;
        do {
            second = "/" + random.nextLong();
            first = seen.put(hash(second), second);
        } while (first == null);
        Znode going = load(first);
        Znode staying = load(second);
        assertThat(index.addAll(loaded)).isNull();
        assertThat(index.find(second, second.length())).isSameAs(staying);

        index.remove(going, first);
        assertThat(index.find(first, first.length())).isNull();
        assertThat(index.find(second, second.length())).isSameAs(staying);
    }

    @Test
    void allLots_areFound() {
        List<Znode> nodes = new ArrayList<>();
        for (int i = 1; i <= 2 * LOT; i++) {
            nodes.add(load("/n" + i));
            if (i % LOT == 0) {
                assertThat(index.addAll(loaded)).isNull();
                loaded.clear();
            }
        }
        assertThat(index.size()).isEqualTo(nodes.size());
        assertThat(nodes).allMatch(node -> index.find(node.path(), node.path().length()) == node);
    }

    @Test
    void aZnodeOfAnEarlierLot_isThereTwice() {
        load("/a");
        assertThat(index.addAll(loaded)).isNull();
        loaded.clear();
        load("/b");
        Znode again = load("/a");
        assertThat(index.addAll(loaded)).isSameAs(again);
    }
}
