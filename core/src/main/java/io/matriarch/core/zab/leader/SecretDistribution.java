package io.matriarch.core.zab.leader;

import io.matriarch.core.session.SessionSecrets;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.zab.identity.AdmissionRules;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.quorum.EnsembleSecret;

/** Creates the ensemble's session secret on a leader, and sends it to the learners of a leader or an observer master (ZAB-23). */
final class SecretDistribution {
    private final ZabContext zab;
    private final LearnerLinks links;
    private final SessionSecrets secrets;

    SecretDistribution(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.links = links;
        this.secrets = zab.clientService().secrets();
    }

    /** Creates the secret of a new or restored ensemble. No client holds a password that it would invalidate. */
    void epochChosen() {
        if (AdmissionRules.foundsEnsemble(zab.epochs().current(), zab.history().isBlank())
                || (isRestored() && !secrets.shared().hasValue())) {
            secrets.create();
        }
    }

    private boolean isRestored() {
        long restoredEpoch = zab.guard().provenance().ensemble().recoveryEpoch();
        DataTree tree = zab.history().tree();
        return restoredEpoch > 0
                && restoredEpoch == zab.epochs().current()
                && tree.sessionCount() == (LeaseWait.isInProgress(tree) ? 1 : 0);
    }

    /** Called on the leader before a learner's synchronization. An unlisted observer receives the secret, but cannot change it. */
    void admit(LearnerLink link) {
        if (!link.isTool()) {
            secrets.merge(link.reportedSecret);
            if (!link.has(Capabilities.SHARES_SECRET)) {
                secrets.retire(link.who());
            }
        }
        send(link);
        announce();
    }

    /** Called when the leader is established, and whenever a learner is up to date. */
    void established() {
        secrets.established();
        announce();
    }

    /** Sends a changed secret to the up-to-date learners. */
    void announce() {
        links.active().forEach(learner -> send(learner.link));
    }

    void send(LearnerLink link) {
        EnsembleSecret secret = secrets.shared();
        if (secret.hasValue() && link.has(Capabilities.SHARES_SECRET) && !secret.equals(link.sentSecret)) {
            link.sentSecret = secret;
            link.send(secret.packet());
        }
    }
}
