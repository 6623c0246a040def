package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Sends the confirmations of all leases on a session that are due together as one transaction. {@link Tenure} makes them due at the same
 * instants. Used on the session's thread.
 */
final class LeaseRenewals {
    /** The size of a check in a multi, without its path. */
    private static final int CHECK_BYTES = 20;

    private final Session session;
    private final ConfirmationTimeout timeout;
    private final List<Renewal> waiting = new ArrayList<>();

    private final Runnable flush = this::flush;

    private record Renewal(ZooKeeper client, String path, Consumer<Code> then) {}

    private LeaseRenewals(Session session) {
        this.session = session;
        this.timeout = new ConfirmationTimeout(session);
        session.follow(timeout);
    }

    /** The instance that belongs to {@code session}. */
    static LeaseRenewals of(Session session) {
        return session.shared(LeaseRenewals.class, () -> new LeaseRenewals(session));
    }

    /** Checks in a committed transaction that {@code path} exists. {@code then} runs on the client's event thread. */
    void confirm(ZooKeeper client, String path, Consumer<Code> then) {
        if (waiting.isEmpty()) {
            session.execute(flush);
        }
        waiting.add(new Renewal(client, path, then));
    }

    private void flush() {
        List<Renewal> batch = new ArrayList<>();
        int bytes = 0;
        for (Renewal renewal : waiting) {
            if (!batch.isEmpty() && (bytes > Limits.maxRequestBytes() / 4 || batch.get(0).client != renewal.client)) {
                send(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
            batch.add(renewal);
            bytes += CHECK_BYTES + Limits.bytes(renewal.path);
        }
        waiting.clear();
        send(batch);
    }

    private void send(List<Renewal> batch) {
        List<Op> checks = new ArrayList<>();
        // No lambdas here: linking one takes a millisecond, and the first confirmation can be part of a failover.
        for (Renewal renewal : batch) {
            checks.add(Op.check(renewal.path, -1));
        }
        ZooKeeper client = batch.get(0).client;
        ConfirmationTimeout.Confirmation timed = timeout.start(client);
        client.multi(
                checks,
                (code, path, context, results) -> {
                    // First, because the reply can cause the next confirmation, whose timeout depends on this one.
                    if (timed != null) {
                        timed.answered(ResultCodes.codeOf(code));
                    }
                    answered(batch, ResultCodes.codeOf(code));
                },
                null);
    }

    private void answered(List<Renewal> batch, Code code) {
        if (code == Code.OK || ResultCodes.isUnanswered(code) || batch.size() == 1) {
            for (Renewal renewal : batch) {
                renewal.then.accept(code);
            }
        } else {
            // One failed check aborts the transaction, and says nothing about the other leases.
            session.execute(() -> batch.forEach(renewal -> send(List.of(renewal))));
        }
    }
}
