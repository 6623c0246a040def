package io.matriarch.wire.txn;

import io.matriarch.wire.Acl;
import io.matriarch.wire.JuteReader;
import java.util.List;

/** Decodes the ACL inside a transaction. */
final class TxnAcl {
    private TxnAcl() {}

    /** Compat: old logs may contain a null ACL. As in ZooKeeper, it means the open ACL. */
    static List<Acl> decode(JuteReader in) {
        List<Acl> acl = Acl.decodeList(in);
        return acl == null ? Acl.OPEN : acl;
    }
}
