package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Requests that a caller sends directly behind the create and the list of a lock, in the same round trip ({@link Pipelining}). They are
 * sent at most once, and only if the lock is pipelined. Their replies mean something only if {@link #isBehind} is true. Thread-safe.
 */
public final class FollowUp {
    private final Consumer<ZooKeeper> send;
    private volatile boolean isSent;

    /** The candidate's client, until it sends another create or list. Used on the session's thread. */
    private @Nullable CampaignClient sender;

    private volatile @Nullable Leadership granted;
    private volatile boolean isDeleted;

    /** @param send runs on the session's thread, and must not block */
    public FollowUp(Consumer<ZooKeeper> send) {
        this.send = send;
    }

    public boolean isSent() {
        return isSent;
    }

    /** Whether the requests followed the create of this leadership's znode, and the list that granted it. */
    public boolean isBehind(Leadership leadership) {
        return leadership.equals(granted);
    }

    /** Whether the znode of that leadership is known to have existed until its owner deleted it. */
    public boolean isDeletedByOwner() {
        return isDeleted;
    }

    /** Sends the requests, unless that has been done. */
    void sendBehind(CampaignClient candidate, ZooKeeper client) {
        if (!isSent) {
            isSent = true;
            sender = candidate;
            send.accept(client);
        }
    }

    /** Records that a candidate is about to create or list, so that the earlier list no longer decides. */
    void supersede(CampaignClient candidate) {
        if (granted == null && candidate.equals(sender)) {
            sender = null;
        }
    }

    void granted(CampaignClient candidate, Leadership leadership) {
        if (candidate.equals(sender)) {
            granted = leadership;
        }
    }

    /** Ignores a znode that has replaced the granted one, because another client may have had its turn in between. */
    void deleted(String path) {
        Leadership held = granted;
        if (held != null && held.path().equals(path)) {
            isDeleted = true;
        }
    }
}
