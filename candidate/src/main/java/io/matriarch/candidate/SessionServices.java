package io.matriarch.candidate;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The mechanisms that all recipes on one {@link ElectionSession} share.
 *
 * @param writeLocks the write locks that threads hold
 * @param drainingQueues the paths of the queues whose backlog this session is moving forward; see {@link QueueBacklog}
 * @param fullQueues the problems of the queues whose head has no room, by path
 */
record SessionServices(
        Watches watches,
        Rechecks rechecks,
        ChildLists childLists,
        LeaseRenewals renewals,
        Cleanup cleanup,
        FormerZnodes formerZnodes,
        LockWaiters lockWaiters,
        WriteLocks writeLocks,
        Set<String> drainingQueues,
        Map<String, Problems.Slot> fullQueues,
        OverflowBuckets overflowBuckets,
        CounterVersions counterVersions) {
    static SessionServices of(
            SessionKeeper keeper,
            SessionThread thread,
            Executor userThreads,
            ClientSettings clients,
            Duration recheckInterval) {
        ChildLists childLists = new ChildLists(clients::newTemporaryClient, userThreads);
        FormerZnodes formerZnodes = new FormerZnodes(keeper, thread, childLists);
        Cleanup cleanup = new Cleanup(keeper, thread, formerZnodes);
        return new SessionServices(
                new Watches(keeper::connectionLost),
                new Rechecks(keeper, thread, recheckInterval),
                childLists,
                new LeaseRenewals(thread),
                cleanup,
                formerZnodes,
                new LockWaiters(),
                new WriteLocks(),
                ConcurrentHashMap.newKeySet(),
                new ConcurrentHashMap<>(),
                new OverflowBuckets(cleanup, userThreads),
                new CounterVersions());
    }
}
