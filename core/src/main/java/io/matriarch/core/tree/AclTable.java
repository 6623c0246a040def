package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.PackedAcl;
import io.matriarch.wire.disk.NodeRecord;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The distinct ACLs of a tree, with reference counts (DISK-5.3). Ids start at 1 and are never reused. An ACL is removed when no znode
 * refers to it. The open ACL is not in the table.
 */
final class AclTable {
    /** A placeholder that grants nothing, for an ACL that is missing from a snapshot (DISK-R12). */
    private static final List<Acl> CLOSED = List.of(new Acl(0, Id.ANYONE));

    /** One distinct ACL. Znodes refer to it directly. */
    static final class Entry {
        final long id;
        final List<Acl> list;
        /** The details shared by all unmodified znodes with this ACL. */
        final ZnodeDetails untouched = new ZnodeDetails(this);

        long uses;

        private Entry(long id, List<Acl> list) {
            this.id = id;
            this.list = list;
        }

        boolean isUnresolved() {
            return list == CLOSED;
        }
    }

    static final Entry OPEN = new Entry(NodeRecord.OPEN_ACL_ID, Acl.OPEN);

    private final Map<List<Acl>, Entry> byList = new HashMap<>();
    private final Map<Long, Entry> byId = new LinkedHashMap<>();

    final AclRestrictions restrictions =
            new AclRestrictions(() -> byId.values().stream().map(entry -> entry.list));

    private long lastId;
    private int unresolved;
    private long heapBytes;

    /** Returns the entry for {@code list} and increments its reference count. */
    Entry use(List<Acl> list) {
        if (list.equals(Acl.OPEN)) {
            return OPEN;
        }
        Entry entry = byList.get(list);
        if (entry == null) {
            entry = new Entry(++lastId, PackedAcl.of(list));
            byList.put(entry.list, entry);
            byId.put(entry.id, entry);
            heapBytes += HeapEstimate.ofAcl(list);
            restrictions.add(list);
        }
        entry.uses++;
        return entry;
    }

    /** Returns a separate placeholder entry for a znode whose ACL is not known yet. */
    Entry useUnresolved(long id) {
        unresolved++;
        Entry entry = new Entry(id, CLOSED);
        entry.uses++;
        return entry;
    }

    /** Decrements the reference count, and returns whether that removed the ACL from the table. */
    boolean release(Entry entry) {
        if (entry == OPEN) {
            return false;
        }
        entry.uses--;
        if (entry.isUnresolved()) {
            unresolved--;
        } else if (entry.uses == 0) {
            byList.remove(entry.list);
            byId.remove(entry.id);
            heapBytes -= HeapEstimate.ofAcl(entry.list);
            restrictions.remove(entry.list);
            return true;
        }
        return false;
    }

    /** The number of znodes with this ACL; Long.MAX_VALUE for the open ACL, which always exists. */
    long uses(List<Acl> list) {
        if (list.equals(Acl.OPEN)) {
            return Long.MAX_VALUE;
        }
        Entry entry = byList.get(list);
        return entry == null ? 0 : entry.uses;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Returns the number of znodes whose ACL is not known yet. */
    int unresolved() {
        return unresolved;
    }

    /** The highest id so far. */
    long lastId() {
        return lastId;
    }

    /** Returns a copy of the entries, ordered by id. */
    ArrayDeque<Entry> entries() {
        return new ArrayDeque<>(byId.values());
    }
}
