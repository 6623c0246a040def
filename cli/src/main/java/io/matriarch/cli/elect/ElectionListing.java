package io.matriarch.cli.elect;

import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionReader;
import io.matriarch.admin.leader.ElectionSearch;
import io.matriarch.admin.leader.ElectionState;
import io.matriarch.admin.leader.JobState;
import io.matriarch.cli.terminal.Table;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The elections and jobs below a path, as {@code matriarch leader} lists them. */
record ElectionListing(List<Row> rows, List<String> unreadable, boolean isComplete) {
    private static final int MAX_ROWS = 1000;
    private static final int MAX_UNREADABLE_SHOWN = 10;

    /** Keeps no data of candidates, because each can hold a megabyte. */
    record Row(List<String> cells, ObjectNode json) {}

    static ElectionListing read(ZooKeeper client, String parent) throws KeeperException, InterruptedException {
        ElectionSearch search = ElectionSearch.run(client, parent, MAX_ROWS);
        List<Row> rows = new ArrayList<>();
        List<String> unreadable = new ArrayList<>(search.unreadable());
        List<String> paths = search.paths().stream().sorted().toList();
        List<Optional<List<Row>>> found = new ElectionReader(client, ElectionQueue.Selection.LEADER_AND_NEXT)
                .read(paths, (path, state) -> state.exists() ? List.of(row(path, state)) : List.<Row>of());
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            found.get(i).ifPresentOrElse(rows::addAll, () -> unreadable.add(path));
        }
        return new ElectionListing(rows, unreadable, search.isComplete());
    }

    private static Row row(String path, ElectionState state) {
        ElectionQueue queue = state.queue();
        CandidateZnode leader = queue.leader();
        JobState job = state.job();
        Instant since = state.leaderSince();
        String kind = job == null ? "election" : "job";
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("path", path).put("kind", kind);
        CandidateQueueReport.addState(json.put("candidates", queue.names().size()), state, since);
        if (leader == null) {
            json.putNull("leader");
        } else {
            leader.addIdentityTo(json.putObject("leader").put("znode", leader.path()));
        }
        List<String> cells = List.of(
                path,
                job != null && job.pausedSince() != null ? "paused job" : kind,
                leader == null ? "-" : leader.label() + (state.stuckSince() == null ? "" : " (stuck)"),
                since == null ? "-" : CandidateQueueReport.TIME.format(since),
                queue.next().map(queue::labelOf).orElse("-"));
        return new Row(cells, json);
    }

    boolean isCertainlyEmpty() {
        return rows.isEmpty() && unreadable.isEmpty() && isComplete;
    }

    void print(PrintWriter out) {
        if (!rows.isEmpty()) {
            Table table = new Table();
            List<String> heads = List.of("path", "kind", "leader", "since (UTC)", "next");
            for (String head : heads) {
                table.text(
                        head,
                        rows.stream()
                                .map(row -> row.cells().get(heads.indexOf(head)))
                                .toList());
            }
            table.lines().forEach(out::println);
        }
        unreadable.stream().limit(MAX_UNREADABLE_SHOWN).forEach(path -> out.println("  cannot read " + path));
        if (unreadable.size() > MAX_UNREADABLE_SHOWN) {
            out.println("  cannot read " + unreadable.size() + " paths in total; --json lists them");
        }
        if (!unreadable.isEmpty()) {
            out.println("  Pass --auth with credentials that may read these paths.");
        }
        if (!isComplete) {
            out.println("  The tree is large, so only a part was searched. Use a longer --path.");
        }
    }

    void addTo(ObjectNode node) {
        rows.stream().map(Row::json).forEach(node.putArray("below")::add);
        unreadable.forEach(node.putArray("unreadable")::add);
        node.put("complete", isComplete && unreadable.isEmpty());
    }
}
