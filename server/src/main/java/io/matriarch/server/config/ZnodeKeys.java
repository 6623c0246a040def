package io.matriarch.server.config;

import static io.matriarch.server.config.Key.OutOfRange.REJECT_LATER;
import static io.matriarch.server.config.Key.Source.JVM_OPTION;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.server.internal.Internal;
import io.matriarch.wire.ServerId;
import java.util.List;

/**
 * The settings for the kinds, sizes and expiry of znodes.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class ZnodeKeys {
    /** Compat: with TTLs enabled, the top byte of a session id must differ from the TTL marker, 0xff (ZAB-6.5). */
    private static final int MAX_SID_WITH_TTL = 254;

    static final Section SECTION = new Section("Znodes", Feature.ALWAYS);

    static final Key<Boolean> TTL_ZNODES = SECTION.boolOrFalse("extendedTypesEnabled", false)
            .sinceZooKeeper3(5)
            .doc(
                    "If true, clients can create [TTL znodes](#container-and-ttl-znodes). Use the same value on all servers.")
            .explain("TTL znodes are enabled; use the same value on all servers", "TTL znodes are disabled");
    static final Key<Boolean> KEEPER = SECTION.bool("matriarch.keeper.enabled", false)
            .doc(
                    "If true, the server offers [ClickHouse Keeper's operations](../internals/protocol/keeper.md) once all voters have this setting.")
            .explain(
                    "ClickHouse Keeper's operations are offered once all voters have this setting",
                    "ClickHouse Keeper's operations are not offered");
    static final Key<Boolean> ENFORCE_QUOTA = SECTION.boolOrFalse("enforceQuota", false)
            .sinceZooKeeper3(7)
            .doc("If true, the server rejects a write that exceeds a hard [quota](#quotas).")
            .explain(
                    "a write that exceeds a hard quota is rejected",
                    "a write that exceeds a quota only logs a warning");
    public static final Key<Integer> TREE_HEAP_PERCENT = SECTION.integer(
                    "treeHeapPercent", MemoryBudget.DEFAULT_TREE_PERCENT, "percent")
            .range(0, 90, "must be from 1 to 90, or 0 for no limit")
            .doc("When the tree uses more than this share of the heap, [writes that grow it are"
                    + " rejected](../guide/memory.md#the-tree-limit). 0 disables the limit.")
            .explain(
                    "writes that grow the tree beyond this share of the heap are rejected",
                    "the tree may grow until this server runs out of memory");
    // The minimum is the size of a connect request.
    static final Key<Integer> JUTE_MAX_BUFFER = SECTION.integer(
                    "jute.maxbuffer", ServerConfig.DEFAULT_JUTE_MAX_BUFFER, "bytes")
            .from(JVM_OPTION)
            .atLeast(45)
            .outOfRange(REJECT_LATER)
            .lenient()
            .doc("This limits the size of a request. Use the same value on every server and client. A transaction"
                    + " can be twice as large, up to 64 MiB.")
            .explain("the request size limit is {} bytes; use the same -Djute.maxbuffer on all servers and clients");

    public static final Key<Integer> MULTI_READ_OPS = SECTION.integer("multiRead.maxOps", 0, "operations")
            .sinceZooKeeper3(9)
            .protective()
            .doc("The server rejects a multi-read with more operations. 0 disables the limit.")
            .explain("a multi-read can have at most {} operations", "a multi-read can have any number of operations");

    public static final Key<Integer> MULTI_READ_BYTES = SECTION.integer(
                    "multiRead.maxResponseBytes", MultiReadLimits.DEFAULT.maxBytes(), "bytes")
            .sinceZooKeeper3(9)
            .protective()
            .doc("The server rejects a multi-read whose data and lists are larger. With 0, the limit is 1 GiB.")
            .explain("a multi-read can return at most {} bytes", "a multi-read can return at most 1 GiB");

    static final Section EXPIRY = new Section("Container and TTL znodes", Feature.ALWAYS);

    static final Key<Integer> EXPIRY_INTERVAL = EXPIRY.integer(
                    "znode.container.checkIntervalMs",
                    ZnodeConfig.DEFAULT.removal().checkMillis(),
                    "ms")
            .from(JVM_OPTION)
            .atLeast(1)
            .lenient()
            .doc("The leader checks for expired znodes at this interval.")
            .explain("the leader checks for expired znodes every {time}");
    static final Key<Integer> EXPIRY_RATE = EXPIRY.integer(
                    "znode.container.maxPerMinute",
                    ZnodeConfig.DEFAULT.removal().perMinute(),
                    "znodes")
            .from(JVM_OPTION)
            .atLeast(1)
            .lenient()
            .doc("The leader deletes at most this many znodes per minute.")
            .explain("{} expired znodes are deleted per minute at most");
    static final Key<Integer> EXPIRY_NEVER_USED = EXPIRY.integer("znode.container.maxNeverUsedIntervalMs", 0, "ms")
            .sinceZooKeeper3(6)
            .from(JVM_OPTION)
            .atLeast(0)
            .lenient()
            .doc(
                    "The leader deletes a container that never had children after this time. With 0, it keeps such containers.")
            .explain(
                    "containers that never had children are deleted after {time}",
                    "containers that never had children are kept");

    private ZnodeKeys() {}

    static ZnodeConfig znodes(Settings settings) {
        return ZnodeConfig.DEFAULT
                .withAclChecks(IsolationKeys.aclChecks(settings))
                .withTtl(settings.get(TTL_ZNODES))
                .withKeeper(settings.get(KEEPER))
                .withQuotas(settings.get(ENFORCE_QUOTA))
                .withRemoval(new ZnodeConfig.Removal(
                        settings.get(EXPIRY_INTERVAL), settings.get(EXPIRY_RATE), settings.get(EXPIRY_NEVER_USED)));
    }

    static MemoryBudget memory(Settings settings) {
        return MemoryBudget.of(Runtime.getRuntime().maxMemory(), settings.get(TREE_HEAP_PERCENT));
    }

    /** Deviation: ZooKeeper ignores an invalid value. Here that would leave no limit on the operations. */
    static void checkMultiRead(Settings settings) {
        settings.withErrorsOf(
                Kind.IGNORED_SECURITY, () -> List.of(settings.get(MULTI_READ_OPS), settings.get(MULTI_READ_BYTES)));
    }

    static void checkServerId(Settings settings, ServerId self) {
        if (settings.parsed(TTL_ZNODES) && self.value() > MAX_SID_WITH_TTL) {
            settings.add(TTL_ZNODES, "server ids must be at most " + MAX_SID_WITH_TTL + " when TTL znodes are enabled");
        }
    }
}
