package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.disk.NodeRecord;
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

    final AclRestrictions restrictions = new AclRestrictions();

    private final Map<List<Acl>, Entry> byList = new HashMap<>();
    private final Map<Long, Entry> byId = new LinkedHashMap<>();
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
            entry = new Entry(++lastId, list);
            byList.put(list, entry);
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

    void release(Entry entry) {
        if (entry == OPEN) {
            return;
        }
        entry.uses--;
        if (entry.isUnresolved()) {
            unresolved--;
        } else if (entry.uses == 0) {
            byList.remove(entry.list);
            byId.remove(entry.id);
            heapBytes -= HeapEstimate.ofAcl(entry.list);
            restrictions.remove(entry.list);
        }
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

    /** Returns a copy of the ACLs, ordered by id. */
    Map<Long, List<Acl>> lists() {
        Map<Long, List<Acl>> lists = new LinkedHashMap<>();
        for (Entry entry : byId.values()) {
            lists.put(entry.id, entry.list);
        }
        return lists;
    }
}
