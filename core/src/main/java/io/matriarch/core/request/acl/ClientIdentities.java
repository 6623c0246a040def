package io.matriarch.core.request.acl;

import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Id;
import java.util.ArrayList;
import java.util.List;

/** The identities of one connection: its address, those of its certificate, and those that it gained by authentication. */
public final class ClientIdentities {
    /** Every write carries all identities of its client to the leader. This allows more than a thousand. */
    public static final long MAX_BYTES = 256 << 10;

    private static final int ID_BYTES = 32;

    private final long issuedSeconds;
    private List<Id> list;
    private long heapBytes;

    public ClientIdentities(String address, List<Id> ofTransport, long issuedSeconds) {
        this.issuedSeconds = issuedSeconds;
        this.list = union(List.of(new Id(AccessControl.IP, address)), ofTransport);
    }

    /** Returns an immutable list, so that each request can keep the identities that were current when it arrived. */
    public List<Id> list() {
        return list;
    }

    /** The Unix time at which the validity of the client's certificate starts. */
    public long issuedSeconds() {
        return issuedSeconds;
    }

    /** The estimated heap use of the identities gained by authentication. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Uses {@code other} if it is equal. Many connections may come from one address and have no other identity. */
    public void deduplicate(List<Id> other) {
        if (list.equals(other)) {
            list = other;
        }
    }

    /** Adds the identities. Returns false, and adds none, if they would exceed {@link #MAX_BYTES}. */
    public boolean add(List<Id> gained) {
        long bytes = 0;
        for (Id id : gained) {
            if (!list.contains(id)) {
                bytes += ID_BYTES + HeapEstimate.ofString(id.scheme()) + HeapEstimate.ofString(id.id());
            }
        }
        if (heapBytes + bytes > MAX_BYTES) {
            return false;
        }
        list = union(list, gained);
        heapBytes += bytes;
        return true;
    }

    private static List<Id> union(List<Id> known, List<Id> gained) {
        if (gained.isEmpty()) {
            return known;
        }
        List<Id> all = new ArrayList<>(known);
        for (Id id : gained) {
            if (!all.contains(id)) {
                all.add(id);
            }
        }
        return List.copyOf(all);
    }
}
