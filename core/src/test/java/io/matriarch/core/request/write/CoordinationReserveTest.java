package io.matriarch.core.request.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of the room above the tree limit that each kind of write may use. */
class CoordinationReserveTest {
    private static final long LIMIT = 1 << 20;
    private static final long SESSION = 1;

    private final MemoryLimits limits = new MemoryLimits(new MemoryBudget(64 << 20, LIMIT), () -> LIMIT);
    private final CoordinationReserve reserve = new CoordinationReserve(new DataTree(), limits);
    private final long eighth = limits.reserveBytes() / 8;

    private static PendingNode node(int dataBytes, long owner) {
        PendingNode node = PendingNode.created("/a", 1, 0, Acl.OPEN);
        node.setData(Bytes.wrap(new byte[dataBytes]), 0);
        node.own(owner);
        return node;
    }

    private static TreeGrowth create(PendingNode node, int siblings, long aclBytes) {
        PendingNode parent = node(0, 0);
        parent.childCount = siblings;
        TreeGrowth growth = new TreeGrowth();
        growth.created(node, parent, false, aclBytes);
        return growth;
    }

    private static TreeGrowth change(PendingNode after, long aclBytes) {
        TreeGrowth growth = new TreeGrowth();
        growth.changed(node(0, after.ephemeralOwner), after, aclBytes);
        return growth;
    }

    private static TreeGrowth of(TreeGrowth.Kind kind, int siblings) {
        return switch (kind) {
            case UPDATE -> change(node(512, 0), 0);
            case PARENT -> create(node(0, 0), siblings, 0);
            case CONTAINER -> create(node(0, NodeOwner.CONTAINER), siblings, 0);
            case EPHEMERAL -> create(node(0, SESSION), siblings, 0);
            default -> create(node(1, 0), siblings, 0);
        };
    }

    /** Whether the write is admitted if it brings the use of the reserve to {@code usedBytes}. */
    private boolean admits(TreeGrowth growth, long usedBytes, long wallMillis) {
        return reserve.admit(SESSION, growth, LIMIT + usedBytes - growth.bytes(), wallMillis);
    }

    /** Lets the session take too much for light writes, and returns that amount. */
    private long takeMuch() {
        TreeGrowth large = create(node(4_000, SESSION), 0, 0);
        assertThat(admits(large, large.bytes(), 0)).isTrue();
        return large.bytes();
    }

    @ParameterizedTest
    @CsvSource({
        "DATA, 0, 0",
        "UPDATE, 0, 3",
        "PARENT, 255, 6",
        "PARENT, 256, 0",
        "CONTAINER, 255, 7",
        "CONTAINER, 256, 4",
        "EPHEMERAL, 255, 8",
        "EPHEMERAL, 256, 5"
    })
    void aLightWriteMayFillThePartOfItsKind(TreeGrowth.Kind kind, int siblings, int eighths) {
        TreeGrowth growth = of(kind, siblings);

        assertThat(admits(growth, 0, 0)).isTrue();
        assertThat(admits(growth, eighths * eighth + 1, 0)).isFalse();
        assertThat(admits(growth, eighths * eighth, 0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"UPDATE, 2, 8", "PARENT, 3, 16", "CONTAINER, 4, 2", "EPHEMERAL, 5, 2"})
    void aBusySessionGetsOnlyAShareOfWhatIsFree(TreeGrowth.Kind kind, int eighths, int divisor) {
        TreeGrowth growth = of(kind, 0);
        long usedBytes = eighths * eighth - divisor * (takeMuch() + growth.bytes());

        assertThat(admits(growth, usedBytes + 1, 0)).isFalse();
        assertThat(admits(growth, usedBytes, 0)).isTrue();
    }

    @Test
    void aSessionIsLightAgainWhenItHasDeletedItsZnodes() {
        TreeGrowth lock = of(TreeGrowth.Kind.EPHEMERAL, 0);
        reserve.freed(SESSION, takeMuch() - 2_048);
        assertThat(admits(lock, 8 * eighth, 0)).isFalse();

        reserve.freed(SESSION, 1);
        assertThat(admits(lock, 8 * eighth, 0)).isTrue();
    }

    @Test
    void znodesThatOthersDeletedAreCreditedOnceAMinute() {
        TreeGrowth lock = of(TreeGrowth.Kind.EPHEMERAL, 0);
        takeMuch();

        assertThat(admits(lock, 8 * eighth, 59_999)).isFalse();
        assertThat(admits(lock, 8 * eighth, 60_000)).isTrue();
    }

    @Test
    void largeValuesAndNewAclsAreData() {
        PendingNode lock = node(100, SESSION);
        long roomBytes = TreeGrowth.SMALL_BYTES - lock.heapBytes();

        assertThat(List.of(create(lock, 0, roomBytes), change(lock, roomBytes)))
                .map(TreeGrowth::kind)
                .containsOnly(TreeGrowth.Kind.EPHEMERAL);
        assertThat(List.of(
                        create(lock, 0, roomBytes + 1),
                        change(lock, roomBytes + 1),
                        change(node(513, 0), 0),
                        change(node(0, 0), 1)))
                .map(TreeGrowth::kind)
                .containsOnly(TreeGrowth.Kind.DATA);
    }

    @Test
    void whatATransactionFreesPaysForItsDataFirst() {
        TreeGrowth growth = create(node(1_000, 0), 0, 0);
        growth.created(node(0, NodeOwner.CONTAINER), node(0, 0), false, 0);
        growth.changed(node(1_000, 0), node(0, 0), -10);
        growth.deleted(node(0, 0).heapBytes() - 11);
        assertThat(growth.kind()).isEqualTo(TreeGrowth.Kind.DATA);

        growth.deleted(1);
        assertThat(growth.kind()).isEqualTo(TreeGrowth.Kind.CONTAINER);
        assertThat(growth.bytes()).isEqualTo(node(0, NodeOwner.CONTAINER).heapBytes());
    }
}
