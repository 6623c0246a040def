package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.znode.ResultCodes;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Keeps the content of a candidate's znode up to date. Used on the session's thread. */
final class ContentPublisher implements SessionListener {
    private final Session session;
    private byte[] content;
    /** The content with which the znode was created or last written. */
    private byte[] written;

    private @Nullable String path;
    private boolean isInFlight;

    ContentPublisher(Session session, byte[] content) {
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
        if (znode == null || sent == written || isInFlight || !session.keeper().hasClient()) {
            return;
        }
        isInFlight = true;
        ZooKeeper client = session.keeper().client();
        Requests.on(client)
                .setData(
                        znode,
                        sent,
                        -1,
                        (code, p, context, stat) ->
                                session.keeper().runFor(client, () -> answered(ResultCodes.codeOf(code), sent)));
    }

    private void answered(Code code, byte[] sent) {
        isInFlight = false;
        if (code == Code.OK) {
            written = sent;
            write(); // the content may have changed again
        } else if (ResultCodes.isRefusal(code)) {
            session.warn("writing " + path + ": " + ResultCodes.text(code));
        }
        // Otherwise the connection or the znode is gone, and connected() or enteredAt() follows.
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        isInFlight = false;
        write();
    }

    @Override
    public void expired() {
        path = null;
        isInFlight = false;
    }
}
