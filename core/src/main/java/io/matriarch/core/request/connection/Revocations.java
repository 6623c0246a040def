package io.matriarch.core.request.connection;

import io.matriarch.core.database.Database;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.acl.ClientIdentities;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.wire.Id;
import java.util.List;

/**
 * Closes the connections of revoked clients, when they arrive and whenever the isolation policy changes. A server applies the transactions
 * that it has missed before it serves, so it needs no other notification.
 *
 * <p>The sessions are left to expire. Closing one early would delete a lock while its holder's lease is still valid.
 */
public final class Revocations {
    private final AccessControl access;
    private final Database database;
    private final ClientConnections connections;
    private final EffectSink out;

    /** The policy against which all connections have been checked. */
    private IsolationPolicy enforced;

    public Revocations(AccessControl access, Database database, ClientConnections connections, EffectSink out) {
        this.access = access;
        this.database = database;
        this.connections = connections;
        this.out = out;
        this.enforced = access.policyOf(database.tree());
    }

    /** Closes the connection if it has a revoked identity. */
    void check(Now now, ClientConnection link) {
        ClientIdentities identities = link.identities();
        if (enforced.isRevoked(identities.list(), identities.issuedSeconds())) {
            refuse(now, link, identities.list());
        }
    }

    /** Whether authentication has yielded a revoked identity. */
    boolean covers(List<Id> gained) {
        return enforced.isRevoked(gained, IsolationPolicy.NOT_ISSUED);
    }

    void refuse(Now now, ClientConnection link, List<Id> identities) {
        connections.refuse(
                now, link, Cause.REVOKED, "the credentials of " + access.describe(identities) + " are revoked");
    }

    /** Checks all connections if the policy has changed. */
    public void treeChanged(Now now) {
        IsolationPolicy policy = access.policyOf(database.tree());
        if (policy.equals(enforced)) {
            return;
        }
        enforced = policy;
        out.trace(new TraceEvent.Notice(TraceEvent.Topic.SESSION, summary(policy)));
        connections.copy().forEach(link -> check(now, link));
    }

    private String summary(IsolationPolicy policy) {
        List<Id> administrators = policy.rules().stream()
                .filter(IsolationRule.Administrator.class::isInstance)
                .map(IsolationRule::identity)
                .toList();
        return "applying the " + policy.rules().size() + " rules in " + IsolationPolicy.PATH
                + (administrators.isEmpty() ? "" : ", with the administrators " + access.describe(administrators));
    }
}
