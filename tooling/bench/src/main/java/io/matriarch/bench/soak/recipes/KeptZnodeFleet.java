package io.matriarch.bench.soak.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.KeptZnode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.KeeperException;

/** Instances that each keep one znode. Every znode must exist and get its newest content. */
final class KeptZnodeFleet extends ViewFleet {
    private final List<KeptZnode> znodes = new CopyOnWriteArrayList<>();

    KeptZnodeFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        znodes.add(instance.session().keep(path + "/" + instance.number(), new byte[0]));
    }

    @Override
    List<String> unsettled() throws KeeperException, InterruptedException {
        return unlessChildren(path, size());
    }

    @Override
    void write(String value) {
        znodes.forEach(znode -> znode.publish(value.getBytes(UTF_8)));
    }

    @Override
    List<String> unseen(String value) throws KeeperException, InterruptedException {
        List<String> stale = new ArrayList<>();
        for (KeptZnode znode : znodes) {
            String content = context.operator().content(znode.path()).orElse("missing");
            if (!content.equals(value)) {
                stale.add(znode.path() + " is " + content + " instead of " + value);
            }
        }
        return stale;
    }
}
