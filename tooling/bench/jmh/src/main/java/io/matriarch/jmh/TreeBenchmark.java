package io.matriarch.jmh;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures single updates and lookups in a tree of 100,000 znodes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class TreeBenchmark {
    private static final int PARENTS = 100;
    private static final int CHILDREN = 1_000;

    private final DataTree tree = new DataTree();
    private final Bytes data = Bytes.wrap(new byte[100]);
    private final String[] paths = new String[PARENTS * CHILDREN];
    private long zxid;
    private int at;

    /** Fills the tree. */
    @Setup
    public void fill() {
        for (int parent = 0; parent < PARENTS; parent++) {
            apply(OpCode.CREATE, new CreateTxn("/p" + parent, data, Acl.OPEN, false, parent + 1));
            for (int child = 0; child < CHILDREN; child++) {
                String path = "/p" + parent + "/c" + child;
                paths[parent * CHILDREN + child] = path;
                apply(OpCode.CREATE, new CreateTxn(path, data, Acl.OPEN, false, child + 1));
            }
        }
    }

    /** Finds a znode. */
    @Benchmark
    public Object find() {
        return tree.find(next());
    }

    /** Changes a znode's data. */
    @Benchmark
    public Object setData() {
        return apply(OpCode.SET_DATA, new SetDataTxn(next(), data, 1));
    }

    /** Creates a znode and deletes it. */
    @Benchmark
    public Object createAndDelete() {
        apply(OpCode.CREATE, new CreateTxn("/p0/new", data, Acl.OPEN, false, CHILDREN + 1));
        return apply(OpCode.DELETE, new DeleteTxn("/p0/new"));
    }

    private Object apply(int type, TxnBody body) {
        zxid++;
        return tree.apply(new Txn(new TxnHeader(1, 1, new Zxid(zxid), zxid, type), body, null), TreeListener.NONE);
    }

    /** Returns a path far from the previous one, to avoid CPU cache hits. */
    private String next() {
        at = (at + 7_919) % paths.length;
        return paths[at];
    }
}
