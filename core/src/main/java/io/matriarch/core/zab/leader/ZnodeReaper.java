package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Deletes empty container znodes and expired, childless TTL znodes on the leader (CLIENT-9.5). It scans periodically and proposes the
 * deletions one at a time, with a pause between them. Each condition is checked again when the transaction is prepared.
 */
final class ZnodeReaper {
    /** The memory for the paths of each kind that one scan finds. */
    private static final int MAX_FOUND_BYTES = 512 << 10;

    /** The time that the deletions get to commit before the next scan finds the rest. */
    private static final int RESCAN_MILLIS = 100;

    private final History history;
    private final Consumer<WriteRequest> proposer;
    private final ZnodeConfig.Removal config;
    private final Deque<String> found = new ArrayDeque<>();
    private boolean isIncomplete;
    private long nextCheckNanos;
    private long nextRemovalNanos;

    /** Creates the remover. {@code proposer} proposes requests that the leader itself generates. */
    ZnodeReaper(StepClock clock, History history, ClientService clientService, Consumer<WriteRequest> proposer) {
        this.history = history;
        this.proposer = proposer;
        this.config = clientService.znodes().removal();
        this.nextCheckNanos = clock.now().plusMillis(config.checkMillis());
        this.nextRemovalNanos = clock.now().nanos();
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(nextCheckNanos)) {
            nextCheckNanos = now.plusMillis(config.checkMillis());
            if (found.isEmpty()) {
                look(now);
            }
        }
        while (!found.isEmpty() && now.isAtOrAfter(nextRemovalNanos)) {
            nextRemovalNanos = now.plusMillis(config.pauseMillis());
            remove(found.removeFirst());
            if (found.isEmpty() && isIncomplete) {
                nextCheckNanos = Math.min(nextCheckNanos, now.plusMillis(RESCAN_MILLIS));
            }
        }
    }

    /** Scans for znodes to delete. Runs only after the results of the previous scan have been processed. */
    private void look(Now now) {
        DataTree tree = history.tree();
        isIncomplete = false;
        take(tree.emptyContainers());
        if (config.neverUsedMillis() > 0) {
            take(tree.unusedContainers(now.wallMillis() - config.neverUsedMillis()));
        }
        take(tree.expiredTtlNodes(now.wallMillis()));
    }

    private void take(Stream<String> paths) {
        Iterator<String> rest = paths.iterator();
        for (long bytes = 0; bytes < MAX_FOUND_BYTES && rest.hasNext(); ) {
            found.add(rest.next());
            bytes += HeapEstimate.ofString(found.getLast());
        }
        isIncomplete |= rest.hasNext();
    }

    void remove(String path) {
        Bytes body = new Request.DeleteContainer(path).encode();
        proposer.accept(new WriteRequest(0, 0, OpCode.DELETE_CONTAINER, body, List.of()));
    }

    long deadlineNanos() {
        return found.isEmpty() ? nextCheckNanos : Math.min(nextCheckNanos, nextRemovalNanos);
    }
}
