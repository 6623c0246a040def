package io.matriarch.compat.overload;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Factories for requests of any legal size. */
final class Requests {
    /** Leaves room for the rest of a request within the default {@code jute.maxbuffer}. */
    static final int MAX_DATA_BYTES = 1_048_000;

    static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int SEQUENTIAL = 2;
    static final Request SYNC = new Request.Sync("/");

    private static final byte[] ZEROS = new byte[MAX_DATA_BYTES];
    private static final int ACL_ENTRY_BYTES = 64;

    private Requests() {}

    static Bytes data(int sizeBytes) {
        return Bytes.wrap(ZEROS, 0, sizeBytes);
    }

    static Request create(String path, int dataBytes, int flags) {
        return create(path, dataBytes, flags, Acl.OPEN);
    }

    static Request create(String path, int dataBytes, int flags, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, data(dataBytes), acl, flags, Request.Create.NO_TTL);
    }

    static Request set(String path, int dataBytes) {
        return new Request.SetData(path, data(dataBytes), -1);
    }

    static Request get(String path) {
        return new Request.GetData(path, false);
    }

    static Request list(String path) {
        return new Request.GetChildren(path, false, false);
    }

    static Request delete(String path) {
        return new Request.Delete(path, -1);
    }

    /** Returns the path of a numbered child, whose name is padded to {@code nameBytes}. */
    static String child(String parent, int number, int nameBytes) {
        return parent + "/" + padded(Integer.toString(number), nameBytes);
    }

    /** Returns an open ACL of about this encoded size, which differs for each number. */
    static List<Acl> acl(int number, int sizeBytes) {
        // ZooKeeper removes duplicate entries in quadratic time, so a large ACL has longer entries instead of more.
        int entryBytes = Math.max(ACL_ENTRY_BYTES, sizeBytes / 500);
        List<Acl> acl = new ArrayList<>(Acl.OPEN);
        for (int i = 0; i < Math.max(1, sizeBytes / entryBytes); i++) {
            acl.add(new Acl(Permission.READ, new Id("digest", padded(number + ":" + i, entryBytes - 18))));
        }
        return acl;
    }

    /** Returns a multi of the operations with the numbers from {@code from} up to, but without, {@code to}. */
    static Request multi(int from, int to, IntFunction<Request> operations) {
        return new Request.Multi(IntStream.range(from, to).mapToObj(operations).toList());
    }

    private static String padded(String text, int length) {
        return "n".repeat(Math.max(0, length - text.length())) + text;
    }
}
