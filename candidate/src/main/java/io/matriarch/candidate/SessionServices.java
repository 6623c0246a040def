package io.matriarch.candidate;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The mechanisms that all recipes on one {@link ElectionSession} share.
 *
 * @param writeLocks the write locks that threads hold
 * @param drainingQueues the paths of the queues whose backlog this session is moving forward; see {@link QueueBacklog}
 */
record SessionServices(
        Watches watches,
        ChildLists childLists,
        LeaseRenewals renewals,
        Cleanup cleanup,
        WriteLocks writeLocks,
        Set<String> drainingQueues) {
    static SessionServices of(
            SessionKeeper keeper, SessionThread thread, Executor userThreads, ClientSettings clients) {
        return new SessionServices(
                new Watches(),
                new ChildLists(clients::newTemporaryClient, userThreads),
                new LeaseRenewals(thread),
                new Cleanup(keeper, thread),
                new WriteLocks(),
                ConcurrentHashMap.newKeySet());
    }
}
