package io.matriarch.admin.verify;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.ReadingSession;
import io.matriarch.admin.report.Progress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the comparisons of one {@code verify} run and combines their results. */
public final class Verification {
    /** The maximum time to block on the next transaction before updating the progress and checking the deadline. */
    private static final long POLL_EVERY_NANOS = 200_000_000L;

    private final MemoryObserver observer;
    private final List<Address> clientAddresses;
    private final Network network;
    private final Listener listener;
    private final Progress progress;
    private boolean isDifferent;
    private boolean isIncomplete;

    /** The servers whose tree was read, by id, because several addresses can lead to one server. */
    private final Set<Integer> serversCompared = new HashSet<>();

    /** Receives the result for each server. */
    public interface Listener {
        /** Reports a finished comparison. {@code zxid} is the state that the observer's tree has reached. */
        void server(Address server, ServerComparison comparison, Collection<Difference> differences, String zxid);

        void notCompared(String why);
    }

    public Verification(
            MemoryObserver observer,
            List<Address> clientAddresses,
            Network network,
            Listener listener,
            Progress progress) {
        this.observer = observer;
        this.clientAddresses = clientAddresses;
        this.network = network;
        this.listener = listener;
        this.progress = progress;
    }

    /**
     * Applies the leader's transactions for at least {@code millis}, and until one transaction has shown whether the leader sends digests.
     * Opens and closes a session first, so that an idle ensemble also produces a transaction.
     */
    public void followLeader(long millis) throws CannotVerifyException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        openAndCloseSession();
        long timeoutNanos = clientAddresses.isEmpty() ? endNanos : observer.deadlineNanos();
        ShadowTree shadow = observer.shadow();
        while (System.nanoTime() - endNanos < 0
                || (shadow.comparedCount() + shadow.withoutDigestCount() == 0
                        && System.nanoTime() - timeoutNanos < 0)) {
            observer.applyNext(System.nanoTime() + POLL_EVERY_NANOS);
            progress.show(() -> "followed to %s, %,d digests compared"
                    .formatted(shadow.tree().lastApplied(), shadow.comparedCount()));
        }
    }

    private void openAndCloseSession() {
        for (Address address : clientAddresses) {
            try {
                ReadingSession.open(address, network).close();
                return;
            } catch (CannotVerifyException e) {
                progress.show(() -> String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Compares the full tree of every server with the leader's. Digests cannot replace this: a server updates its digest with each change
     * and never recomputes it, and ZooKeeper logs wrong ones for correct data.
     *
     * @param memberCount the number of servers in the ensemble
     */
    public void compareServers(int memberCount) throws CannotVerifyException, InterruptedException {
        for (Address address : clientAddresses) {
            ReadingSession session;
            try {
                session = ReadingSession.open(address, network);
            } catch (CannotVerifyException e) {
                listener.notCompared(String.valueOf(e.getMessage()));
                isIncomplete = true;
                continue;
            }
            try (session) {
                ServerComparison comparison = new ServerComparison(observer, session, progress);
                Collection<Difference> differences = comparison.run();
                isDifferent |= !differences.isEmpty();
                serversCompared.add(session.serverIdByte());
                String zxid = observer.shadow().tree().lastApplied().toString();
                listener.server(address, comparison, differences, zxid);
            }
        }
        if (clientAddresses.isEmpty()) {
            listener.notCompared("no client address is known: list the servers with --servers");
        } else if (serversCompared() < memberCount && !isIncomplete) {
            listener.notCompared((memberCount - serversCompared()) + " of the " + memberCount
                    + " members are not serving or have no known client address: start them, or add them to --servers");
        }
    }

    /** The number of distinct servers whose tree was read. */
    public int serversCompared() {
        return serversCompared.size();
    }

    /** Returns whether everything compared was equal, or null if the comparison was incomplete. */
    public @Nullable Boolean isEqual() {
        if (isDifferent) {
            return false;
        }
        if (isIncomplete) {
            return null;
        }
        return true;
    }
}
