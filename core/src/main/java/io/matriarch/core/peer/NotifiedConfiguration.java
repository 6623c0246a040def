package io.matriarch.core.peer;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;

/** Handles the configuration in a notification. Only a looking server adopts a newer one (ELECTION-2.4, step 3; ELECTION-8.12). */
final class NotifiedConfiguration {
    private NotifiedConfiguration() {}

    /** Whether the sender's configuration is older than this server's committed one. */
    static boolean isOutdated(ZabContext zab, Notification n) {
        String text = n.config();
        try {
            return text != null
                    && zab.configurations().mayChange()
                    && Configuration.versionIn(text)
                            < zab.membership().committed().version();
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Adopts the sender's configuration if it is newer. Returns whether the committed or the pending membership changed. */
    static boolean adopt(ZabContext zab, Notification n, EnsembleId ensemble) {
        String text = n.config();
        if (text == null || !zab.configurations().mayChange()) {
            return false;
        }
        Configuration before = zab.membership().committed();
        Configuration pendingBefore = zab.membership().lastSeen();
        try {
            long version = Configuration.versionIn(text);
            // A configuration of former members can be newer than a static one, which has version 0 (ZAB-20).
            if (version <= before.version() || ensemble.isFormerEpoch(new Zxid(version).epoch())) {
                return false;
            }
            zab.configurations().commit(Configuration.parse(text));
        } catch (MalformedException e) {
            return false; // Compat: the rest of the notification is still processed
        }
        zab.history().showConfig(zab.now());
        return !zab.membership().committed().equalsIgnoringVersion(before)
                || !zab.membership().lastSeen().equalsIgnoringVersion(pendingBefore);
    }
}
