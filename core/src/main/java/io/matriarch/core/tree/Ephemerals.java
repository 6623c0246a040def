package io.matriarch.core.tree;

import io.matriarch.core.table.LongTable;
import java.util.ArrayList;
import java.util.List;

/** The ephemeral znodes of each session, oldest first. Optimized for the common case of one znode per session, as in an election. */
final class Ephemerals {
    /** Each value is a single {@link Znode} or {@link Several}. */
    private final LongTable<Object> bySession = new LongTable<>();

    private int count;

    /** Returns the number of ephemeral znodes of all sessions. */
    int count() {
        return count;
    }

    /** Returns the number of the session's ephemeral znodes. */
    int count(long sessionId) {
        Object known = bySession.get(sessionId);
        return known == null ? 0 : sizeOf(known);
    }

    /** Returns the largest number of znodes that one session owns. */
    int maxCount() {
        if (count == bySession.size()) {
            return Math.min(count, 1);
        }
        int max = 0;
        for (Object owned : bySession.values()) {
            max = Math.max(max, sizeOf(owned));
        }
        return max;
    }

    private static int sizeOf(Object owned) {
        return owned instanceof Several several ? several.set.nodes().size() : 1;
    }

    void add(Znode node) {
        Object known = bySession.get(node.owner());
        if (known == null) {
            bySession.putLong(node.owner(), node);
        } else if (known instanceof Znode one) {
            Several several = new Several();
            several.add(one);
            several.add(node);
            bySession.putLong(node.owner(), several);
        } else {
            ((Several) known).add(node);
        }
        count++;
    }

    void remove(Znode node) {
        Object known = bySession.get(node.owner());
        if (known == null) {
            return; // already removed by removeAll
        }
        if (known == node) {
            bySession.remove(node.owner());
        } else {
            Several several = (Several) known;
            several.remove(node);
            if (several.set.nodes().size() == 1) {
                bySession.putLong(node.owner(), several.set.nodes().iterator().next());
            }
        }
        count--;
    }

    /** Removes and returns the session's ephemeral znodes, which costs less than removing each. */
    List<Znode> removeAll(long sessionId) {
        List<Znode> all = of(sessionId);
        if (!all.isEmpty()) {
            bySession.remove(sessionId);
            count -= all.size();
        }
        return all;
    }

    /** Returns a copy of the session's ephemeral znodes. */
    List<Znode> of(long sessionId) {
        Object known = bySession.get(sessionId);
        if (known == null) {
            return List.of();
        }
        return known instanceof Znode one ? List.of(one) : new ArrayList<>(((Several) known).set.nodes());
    }

    /** Returns a copy of the ids of the sessions that own ephemeral znodes. */
    List<Long> owners() {
        return List.copyOf(bySession.keySet());
    }

    /** Returns the size of the session's paths in a response. */
    long pathsBytes(long sessionId) {
        Object known = bySession.get(sessionId);
        if (known == null) {
            return 0;
        }
        return known instanceof Znode one ? pathBytes(one) : ((Several) known).pathsBytes;
    }

    /** Returns about the heap use of the session's znodes. */
    long heapBytes(long sessionId) {
        Object known = bySession.get(sessionId);
        if (known instanceof Several several) {
            return several.objectBytes
                    + several.parentPathsBytes
                    + several.set.nodes().size() * HeapEstimate.ofPath("", true);
        }
        return known instanceof Znode one ? HeapEstimate.ofZnode(one.path(), one) : 0;
    }

    /** Records that the data of an ephemeral znode has grown by {@code bytes}. */
    void resized(Znode node, long bytes) {
        if (bySession.get(node.owner()) instanceof Several several) {
            several.objectBytes += bytes;
        }
    }

    private static long pathBytes(Znode node) {
        long bytes = Integer.BYTES;
        for (Znode at = node; at.parent != null; at = at.parent) {
            bytes += at.listedBytes() - Integer.BYTES + 1;
        }
        return bytes;
    }

    private static final class Several {
        final ZnodeSet set = new ZnodeSet();
        long objectBytes;
        long pathsBytes;
        long parentPathsBytes;

        void add(Znode node) {
            set.add(node);
            objectBytes += HeapEstimate.ofObjects(node);
            pathsBytes += pathBytes(node);
            parentPathsBytes += pathBytes(node.parent) - Integer.BYTES;
        }

        void remove(Znode node) {
            set.remove(node);
            objectBytes -= HeapEstimate.ofObjects(node);
            pathsBytes -= pathBytes(node);
            parentPathsBytes -= pathBytes(node.parent) - Integer.BYTES;
        }
    }
}
