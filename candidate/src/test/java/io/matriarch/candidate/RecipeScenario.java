package io.matriarch.candidate;

/** The recipes that must pass {@link RecipeFaultsTest}. Each scenario uses one recipe, checks its invariants and closes what it opened. */
enum RecipeScenario {
    ELECTION(LeadershipScenarios::election),
    JOB(LeadershipScenarios::job),
    SHARES(LeadershipScenarios::shares),
    LOCK(LockScenarios::lock),
    READ_WRITE_LOCK(LockScenarios::readWriteLock),
    MULTI_LOCK(LockScenarios::multiLock),
    SEMAPHORE(LockScenarios::semaphore),
    BARRIER(LockScenarios::barrier),
    COUNTER(DataScenarios::counter),
    QUEUE_PRODUCER(DataScenarios::queueProducer),
    QUEUE_CONSUMER(DataScenarios::queueConsumer),
    QUEUE_BACKLOG(DataScenarios::queueBacklog),
    QUEUE_OVERFLOW(DataScenarios::queueOverflow),
    KEPT_ZNODE(DataScenarios::keptZnode),
    GROUP(WatchScenarios::group),
    FOLLOWER(WatchScenarios::follower),
    CONTENT_WATCH(WatchScenarios::contentWatch),
    TREE_WATCH(WatchScenarios::treeWatch),
    SERVICES(WatchScenarios::services);

    private interface Body {
        void run(FaultTrial trial) throws Exception;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method
    private final Body body;

    RecipeScenario(Body body) {
        this.body = body;
    }

    void run(FaultTrial trial) throws Exception {
        body.run(trial);
    }
}
