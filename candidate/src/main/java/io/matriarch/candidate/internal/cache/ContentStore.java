package io.matriarch.candidate.internal.cache;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Reads or creates the content of one persistent znode, for the starter. The calls block. Thread-safe. */
public final class ContentStore {
    private final Session session;
    private final String path;

    /** A listener of a {@link ContentCache} that receives a store for the watched znode. The public API gives no other access. */
    static final class Receiver implements Consumer<Optional<byte[]>> {
        @Nullable
        ContentStore store;

        @Override
        public void accept(Optional<byte[]> content) {}
    }

    ContentStore(Session session, String path) {
        this.session = session;
        this.path = path;
    }

    /** Obtains a store. {@code watch} passes its argument to {@code watchContent} of the session, and closes the watch. */
    public static ContentStore of(Consumer<Consumer<Optional<byte[]>>> watch) {
        Receiver receiver = new Receiver();
        watch.accept(receiver);
        return Objects.requireNonNull(receiver.store);
    }

    /** Returns the znode's content. Creates the znode with {@code initial} if it does not exist. */
    public byte[] readOrCreate(byte[] initial, Duration timeout) throws KeeperException, InterruptedException {
        BlockingRequests requests = new BlockingRequests(session).within(new TimeLimit(session, timeout));
        while (true) {
            Optional<BlockingRequests.Znode> found = requests.read(path);
            if (found.isPresent()) {
                return found.get().content();
            }
            if (requests.create(path, initial, CreateMode.PERSISTENT)) {
                return initial;
            }
        }
    }
}
