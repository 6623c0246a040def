package io.matriarch.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SparseTreeTest {
    private final SparseTree tree = new SparseTree();

    @Test
    void children_keepTheirOrder_andAreFoundByName() {
        List<String> names =
                IntStream.range(0, 5000).mapToObj(i -> "größe-" + (5000 - i)).toList();
        List<SparseTree.Node> added =
                names.stream().map(name -> tree.at("/a/" + name)).toList();
        assertThat(names.stream().map(name -> tree.at("/a/" + name)).toList()).isEqualTo(added);
        assertThat(tree.at("/a").children()).extracting(SparseTree.Node::name).isEqualTo(names);
    }

    @Test
    void find_addsNothing() {
        SparseTree.Node leaf = tree.at("/a/b");
        assertThat(tree.find("/a/b")).isSameAs(leaf);
        assertThat(tree.find("/a/bc")).isNull();
        assertThat(tree.find("/a/b/c")).isNull();
        assertThat(tree.paths()).containsExactly("/", "/a", "/a/b");
    }
}
