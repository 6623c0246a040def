package io.matriarch.admin.verify;

import io.matriarch.admin.connection.Address;
import io.matriarch.wire.Zxid;
import java.util.Collection;

/** Receives the events and results of a {@code verify} run, on the thread that runs it. */
public interface VerifyListener {
    /**
     * A completed synchronization with a leader.
     *
     * @param method what the observer received, such as "a snapshot at 0x100000005"
     */
    record Join(Address leader, long leaderSid, long epoch, long ownId, String method, int znodes) {}

    void joined(Join join);

    /** Reports that a connection has ended, or that the attempts to rejoin keep failing. */
    void disconnected(String why);

    /** Reports that a snapshot has taken the place of the transactions after {@code after}, up to {@code upTo}. */
    void gap(Zxid after, Zxid upTo);

    /** Reports that the leader's history lacks a transaction that an earlier leader has sent. */
    void truncated(Zxid zxid);

    /** Reports that the digests have differed since {@code zxid}, and that a fuzzy snapshot may be the cause. */
    void doubtful(Zxid zxid);

    /** Reports that the digests have differed since {@code zxid}, and that the znodes are compared next. */
    void lasting(Zxid zxid);

    void decided(DigestDifference difference);

    /** Reports a finished comparison. {@code zxid} is the state that the observer's tree has reached. */
    void server(Address server, ServerComparison comparison, Collection<Difference> differences, String zxid);

    void notCompared(String why);
}
