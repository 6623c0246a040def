package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.znode.Contenders;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;

/**
 * Finds out whether all instances of a job obey a {@link Reservation}. Those of 0.3.0 do not. They repeat their process in the content of
 * their candidate, which later versions leave empty. Thread-safe.
 */
final class JobPeers {
    private final String election;
    private final Set<String> obeying = ConcurrentHashMap.newKeySet();

    JobPeers(String election) {
        this.election = election;
    }

    boolean allObeyReservations(BlockingRequests calls) throws KeeperException, InterruptedException {
        List<String> names = Contenders.of(calls.children(election)).names();
        obeying.retainAll(Set.copyOf(names));
        for (String name : names) {
            if (!obeying.contains(name)) {
                Optional<BlockingRequests.Znode> znode = calls.read(election + "/" + name);
                if (znode.isPresent() && znode.get().content().length > 0) {
                    return false;
                }
                obeying.add(name);
            }
        }
        return true;
    }
}
