package io.matriarch.bench.batch;

import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The ways to list children with their data and stats, and to delete a subtree. */
enum BatchMethod {
    LIST_PIPELINED("pipelined getData"),
    LIST_MULTI_READ("multiReads of 1,000"),
    LIST_WITH_DATA("listWithData"),
    DELETE_PIPELINED("pipelined getChildren and delete"),
    DELETE_MULTIS("multiReads and multis of 1,000"),
    DELETE_KNOWN_DEPTH("multis of 1,000, leaves not listed"),
    DELETE_ONE_MULTI("one multi, leaves not listed"),
    DELETE_RECURSIVE("removeRecursive");

    /** The levels of the subtree below its root. */
    private static final int DEPTH = 2;

    final String label;

    BatchMethod(String label) {
        this.label = label;
    }

    boolean deletes() {
        return compareTo(DELETE_PIPELINED) >= 0;
    }

    boolean needsKeeper() {
        return this == LIST_WITH_DATA || this == DELETE_RECURSIVE;
    }

    /** Short methods run more often, for a stable median. Single requests are many times slower, and would take most of the run. */
    int runsIn(int round) {
        if (isPipelined()) {
            return round % 5 == 0 ? 1 : 0;
        }
        return deletes() ? 1 : 5;
    }

    private boolean isPipelined() {
        return this == LIST_PIPELINED || this == DELETE_PIPELINED;
    }

    /** Returns the number of children with data that were read. */
    int list(Pipeline client, String parent) throws IOException {
        if (this == LIST_WITH_DATA) {
            Request request = new KeeperRequest.ListWithData(parent, false, KeeperRequest.Filter.ALL, true, true);
            return ((KeeperResponse.ChildrenWithData) Objects.requireNonNull(client.one(request)))
                    .data()
                    .size();
        }
        List<Request> reads = new ArrayList<>();
        for (String name : names(client.one(new Request.GetChildren(parent, false, false)))) {
            reads.add(new Request.GetData(parent + "/" + name, false));
        }
        return read(client, reads).size();
    }

    void delete(Pipeline client, String root) throws IOException {
        if (this == DELETE_RECURSIVE) {
            client.one(new KeeperRequest.RemoveRecursive(root, KeeperRequest.NO_LIMIT));
            return;
        }
        boolean knowsDepth = this == DELETE_KNOWN_DEPTH || this == DELETE_ONE_MULTI;
        List<Request> deletes = new ArrayList<>();
        List<String> level = List.of(root);
        for (int depth = 0; !level.isEmpty(); depth++) {
            level.forEach(path -> deletes.add(new Request.Delete(path, -1)));
            level = knowsDepth && depth == DEPTH ? List.of() : children(client, level);
        }
        Collections.reverse(deletes);
        if (isPipelined()) {
            client.each(deletes);
        } else {
            client.grouped(deletes, this == DELETE_ONE_MULTI ? deletes.size() : Pipeline.MULTI_OPS, Request.Multi::new);
        }
    }

    private List<String> children(Pipeline client, List<String> parents) throws IOException {
        List<@Nullable Response> lists = read(
                client,
                parents.stream()
                        .<Request>map(path -> new Request.GetChildren(path, false, false))
                        .toList());
        List<String> children = new ArrayList<>();
        for (int i = 0; i < parents.size(); i++) {
            for (String name : names(lists.get(i))) {
                children.add(parents.get(i) + "/" + name);
            }
        }
        return children;
    }

    private List<@Nullable Response> read(Pipeline client, List<Request> reads) throws IOException {
        return isPipelined() ? client.each(reads) : client.grouped(reads, Pipeline.MULTI_OPS, Request.MultiRead::new);
    }

    private static List<String> names(@Nullable Response response) {
        return ((Response.Children) Objects.requireNonNull(response)).names();
    }
}
