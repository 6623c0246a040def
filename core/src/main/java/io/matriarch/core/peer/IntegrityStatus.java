package io.matriarch.core.peer;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Whether a server's history is intact and belongs to the same ensemble as its peers'.
 *
 * @param damage the damage that the server is waiting to have repaired; null if there is none
 * @param disputedZxid the transaction whose digest the server disputes; null if there is no open dispute
 * @param foreignPeers the members that belong to another ensemble, with its ID
 * @param isEmptyMember whether this server has no data of its own, and may be a former member that has lost its disk
 * @param isAdded whether this server has no data because it is being added to the voters
 * @param holdsCopy whether this server holds a provisional copy of another voter's data
 * @param awaitedVoters the voters that this empty server must hear from before it votes (ZAB-21)
 * @param uncountedVoters the empty voters that this elected server does not count until the other voters have connected (ZAB-21)
 */
public record IntegrityStatus(
        EnsembleId ensemble,
        @Nullable String damage,
        @Nullable Zxid disputedZxid,
        SortedMap<ServerId, EnsembleId> foreignPeers,
        boolean isEmptyMember,
        boolean isAdded,
        boolean holdsCopy,
        List<ServerId> awaitedVoters,
        List<ServerId> uncountedVoters) {
    /** One sentence for each condition that needs an operator's attention. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (damage != null) {
            warnings.add("it does not vote or serve until a peer or a leader has repaired its files: " + damage);
        }
        if (disputedZxid != null) {
            warnings.add("its tree does not match the digest of transaction " + disputedZxid
                    + ", and it does not serve until a quorum agrees on one tree; start all voters");
        }
        if (!awaitedVoters.isEmpty()) {
            warnings.add("it " + awaitedSentence());
        }
        foreignPeers.forEach((peer, theirs) ->
                warnings.add("it " + new TraceEvent.ForeignHistory(peer, theirs, ensemble).sentence()));
        return warnings;
    }

    /** Explains {@link #awaitedVoters}, without a subject. */
    public String awaitedSentence() {
        String names = names(awaitedVoters);
        String held = holdsCopy
                ? "has only a provisional copy of the data."
                : "has no data, but its ensemble has. It copies the data if it reaches a voter of release 0.3.0 or later.";
        return held + " It does not vote until it has heard from " + names
                + ", which may have the only copy of some writes. Start " + names
                + ", or use 'matriarch recover' on a server with"
                + " data. To vote at once and risk those writes, create an empty file named initialize in its dataDir and restart it";
    }

    /** Explains {@link #uncountedVoters}. */
    public String uncountedSentence() {
        return names(uncountedVoters) + (uncountedVoters.size() == 1 ? " has" : " have")
                + " no data. An empty server counts only once all voters have connected, because a missing one may have the"
                + " only copy of some writes. Start the missing voters. If they are lost, use 'matriarch recover' on this server";
    }

    private static String names(List<ServerId> servers) {
        return (servers.size() == 1 ? "server " : "servers ")
                + String.join(", ", servers.stream().map(ServerId::toString).toList());
    }
}
