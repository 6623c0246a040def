package io.matriarch.admin.leader;

import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Reads many elections at once, each on a virtual thread, so that they share their round trips.
 *
 * <p>A candidate can hold a megabyte, and a path can turn out to be a long queue. So each read first requests the stats and reserves the
 * memory. A read that exceeds a whole budget runs alone. Every read reserves for its listing before its candidates, so none can deadlock.
 */
public final class ElectionReader {
    private static final int BUDGET_BYTES = 4 << 20;
    private static final int BYTES_PER_NAME = 150;

    private final ZooKeeper client;
    private final ElectionQueue.Selection selection;
    private final Semaphore listingBytes = new Semaphore(BUDGET_BYTES);
    private final Semaphore candidateBytes = new Semaphore(BUDGET_BYTES);

    public ElectionReader(ZooKeeper client, ElectionQueue.Selection selection) {
        this.client = client;
        this.selection = selection;
    }

    /**
     * Reads each path as {@link ElectionState#readOrEmpty} does. Throws a lost connection at once, and otherwise the first path's error
     * that is not NoAuth.
     *
     * @param summary extracts what the caller keeps of a path's state; called concurrently
     * @return the summaries in the order of {@code paths}; empty for a path that the client may not read
     */
    public <T> List<Optional<T>> read(List<String> paths, BiFunction<String, ElectionState, T> summary)
            throws KeeperException, InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            CompletionService<Optional<T>> completed = new ExecutorCompletionService<>(threads);
            List<Future<Optional<T>>> reads = paths.stream()
                    .map(path -> completed.submit(() -> readOne(path, summary)))
                    .toList();
            for (int i = 0; i < reads.size(); i++) {
                Future<Optional<T>> read = completed.take();
                // Each read that waits for memory would otherwise wait for another attempt to connect.
                if (read.state() == Future.State.FAILED && read.exceptionNow() instanceof ConnectionLossException e) {
                    throw e;
                }
            }
            List<Optional<T>> summaries = new ArrayList<>();
            for (Future<Optional<T>> read : reads) {
                summaries.add(read.get());
            }
            return summaries;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case KeeperException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private <T> Optional<T> readOne(String path, BiFunction<String, ElectionState, T> summary)
            throws KeeperException, InterruptedException {
        try (Reservation listing = new Reservation(listingBytes);
                Reservation candidates = new Reservation(candidateBytes)) {
            listing.replace(listingBytesOf(path));
            ElectionQueue.Selection reserving = (election, names) -> {
                List<String> selected = selection.of(election, names);
                candidates.replace(dataBytesOf(election, selected));
                return selected;
            };
            return Optional.of(summary.apply(path, ElectionState.readOrEmpty(client, path, reserving, null)));
        } catch (KeeperException.NoAuthException e) {
            return Optional.empty();
        }
    }

    /** Estimates the memory for the data and the children of an election's znode. */
    private long listingBytesOf(String path) throws KeeperException, InterruptedException {
        try {
            Stat stat = client.exists(path, false);
            return stat == null ? 0 : stat.getDataLength() + (long) BYTES_PER_NAME * stat.getNumChildren();
        } catch (KeeperException.NoAuthException e) {
            return 0;
        }
    }

    /** Adds up the data of candidates. The read that follows reports any error. */
    private long dataBytesOf(String election, List<String> names) {
        List<CompletableFuture<Integer>> sizes = new ArrayList<>();
        for (String name : names) {
            CompletableFuture<Integer> size = new CompletableFuture<>();
            sizes.add(size);
            client.exists(
                    ZnodePath.childOf(election, name),
                    false,
                    (code, _, _, stat) -> size.complete(stat != null ? stat.getDataLength() : bytesAfter(code)),
                    null);
        }
        return sizes.stream().mapToLong(CompletableFuture::join).sum();
    }

    /** After a lost connection, the size is unknown. */
    private static int bytesAfter(int error) {
        return error == Code.NONODE.intValue() || error == Code.NOAUTH.intValue() ? 0 : BUDGET_BYTES;
    }

    /** One read's share of a budget. */
    private static final class Reservation implements AutoCloseable {
        private final Semaphore budget;
        private int heldBytes;

        Reservation(Semaphore budget) {
            this.budget = budget;
        }

        void replace(long bytes) {
            close();
            int wanted = (int) Math.min(BUDGET_BYTES, bytes);
            budget.acquireUninterruptibly(wanted);
            heldBytes = wanted;
        }

        @Override
        public void close() {
            budget.release(heldBytes);
            heldBytes = 0;
        }
    }
}
