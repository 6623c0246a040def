package io.matriarch.admin.leader;

import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.JobControl;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * The result of a search for elections and jobs. The search is breadth-first and bounded, so it covers only the top of a large tree.
 *
 * @param paths the jobs, and the znodes whose children are named like candidates; {@link ElectionState#exists} has the last word
 * @param unreadable the znodes whose children the servers refused to list
 * @param isComplete false if the search reached a limit
 */
public record ElectionSearch(List<String> paths, List<String> unreadable, boolean isComplete) {
    private static final int MAX_SEARCHED = 3000;
    private static final int MAX_IN_FLIGHT = 200;

    /**
     * Searches {@code root} and its descendants.
     *
     * @param limit the most results, and the most children of one parent to search, because those of a large parent are usually alike
     */
    public static ElectionSearch run(ZooKeeper client, String root, int limit) throws KeeperException {
        List<String> found = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        Deque<String> waiting = new ArrayDeque<>(List.of(root));
        int room = MAX_SEARCHED - 1;
        boolean isComplete = true;
        while (!waiting.isEmpty() && found.size() <= limit) {
            List<CompletableFuture<Children>> responses = new ArrayList<>();
            while (!waiting.isEmpty() && responses.size() < MAX_IN_FLIGHT) {
                responses.add(list(client, waiting.remove(), Math.min(limit, room)));
            }
            for (CompletableFuture<Children> response : responses) {
                Children children = response.join();
                switch (children.code()) {
                    case OK, NONODE -> {}
                    case NOAUTH, BADARGUMENTS -> unreadable.add(children.parent());
                    // An outage must not look like a tree without elections.
                    default -> throw KeeperException.create(children.code(), children.parent());
                }
                if (children.isMatch()) {
                    found.add(children.parent());
                }
                int taken = Math.min(room, children.first().size());
                children.first()
                        .subList(0, taken)
                        .forEach(name -> waiting.add(ZnodePath.childOf(children.parent(), name)));
                room -= taken;
                isComplete &= taken == children.count();
            }
        }
        return new ElectionSearch(
                found.stream().limit(limit).toList(), List.copyOf(unreadable), isComplete && found.size() <= limit);
    }

    /**
     * The part of a list of children that the search needs, so that it does not hold hundreds of long lists at once.
     *
     * @param count the number of children that may contain further elections
     * @param first the first of those
     */
    private record Children(String parent, Code code, boolean isMatch, int count, List<String> first) {
        static Children of(String parent, Code code, List<String> names, int limit) {
            boolean isJob = JobState.isJob(names);
            Set<String> own = isJob
                    ? Set.of(JobState.INSTANCES, JobState.RUNS, "since", "next", JobControl.PAUSED, JobControl.RUN_NOW)
                    : Set.copyOf(Contenders.of(names).names());
            List<String> others = names.stream()
                    .filter(name -> !own.contains(name) && !(parent.equals("/") && name.equals("zookeeper")))
                    .toList();
            return new Children(
                    parent,
                    code,
                    !own.isEmpty(),
                    others.size(),
                    others.stream().sorted().limit(limit).toList());
        }
    }

    private static CompletableFuture<Children> list(ZooKeeper client, String path, int limit) {
        CompletableFuture<Children> found = new CompletableFuture<>();
        client.getChildren(
                path,
                false,
                (code, parent, context, names) -> found.complete(
                        Children.of(path, ResultCodes.codeOf(code), names == null ? List.of() : names, limit)),
                null);
        return found;
    }
}
