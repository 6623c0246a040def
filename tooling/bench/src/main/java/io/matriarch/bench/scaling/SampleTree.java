package io.matriarch.bench.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A subtree of {@code size} znodes, including its root. Each znode has 100 B of data, and each parent has ten children. */
record SampleTree(String root, int size) {
    private static final String DATA = "x".repeat(100);
    private static final int CHILDREN = 10;
    private static final int BATCH = 1000;

    /** Returns the path of a znode. The indexes are in breadth-first order. */
    String path(int index) {
        return index == 0 ? root : path((index - 1) / CHILDREN) + "/node-" + (index - 1) % CHILDREN;
    }

    void create(ZooKeeper client) throws KeeperException, InterruptedException {
        byte[] data = DATA.getBytes(UTF_8);
        List<Op> batch = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            batch.add(Op.create(path(i), data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            if (batch.size() == BATCH || i == size - 1) {
                client.multi(batch);
                batch.clear();
            }
        }
    }

    /** Writes the tree in the format of the shell's {@code export}. */
    void write(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("{\"format\":\"matriarch-subtree\",\"version\":1,\"root\":\"" + root + "\",\"znodes\":[\n");
            for (int i = 0; i < size; i++) {
                out.write("{\"path\":\"" + path(i) + "\",\"data\":\"" + DATA + "\",");
                out.write("\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"cdrwa\"}]}");
                out.write(i < size - 1 ? ",\n" : "\n]}\n");
            }
        }
    }

    /** Returns the number of znodes that the subtree has on the server. */
    int count(ZooKeeper client) throws KeeperException, InterruptedException {
        return client.exists(root, false) == null ? 0 : 1 + client.getAllChildrenNumber(root);
    }

    /** Returns the number of znodes that have the expected length of data, and one ACL entry with these permissions. */
    int countWith(int permissions, ZooKeeper client) throws InterruptedException {
        AtomicInteger matches = new AtomicInteger();
        Semaphore window = new Semaphore(BATCH);
        for (int i = 0; i < size; i++) {
            window.acquire();
            client.getACL(
                    path(i),
                    null,
                    (code, path, context, acl, stat) -> {
                        if (code == KeeperException.Code.OK.intValue()
                                && stat.getDataLength() == DATA.length()
                                && acl.size() == 1
                                && acl.getFirst().getPerms() == permissions) {
                            matches.incrementAndGet();
                        }
                        window.release();
                    },
                    null);
        }
        window.acquire(BATCH);
        return matches.get();
    }
}
