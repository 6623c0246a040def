package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Sends the confirmations of all leases on a session that are due together as one transaction. {@link Tenure} makes them due at the same
 * instants. Used on the session's thread.
 *
 * <p>Confirmations are urgent on that thread, and bypass the client's {@code RequestWindow}. So a renewal is behind at most that window and
 * a few earlier confirmations, however many requests the recipes make.
 */
final class LeaseRenewals {
    /** The size of a check in a multi, without its path. */
    private static final int CHECK_BYTES = 20;

    /** With this many transactions in flight, further confirmations wait for the first reply and share the next one. */
    static final int MAX_IN_FLIGHT = 4;

    private final Session session;
    private final ConfirmationTimeout timeout;
    private final List<Renewal> waiting = new ArrayList<>();

    private final Runnable flush = this::flush;

    /** The transactions of {@link #lastClient} without a reply. An earlier client may take long to fail its own. */
    private int inFlight;

    private @Nullable ZooKeeper lastClient;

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
        if (client != lastClient) {
            lastClient = client;
            inFlight = 0;
            waiting.clear(); // their campaigns have seen the session end
        }
        if (waiting.isEmpty()) {
            session.keeper().urgently(flush);
        }
        waiting.add(new Renewal(client, path, then));
    }

    /**
     * As {@link #confirm}, but in order with the session's ordinary requests, and in a transaction of its own. No lease depends on it yet,
     * and its failure must not delay a renewal.
     */
    void confirmInOrder(ZooKeeper client, String path, Runnable onCommit) {
        Requests.on(client).multi(List.of(Op.check(path, -1)), (code, _, _, _) -> {
            if (ResultCodes.codeOf(code) == Code.OK) {
                onCommit.run();
            }
        });
    }

    /** Notifies the client of a lease that may rest on {@link #confirmInOrder} alone. */
    void granted(ZooKeeper client, Leadership leadership) {
        timeout.leaseEndsAt(client, System.nanoTime() + leadership.remaining().toNanos());
    }

    private void flush() {
        if (waiting.isEmpty() || inFlight >= MAX_IN_FLIGHT) {
            return;
        }
        List<Renewal> batch = new ArrayList<>();
        int bytes = 0;
        for (Renewal renewal : waiting) {
            if (bytes > Limits.maxRequestBytes() / 4) {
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
        if (client != lastClient) {
            return;
        }
        inFlight++;
        ConfirmationTimeout.Confirmation timed = timeout.start(client);
        client.multi(
                checks,
                (code, path, context, results) -> {
                    // First, because the reply can cause the next confirmation, whose timeout depends on this one.
                    if (timed != null) {
                        timed.answered(ResultCodes.codeOf(code));
                    }
                    answered(batch, ResultCodes.codeOf(code), results);
                    session.keeper().urgently(() -> {
                        inFlight -= client == lastClient ? 1 : 0;
                        flush();
                    });
                },
                null);
    }

    private void answered(List<Renewal> batch, Code code, @Nullable List<OpResult> results) {
        if (code == Code.OK || ResultCodes.isUnanswered(code) || batch.size() == 1) {
            for (Renewal renewal : batch) {
                renewal.then.accept(code);
            }
        } else {
            // One failed check aborts the transaction, and says nothing about the other leases.
            session.keeper().urgently(() -> sendInParts(batch, Math.max(0, ResultCodes.failedOp(results))));
        }
    }

    /** Isolates the failed check. The checks after it are halved, so that many failures take few round trips. */
    private void sendInParts(List<Renewal> batch, int failed) {
        int from = 0;
        for (int to : new int[] {failed, failed + 1, (failed + 1 + batch.size()) / 2, batch.size()}) {
            if (from < to) {
                send(batch.subList(from, to));
                from = to;
            }
        }
    }
}
