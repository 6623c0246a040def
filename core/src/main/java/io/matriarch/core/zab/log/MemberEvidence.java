package io.matriarch.core.zab.log;

import io.matriarch.core.port.HistoryOrigin;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.txn.Txn;
import java.util.stream.Stream;

/**
 * Finds the traces of an ensemble in a history whose files were reverted (ADR 7) or look standalone (ZAB-20). The files of an older release
 * look standalone if its election journal was deleted or was not copied.
 */
final class MemberEvidence {
    private MemberEvidence() {}

    /** Returns the origin without a guessed mark that the data contradicts. Call it before the tree shows the current members. */
    static HistoryOrigin checkedOrigin(Recovered recovered) {
        HistoryOrigin origin = recovered.origin();
        boolean isWrong = origin.mark().isGuessed()
                && (listsPeers(configurationText(recovered.tree())) || hasSessionOfMember(recovered));
        return isWrong ? new HistoryOrigin(StandaloneMark.NONE, origin.isDeclaredNew(), origin.record()) : origin;
    }

    /** The version of the configuration in a recovered tree; 0 if it has none. Call it before the tree shows the current members. */
    static long configurationVersion(DataTree tree) {
        try {
            return Configuration.versionIn(configurationText(tree));
        } catch (MalformedException e) {
            return 0; // a client with the permission can write anything to the znode
        }
    }

    private static String configurationText(DataTree tree) {
        Znode config = tree.find(DataTree.CONFIG);
        Bytes text = config == null ? null : config.data();
        return text == null ? "" : text.asUtf8();
    }

    /** Whether the text of a configuration has more than one server. */
    private static boolean listsPeers(String configuration) {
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
