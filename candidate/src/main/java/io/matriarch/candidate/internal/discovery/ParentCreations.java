package io.matriarch.candidate.internal.discovery;

import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Creates missing ancestors as persistent znodes. Siblings share one request. Confined to the session's thread. */
final class ParentCreations {
    private record Key(ZooKeeper client, String path) {}

    private final Session session;
    private final Map<Key, List<Consumer<Code>>> inFlight = new HashMap<>();

    private ParentCreations(Session session) {
        this.session = session;
    }

    /** The instance that belongs to {@code session}. */
    static ParentCreations of(Session session) {
        return session.shared(ParentCreations.class, () -> new ParentCreations(session));
    }

    /** Passes OK to {@code then} if the parent of {@code child} exists now, and NONODE if the chroot is missing. */
    void createFor(ZooKeeper client, String child, Consumer<Code> then) {
        Key parent = new Key(client, ZnodePaths.parentOf(child));
        if (parent.path.equals("/")) {
            then.accept(Code.NONODE);
            return;
        }
        List<Consumer<Code>> waiting = inFlight.computeIfAbsent(parent, _ -> new ArrayList<>());
        waiting.add(then);
        if (waiting.size() == 1) {
            create(parent);
        }
    }

    private void create(Key key) {
        Requests.on(key.client)
                .create(
                        key.path,
                        new byte[0],
                        session.acl(),
                        CreateMode.PERSISTENT,
                        (code, _, _, _) -> session.execute(() -> created(key, ResultCodes.codeOf(code))));
    }

    private void created(Key key, Code code) {
        if (code != Code.NONODE) {
            finish(key, code == Code.NODEEXISTS ? Code.OK : code);
            return;
        }
        createFor(key.client, key.path, above -> {
            if (above == Code.OK) {
                create(key);
            } else {
                finish(key, above);
            }
        });
    }

    private void finish(Key key, Code code) {
        Objects.requireNonNull(inFlight.remove(key)).forEach(then -> then.accept(code));
    }
}
