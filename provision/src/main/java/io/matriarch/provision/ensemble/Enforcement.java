package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.core.isolation.IsolationPolicy;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * The members, by whether they enforce the current isolation policy. Each is tested with a request, so the result depends neither on the
 * directory's settings nor on the server's release.
 *
 * @param down the members that are not serving
 * @param failures the reasons why serving members could not be tested
 */
public record Enforcement(List<String> enforcing, List<String> ignoring, List<String> down, List<String> failures) {
    static final String HOW_TO_ENABLE =
            "To enable it, follow \"Enabling isolation on a running ensemble\" in docs/reference/isolation.md.";

    public static Enforcement of(ManagedEnsemble ensemble, StepRunner runner) throws InterruptedException {
        Enforcement found = new Enforcement(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        // The backup has no rights on the client port.
        ClientAccess stranger = Context.read(ensemble.directory().backup()).access();
        for (ServerReport server : ensemble.query().servers()) {
            String host = server.address().host();
            if (!server.isServing()) {
                found.down.add(host);
                continue;
            }
            String failure;
            try {
                failure = runner.inSession(server.address(), stranger, client -> {
                    (enforces(client) ? found.enforcing : found.ignoring).add(host);
                    return null;
                });
            } catch (OperationException e) {
                failure = String.valueOf(e.getMessage());
            }
            if (failure != null) {
                found.failures.add(failure);
            }
        }
        return found;
    }

    /** The sync makes the server apply the current policy. Only that policy can deny access to a znode that does not exist. */
    private static boolean enforces(ZooKeeper client) throws KeeperException, InterruptedException {
        client.sync("/");
        try {
            client.exists(IsolationPolicy.PATH + "/probe", false);
            return false;
        } catch (KeeperException.NoAuthException e) {
            return true;
        }
    }

    /** Names the servers that ignore the policy. */
    String describeIgnoring() {
        return "the isolation policy is not enforced on " + String.join(", ", ignoring);
    }

    public void warnIfIgnored(StepRunner runner) {
        if (!ignoring.isEmpty()) {
            runner.report("Warning: " + describeIgnoring()
                    + ". Private subtrees, grants, roles and revocations have no effect"
                    + " there, and only the ACL of each znode protects it. " + HOW_TO_ENABLE);
        }
    }
}
