package io.matriarch.core.zab.identity;

import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;

/** Decides what a server has to lose, and what it reports to its peers (ZAB-20, ZAB-21). {@link PeerClaim#of} reads that report. */
final class ClaimRules {
    /**
     * The facts about a server's log and tree.
     *
     * @param isBlank whether the server has never stored a transaction
     * @param hasZnodes whether the tree has users' znodes, or a pending proposal writes one
     * @param hadZnodes whether the tree has ever had one
     */
    record Data(boolean isTrusted, boolean isBlank, boolean hasZnodes, boolean hadZnodes) {}

    private ClaimRules() {}

    /** An ensemble whose znodes were all deleted is in use. On a single server, they only tested the installation. */
    static Content content(HistoryState state, boolean isCopy, Provenance provenance, Data data) {
        if (state.isUnjoined() && !isCopy) {
            return Content.EMPTY;
        } else if (!data.isTrusted) {
            return data.isBlank ? Content.EPOCH : Content.UNKNOWN;
        } else if (isCopy) {
            return Content.COPY;
        } else if (data.hasZnodes
                || (data.hadZnodes && !state.isUnshared())
                || provenance.ensemble().recoveryEpoch() > 0) {
            return Content.ZNODES;
        }
        return data.isBlank ? Content.EPOCH : Content.SESSIONS;
    }

    /**
     * The part of a claim that depends on its recipient.
     *
     * @param offered the sender's history, with the provenance that a server would receive if it joined now
     * @param heard the incarnation that the sender last heard from the recipient, or 0
     */
    static HistoryClaim.Presence presence(
            HistoryState state, Holding offered, long incarnation, ServerId to, long heard, QuorumVerifier voters) {
        return new HistoryClaim.Presence(
                state.isUnjoined() ? incarnation : 0,
                heard,
                offered.provenance().admissions().isNew(to, Admissions.UNKNOWN),
                offered.hasZnodes(),
                !voters.isQuorum(voter -> !voter.equals(to)));
    }

    /** The part of a claim that describes the sender's own history. */
    static HistoryClaim.Stored stored(HistoryState state, Holding offered) {
        return new HistoryClaim.Stored(
                offered.end().epoch(),
                offered.end().zxid(),
                offered.provenance(),
                CopyRules.givesCopies(state, offered),
                offered.isCopy());
    }
}
