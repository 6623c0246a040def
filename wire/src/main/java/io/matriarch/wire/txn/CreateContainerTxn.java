package io.matriarch.wire.txn;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.OpCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of createContainer.
 *
 * @param path the final path, including any sequence number
 * @param data the data, possibly null
 * @param acl the ACL, already expanded by the leader
 * @param parentCVersion the parent's internal child version after this creation
 */
public record CreateContainerTxn(String path, @Nullable Bytes data, List<Acl> acl, int parentCVersion)
        implements TxnBody {
    @Override
    public void encode(JuteWriter out) {
        out.writeString(path);
        out.writeBuffer(data);
        Acl.encodeList(out, acl);
        out.writeInt(parentCVersion);
    }

    @Override
    public boolean isBodyOf(int type) {
        return type == OpCode.CREATE_CONTAINER;
    }

    @Override
    public long sizeBytes() {
        return JuteWriter.sizeOf(path) + JuteWriter.sizeOf(data) + Acl.sizeOf(acl) + 4;
    }
}
