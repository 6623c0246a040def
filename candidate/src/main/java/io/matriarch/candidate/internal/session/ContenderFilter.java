package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Removes the children that only look like contenders, such as a nested path that ends in a ten-digit ID. A name of no known layout is a
 * contender only if its znode is ephemeral and its parent has issued its number. A list without such names costs no request.
 */
public final class ContenderFilter {
    private ContenderFilter() {}

    /** Wraps the callback of a list of {@code parent}. Names without a sequence number, and permits, are passed on. */
    static BiConsumer<Code, List<String>> before(ZooKeeper client, String parent, BiConsumer<Code, List<String>> then) {
        return (code, names) -> {
            List<String> unknown = new ArrayList<>();
            for (String name : names) {
                if (!SemaphorePermits.isPermit(name)
                        && ZnodeNaming.of(name).isEmpty()
                        && SequenceNumber.of(name) != SequenceNumber.NONE) {
                    unknown.add(name);
                }
            }
            if (unknown.isEmpty()) {
                then.accept(code, names);
                return;
            }
            contenders(client, parent, unknown, (outcome, real) -> {
                Set<String> harmless = new HashSet<>(unknown);
                real.forEach(harmless::remove);
                then.accept(
                        outcome,
                        names.stream()
                                .filter(name -> outcome == Code.OK && !harmless.contains(name))
                                .toList());
            });
        };
    }

    private static void contenders(
            ZooKeeper client, String parent, List<String> names, BiConsumer<Code, List<String>> then) {
        Requests.on(client).exists(parent, (code, path, context, stat) -> {
            if (stat == null) {
                then.accept(ResultCodes.codeOf(code), List.of());
                return;
            }
            List<String> issued = names.stream()
                    .filter(name -> SequenceNumber.of(name) < createdChildren(stat))
                    .toList();
            ephemerals(client, parent, issued, then);
        });
    }

    /** The cversion counts creations and deletions, and overflows before the sequence counter does. */
    private static int createdChildren(Stat parent) {
        return (parent.getCversion() + parent.getNumChildren()) >>> 1;
    }

    /** Finds the children among {@code names} that are ephemeral, or may be because their ACL hides them. */
    public static void ephemerals(
            ZooKeeper client, String parent, List<String> names, BiConsumer<Code, List<String>> then) {
        if (names.isEmpty()) {
            then.accept(Code.OK, names);
            return;
        }
        Set<String> found = ConcurrentHashMap.newKeySet();
        AtomicReference<Code> outcome = new AtomicReference<>(Code.OK);
        AtomicInteger missing = new AtomicInteger(names.size());
        for (String name : names) {
            Requests.on(client).exists(parent + "/" + name, (number, path, context, stat) -> {
                Code code = ResultCodes.codeOf(number);
                if (code == Code.NOAUTH || (stat != null && stat.getEphemeralOwner() != 0)) {
                    found.add(name);
                } else if (code != Code.OK && code != Code.NONODE) {
                    outcome.set(code);
                }
                if (missing.decrementAndGet() == 0) {
                    then.accept(Objects.requireNonNull(outcome.get()), List.copyOf(found));
                }
            });
        }
    }
}
