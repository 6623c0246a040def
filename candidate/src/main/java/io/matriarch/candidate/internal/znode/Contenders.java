package io.matriarch.candidate.internal.znode;

import io.matriarch.candidate.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The candidates under one path, ordered by sequence number. Names without a sequence number are ignored. */
public final class Contenders {
    private record Contender(String name, long sequence) {}

    private final List<Contender> inOrder;

    private Contenders(List<Contender> inOrder) {
        this.inOrder = inOrder;
    }

    public static Contenders of(List<String> names) {
        List<Contender> found = new ArrayList<>();
        for (String name : names) {
            long sequence = SequenceNumber.of(name);
            if (sequence != SequenceNumber.NONE) {
                found.add(new Contender(name, sequence));
            }
        }
        if (!found.isEmpty()) {
            long reference = found.get(0).sequence();
            // Sequence numbers are equal only if the parent was recreated or its counter is exhausted. The name breaks
            // the tie in the same way for all clients.
            found.sort(Comparator.<Contender>comparingInt(c -> SequenceNumber.distance(c.sequence(), reference))
                    .thenComparing(Contender::name));
        }
        return new Contenders(found);
    }

    /** Describes a candidate whose znode has been read. */
    public static Member memberOf(String path, byte @Nullable [] content, Stat stat) {
        return new Member(
                path,
                SequenceNumber.of(path),
                stat.getEphemeralOwner(),
                stat.getCzxid(),
                stat.getCtime(),
                content == null ? new byte[0] : content);
    }

    public List<String> names() {
        return inOrder.stream().map(Contender::name).toList();
    }

    /** The first name, or null if there are no candidates. */
    public @Nullable String first() {
        return inOrder.isEmpty() ? null : inOrder.get(0).name();
    }

    public boolean contains(String name) {
        return inOrder.stream().anyMatch(c -> c.name().equals(name));
    }

    /** The first name that starts with {@code prefix}, or null. */
    public @Nullable String withPrefix(String prefix) {
        for (Contender contender : inOrder) {
            if (contender.name().startsWith(prefix)) {
                return contender.name();
            }
        }
        return null;
    }

    /** The nearest name ahead of {@code name} that matches {@code blocks}, or null. */
    public @Nullable String before(String name, Predicate<String> blocks) {
        String previous = null;
        for (Contender contender : inOrder) {
            if (contender.name().equals(name)) {
                return previous;
            }
            if (blocks.test(contender.name())) {
                previous = contender.name();
            }
        }
        throw new IllegalArgumentException(name + " is not a candidate");
    }

    /** The first name behind {@code name} that matches {@code isWanted}, or null. */
    public @Nullable String after(String name, Predicate<String> isWanted) {
        boolean isBehind = false;
        for (Contender contender : inOrder) {
            if (isBehind && isWanted.test(contender.name())) {
                return contender.name();
            }
            isBehind |= contender.name().equals(name);
        }
        return null;
    }

    /** All names ahead of {@code name}, in order. */
    public List<String> allBefore(String name) {
        List<String> names = names();
        return names.subList(0, names.indexOf(name));
    }

    /** The first candidate with the highest priority, or null unless that priority exceeds {@code priority}. */
    public @Nullable String preferredTo(int priority) {
        String best = null;
        int highest = priority;
        for (Contender contender : inOrder) {
            int its = ZnodeNaming.priorityOf(contender.name());
            if (its > highest) {
                best = contender.name();
                highest = its;
            }
        }
        return best;
    }
}
