package io.matriarch.harness.client;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;

/** Factories for the writes that tests send most often. */
public final class Writes {
    public static final int PERSISTENT = 0;
    public static final int EPHEMERAL = 1;

    private Writes() {}

    /** Creates an empty znode with the open ACL. */
    public static Request create(String path, int flags) {
        return create(path, Bytes.EMPTY, Acl.OPEN, flags);
    }

    /** Creates an empty persistent znode. */
    public static Request create(String path, List<Acl> acl) {
        return create(path, Bytes.EMPTY, acl, PERSISTENT);
    }

    /** Creates a znode without a TTL. */
    public static Request create(String path, Bytes data, List<Acl> acl, int flags) {
        return new Request.Create(OpCode.CREATE, path, data, acl, flags, Request.Create.NO_TTL);
    }

    /** Replaces the data of any version. */
    public static Request setData(String path, String data) {
        return new Request.SetData(path, Bytes.utf8(data), -1);
    }
}
