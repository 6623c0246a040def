package io.matriarch.backup.subtree;

import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.txn.CheckTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.TxnBody;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Marks the session of a restore or an import in the servers' logs, so that a later run can tell its items from those of producers. The
 * mark is a transaction that changes nothing and that no application has a reason to send: the same check, several times.
 */
public final class WriterMark {
    private static final int CHECKS = 5;

    private final LiveTree live;
    private long markedSession;

    WriterMark(LiveTree live) {
        this.live = live;
    }

    /** Whether {@code body} is a mark. */
    public static boolean isMark(TxnBody body) {
        return body instanceof MultiTxn multi
                && multi.parts().size() == CHECKS
                && multi.parts().get(0).body() instanceof CheckTxn first
                && multi.parts().stream().allMatch(part -> part.body().equals(first));
    }

    /** Marks the current session, if {@code change} adds a numbered znode. Without a mark, a later run may add that znode again. */
    void before(Change change) throws IOException, InterruptedException {
        if (!change.addsItem()) {
            return;
        }
        ZooKeeper client = live.session().client();
        if (client.getSessionId() == markedSession) {
            return;
        }
        // A check needs the READ permission, and the parent may not exist yet.
        for (String path : List.of(ZnodePaths.ROOT, ZnodePath.parentOrRoot(change.path()))) {
            if (send(client, path)) {
                break;
            }
        }
        markedSession = client.getSessionId();
    }

    private static boolean send(ZooKeeper client, String path) throws InterruptedException {
        try {
            client.multi(Collections.nCopies(CHECKS, Op.check(path, -1)));
            return true;
        } catch (KeeperException e) {
            return false;
        }
    }
}
