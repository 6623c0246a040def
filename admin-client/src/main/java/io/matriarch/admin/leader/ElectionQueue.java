package io.matriarch.admin.leader;

import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of one election, ordered by the sequence numbers in their names. All client libraries use this order (CLIENT-20.4).
 *
 * @param names the names of all candidates, leader first
 * @param candidates the selected candidates that the client may read, leader first
 */
public record ElectionQueue(String path, List<String> names, List<CandidateZnode> candidates) {
    /** Chooses the candidates whose data is read. */
    public interface Selection {
        Selection ALL = (path, names) -> names;
        Selection LEADER = (path, names) -> names.subList(0, 1);
        Selection LEADER_AND_NEXT = (path, names) -> Stream.concat(Stream.of(names.get(0)), nextAmong(names).stream())
                .toList();

        /** Returns the first of {@code names}, which is never empty, and any others in their order. */
        List<String> of(String path, List<String> names);
    }

    private record Response(
            String name, Code code, @Nullable CandidateZnode candidate) {}

    public static ElectionQueue empty(String path) {
        return new ElectionQueue(path, List.of(), List.of());
    }

    /** Reads the data of the leader only. */
    public static ElectionQueue readLeader(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        return read(client, path, client.getChildren(path, false), Selection.LEADER, null);
    }

    /** Fails if the first candidate cannot be read, because its successor would pass for the leader. */
    static ElectionQueue read(
            ZooKeeper client, String path, List<String> children, Selection selection, @Nullable Watcher watcher)
            throws KeeperException {
        List<String> names = new ArrayList<>(Contenders.of(children).names());
        while (!names.isEmpty()) {
            List<CompletableFuture<Response>> responses = selection.of(path, names).stream()
                    .map(name -> fetch(client, path, name, watcher))
                    .toList();
            List<CandidateZnode> found = new ArrayList<>();
            for (CompletableFuture<Response> pending : responses) {
                Response response = pending.join();
                CandidateZnode candidate = response.candidate();
                if (candidate != null) {
                    found.add(candidate);
                } else if (response.code() == Code.NONODE) {
                    names.remove(response.name());
                } else if (response.code() != Code.NOAUTH || response.name().equals(names.get(0))) {
                    throw KeeperException.create(response.code(), path);
                }
            }
            if (!found.isEmpty() && found.get(0).name().equals(names.get(0))) {
                return new ElectionQueue(path, List.copyOf(names), List.copyOf(found));
            }
        }
        return empty(path);
    }

    private static CompletableFuture<Response> fetch(
            ZooKeeper client, String parent, String name, @Nullable Watcher watcher) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        client.getData(
                ZnodePath.childOf(parent, name),
                watcher,
                (code, path, context, data, stat) -> response.complete(new Response(
                        name,
                        ResultCodes.codeOf(code),
                        code == Code.OK.intValue()
                                ? new CandidateZnode(path, data == null ? Bytes.EMPTY : Bytes.wrap(data), stat)
                                : null)),
                null);
        return response;
    }

    /** Reads one more candidate. Returns null if it is gone or the client may not read it. */
    @Nullable
    CandidateZnode readCandidate(ZooKeeper client, String name) throws KeeperException {
        Response response = fetch(client, path, name, null).join();
        if (response.code() != Code.OK && response.code() != Code.NONODE && response.code() != Code.NOAUTH) {
            throw KeeperException.create(response.code(), path);
        }
        return response.candidate();
    }

    public @Nullable CandidateZnode leader() {
        return candidates.isEmpty() ? null : candidates.get(0);
    }

    /** The name of the candidate that leads next: the first of the waiting candidates with the highest priority. */
    public Optional<String> next() {
        return nextAmong(names);
    }

    private static Optional<String> nextAmong(List<String> names) {
        return Optional.ofNullable(
                Contenders.of(names.stream().skip(1).toList()).preferredTo(-1));
    }

    /** As {@link CandidateZnode#label}, also for a candidate that was not read. */
    public String labelOf(String name) {
        return candidates.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .map(CandidateZnode::label)
                .orElseGet(() -> labelOfName(name));
    }

    /** Returns the process that a znode's name identifies, or else the name. */
    public static String labelOfName(String name) {
        return ProcessIdentity.inName(name).map(ProcessIdentity::toString).orElse(name);
    }

    /** Distinguishes an election from a work queue: both use sequential znodes, but candidates are ephemeral. */
    public boolean isElection() {
        CandidateZnode first = leader();
        return first != null && first.stat().getEphemeralOwner() != 0;
    }
}
