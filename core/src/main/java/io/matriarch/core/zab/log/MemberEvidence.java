package io.matriarch.core.zab.log;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.txn.Txn;
import java.util.stream.Stream;

/**
 * Finds the traces of an ensemble in a history whose files look standalone (ZAB-22). The files of an older release do so if its election
 * journal was deleted or was not copied.
 */
public final class MemberEvidence {
    private MemberEvidence() {}

    /** Returns the recovered mark, unless it is a guess that the data contradicts. Call it before the tree shows the current members. */
    static StandaloneMark checkedMark(Recovered recovered) {
        StandaloneMark mark = recovered.origin().mark();
        boolean isWrong = mark.isGuessed() && (listsMembers(recovered.tree()) || hasSessionOfMember(recovered));
        return isWrong ? StandaloneMark.NONE : mark;
    }

    private static boolean listsMembers(DataTree tree) {
        Znode config = tree.find(DataTree.CONFIG);
        Bytes text = config == null ? null : config.data();
        return text != null && listsPeers(text.asUtf8());
    }

    /** Whether the text of a configuration has more than one server. */
    public static boolean listsPeers(String configuration) {
        return configuration.lines().filter(line -> line.startsWith("server.")).count() > 1;
    }

    /** A standalone server issues the session IDs of server 1, or of server 0 in old ZooKeeper releases. */
    private static boolean hasSessionOfMember(Recovered recovered) {
        Stream<Long> logged = recovered.recent().stream()
                .map(entry -> Txn.decode(entry.payload()).header().clientId());
        return Stream.concat(recovered.tree().sessions().keySet().stream(), logged)
                .anyMatch(id -> !SessionIds.isOf(new ServerId(0), id) && !SessionIds.isOf(new ServerId(1), id));
    }
}
