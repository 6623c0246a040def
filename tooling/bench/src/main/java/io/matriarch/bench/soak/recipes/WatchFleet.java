package io.matriarch.bench.soak.recipes;

import io.matriarch.candidate.TreeEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;

/** Instances that watch one znode or a small tree. Each must see exactly what the servers have. */
final class WatchFleet extends ViewFleet {
    private final boolean isTree;

    /** The znodes that the operator writes, parents first. */
    private final List<String> znodes;

    WatchFleet(Context context) {
        super(context);
        isTree = context.deployment().recipe() == Recipe.TREE_WATCH;
        znodes = isTree ? List.of(path, path + "/inner", path + "/inner/leaf") : List.of(path + "/setting");
    }

    @Override
    void start(Instance instance) {
        Map<String, String> copy = new TreeMap<>();
        sees(instance, copy);
        if (isTree) {
            instance.session().watchTree(path, event -> {
                if (event instanceof TreeEvent.Added added) {
                    copy.put(added.path(), text(added.content()));
                } else if (event instanceof TreeEvent.Changed changed) {
                    copy.put(changed.path(), text(changed.content()));
                } else if (event instanceof TreeEvent.Removed) {
                    copy.remove(event.path());
                }
                sees(instance, copy);
            });
        } else {
            String znode = znodes.get(0);
            instance.session()
                    .watchContent(
                            znode,
                            content -> sees(
                                    instance,
                                    content.map(bytes -> Map.of(znode, text(bytes)))
                                            .orElse(Map.of())));
        }
    }

    @Override
    List<String> unsettled() throws KeeperException, InterruptedException {
        Map<String, String> actual = new TreeMap<>();
        for (String znode : znodes) {
            context.operator().content(znode).ifPresent(content -> actual.put(znode, content));
        }
        return notSeeing(actual);
    }

    @Override
    void write(String value) throws KeeperException, InterruptedException {
        for (String znode : znodes) {
            context.operator().write(znode, value);
        }
    }

    @Override
    List<String> unseen(String value) {
        Map<String, String> expected = new TreeMap<>();
        znodes.forEach(znode -> expected.put(znode, value));
        return notSeeing(expected);
    }
}
