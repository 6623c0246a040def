package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.WatchScope;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Finds the clients that ignore a leader's znode, and therefore lead at the same time. */
public interface Rivals {
    /** Lists and watches the znodes that may belong to rivals. {@code then} runs on any thread and must not block. */
    void list(ZooKeeper client, WatchScope scope, BiConsumer<Code, List<String>> then);

    /** Describes the mismatch and its fix if one of the listed {@code names} ignores the znode {@code own}. */
    Optional<String> mismatch(String own, List<String> names);

    static String message(String path, String whose, String fix) {
        return path + " holds znodes " + whose
                + ", whose owners do not wait for this instance's layout. This instance yields"
                + " until they are gone. To fix this, " + fix;
    }
}
