package io.matriarch.candidate;

import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Keeps the content of a candidate's znode up to date. Used on the session's thread. */
final class Publication implements SessionKeeper.Follower {
    private final ElectionSession session;
    private byte[] content;
    /** The content with which the znode was created or last written. */
    private byte[] written;

    private @Nullable String path;
    private boolean isUnderWay;

    Publication(ElectionSession session, byte[] content) {
        this.session = session;
        this.content = content;
        this.written = content;
    }

    /** Returns the content for a new znode. */
    byte[] forCreation() {
        path = null;
        written = content;
        return content;
    }

    /** Records the path of the new znode, and writes any change made since its creation. */
    void enteredAt(String znode) {
        path = znode;
        write();
    }

    void change(byte[] next) {
        content = next;
        write();
    }

    private void write() {
        String znode = path;
        byte[] sent = content;
        if (znode == null || sent == written || isUnderWay || !session.keeper().hasClient()) {
            return;
        }
        isUnderWay = true;
        ZooKeeper client = session.keeper().client();
        client.setData(
                znode,
                sent,
                -1,
                (code, p, context, stat) -> session.keeper().runFor(client, () -> answered(Answers.codeOf(code), sent)),
                null);
    }

    private void answered(Code code, byte[] sent) {
        isUnderWay = false;
        if (code == Code.OK) {
            written = sent;
            write(); // the content may have changed again
        } else if (Answers.isRefusal(code)) {
            session.tellTrouble("writing " + path + ": " + Answers.text(code));
        }
        // Otherwise the connection or the znode is gone, and connected() or enteredAt() follows.
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        isUnderWay = false;
        write();
    }

    @Override
    public void expired() {
        path = null;
        isUnderWay = false;
    }
}
