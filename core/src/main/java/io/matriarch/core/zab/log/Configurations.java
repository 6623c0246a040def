package io.matriarch.core.zab.log;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import org.jspecify.annotations.Nullable;

/**
 * Applies and persists all membership changes (ZAB-14). A configuration becomes the last seen one when it is proposed, and the committed
 * one when that proposal commits. One instance exists for the lifetime of the peer.
 *
 * <p>Each change enters the ordered write queue before any write that follows it. A configuration is therefore durable before the ACK of
 * the proposal or NEWLEADER that carried it is sent. Even after a crash, a server that acknowledged a configuration never again accepts a
 * quorum of the old configuration alone (docs/internals/adr/0007).
 */
public final class Configurations {
    private final Membership membership;
    private final ReconfigRules rules;
    private final DurabilityGate gate;
    /** Another server's configuration that gives a concrete address for this server; null if none was received or needed. */
    private @Nullable Configuration ownName;

    public Configurations(Membership membership, ReconfigRules rules, DurabilityGate gate) {
        this.membership = membership;
        this.rules = rules;
        this.gate = gate;
    }

    public Membership membership() {
        return membership;
    }

    public ReconfigRules rules() {
        return rules;
    }

    /** Whether dynamic reconfiguration is enabled. */
    public boolean mayChange() {
        return rules.isEnabled() && !rules.isStandalone();
    }

    /** Called before a transaction is logged. A configuration in it becomes the last seen one. */
    public void logged(Txn txn) {
        Configuration proposed = configurationIn(txn);
        if (proposed != null && proposed.version() > membership.committed().version()) {
            see(proposed);
        }
    }

    /** Called when a transaction is applied. A configuration in it becomes the committed one. */
    public void applied(Txn txn) {
        Configuration agreed = configurationIn(txn);
        if (agreed != null) {
            commit(agreed);
        }
    }

    /**
     * Learns this server's public address from another server's configuration. A server whose own line has a wildcard, as is common in
     * containers, needs that address when it leads and distributes its configuration.
     */
    public void hear(@Nullable String ofAnother) {
        Member own = membership.committed().member(membership.self());
        if (ofAnother == null || ownName != null || own == null || !own.hasWildcard()) {
            return;
        }
        try {
            Configuration told = Configuration.parse(ofAnother);
            Member us = told.member(membership.self());
            ownName = us == null || us.hasWildcard() ? null : told;
        } catch (MalformedException e) {
            // Ignore the text here. It is validated where a configuration is adopted.
        }
    }

    /** Replaces wildcards with known addresses. Deviation: ZooKeeper adopts another server's wildcard and then connects to itself. */
    private Configuration callable(Configuration told) {
        Configuration named = told.withoutWildcards(membership.committed());
        return ownName == null ? named : named.withoutWildcards(ownName);
    }

    /** Sets the last seen configuration. An older one than before discards the pending reconfiguration. Null is ignored. */
    public void see(@Nullable Configuration proposed) {
        if (proposed == null) {
            return;
        }
        Configuration before = membership.lastSeen();
        membership.see(callable(proposed));
        if (!membership.lastSeen().equals(before)) {
            store();
        }
    }

    /**
     * Like {@link #see}, but only for a newer configuration. It must be called before installing a snapshot that contains the
     * configuration. Otherwise a crash could leave a tree with a configuration that its server does not know.
     */
    public void seeNewer(@Nullable Configuration proposed) {
        if (proposed != null && proposed.version() > membership.lastSeen().version()) {
            see(proposed);
        }
    }

    /** Commits a configuration if it is newer than the committed one (ZAB-18.40). Returns whether it was. */
    public boolean commit(Configuration agreed) {
        if (agreed.version() <= membership.committed().version()) {
            return false;
        }
        membership.commit(callable(agreed));
        store();
        return true;
    }

    private void store() {
        gate.storeConfiguration(membership.committed(), membership.lastSeen());
    }

    /** The configuration in a reconfig transaction; null for other transactions, or if reconfiguration is disabled. */
    private @Nullable Configuration configurationIn(Txn txn) {
        boolean isReconfig = txn.header().type() == OpCode.RECONFIG && txn.body() instanceof SetDataTxn;
        return isReconfig && mayChange() ? parse(((SetDataTxn) txn.body()).data()) : null;
    }

    /** Parses a configuration from the leader. Throws MalformedException if it is missing or invalid. */
    public static Configuration parse(@Nullable Bytes text) {
        if (text == null) {
            throw new MalformedException("a reconfiguration without configuration text");
        }
        return Configuration.parse(text.asUtf8());
    }
}
