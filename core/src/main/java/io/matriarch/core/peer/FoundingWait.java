package io.matriarch.core.peer;

import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;

/**
 * The {@link LeaseWait} of an ensemble that starts from a restored data directory. The restore knows neither the leases that were taken
 * after the restore point nor the servers' settings. Each server therefore extends the wait to the longest timeout that it grants.
 */
final class FoundingWait {
    private FoundingWait() {}

    /** Leaves the wait of an online restore as it is, because that leader knew every owner. Its marker is in an epoch of this ensemble. */
    static void extend(Recovered recovered, int maxSessionTimeoutMillis) {
        DataTree tree = recovered.tree();
        if (LeaseWait.isInProgress(tree)
                && RestoredTree.marker(tree).epoch() < recovered.ensemble().recoveryEpoch()) {
            LeaseWait.begin(tree, Math.max(LeaseWait.millis(tree), maxSessionTimeoutMillis));
        }
    }
}
