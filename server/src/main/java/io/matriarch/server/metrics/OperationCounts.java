package io.matriarch.server.metrics;

import io.matriarch.wire.client.OpType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The metrics {@code op_count_*}: the requests of this server's clients by operation. Only the core thread may count. */
public final class OperationCounts {
    /** The counters by the ordinal of the operation. Variants of an operation share one. */
    private final Tally[] byType = new Tally[OpType.values().length];

    OperationCounts(Metrics metrics) {
        Map<String, Tally> byName = new HashMap<>();
        Tally unreported = new Tally();
        for (OpType type : OpType.values()) {
            String name = nameOf(type);
            byType[type.ordinal()] = name == null
                    ? unreported
                    : byName.computeIfAbsent(
                            name,
                            absent -> metrics.tally("op_count_" + name, name + " requests of this server's clients"));
        }
        // The sum is computed for a scrape, so that a request updates only one counter.
        List<Tally> all = List.copyOf(byName.values());
        metrics.family("op_count_total", Family.Type.COUNTER, "sum of the other op_count metrics", () -> {
            long total = all.stream().mapToLong(Tally::value).sum();
            return List.of(new Family.Sample(Map.of(), new Family.Amount(total)));
        });
    }

    /** Counts one request. */
    public void count(OpType type) {
        byType[type.ordinal()].increment();
    }

    /** Compat: ZooKeeper counts a failed read or multi, but no other write that fails. */
    public static boolean countsOnlySuccess(OpType type) {
        return type.kind() == OpType.Kind.INTERNAL || (type.kind() == OpType.Kind.WRITE && type != OpType.MULTI);
    }

    private static @Nullable String nameOf(OpType type) {
        return switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> "create";
            case DELETE, DELETE_CONTAINER, REMOVE_RECURSIVE, TRY_REMOVE -> "delete";
            case EXISTS -> "exists";
            case GET_DATA -> "get_data";
            case SET_DATA -> "set_data";
            case GET_ACL -> "get_acl";
            case SET_ACL -> "set_acl";
            case GET_CHILDREN, GET_CHILDREN2, FILTERED_LIST, LIST_WITH_DATA, LIST_RECURSIVE -> "get_children";
            case GET_ALL_CHILDREN_NUMBER -> "get_all_children_number";
            case GET_EPHEMERALS -> "get_ephemerals";
            case CHECK, CHECK_NOT_EXISTS, CHECK_STAT -> "check";
            case MULTI -> "multi";
            case MULTI_READ -> "multi_read";
            case SYNC -> "sync";
            case PING -> "ping";
            case RECONFIG -> "reconfig";
            case ADD_WATCH -> "add_watch";
            case CHECK_WATCHES -> "check_watches";
            case REMOVE_WATCHES -> "remove_watches";
            case SET_WATCHES, SET_WATCHES2 -> "set_watches";
            case WHO_AM_I -> "who_am_i";
            case CREATE_SESSION -> "create_session";
            case CLOSE_SESSION -> "close_session";
            case AUTH, SASL, NOTIFICATION, ERROR, UNKNOWN -> null;
        };
    }
}
