package io.matriarch.backup.transfer;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.backup.subtree.EnsembleIdQuery;
import io.matriarch.backup.subtree.Privacy;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import java.io.IOException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/**
 * The isolation policy of the ensemble behind a session.
 *
 * @param origin names the ensemble by its ID, or a standalone server, which has none, by its address
 * @param chroot the session's chroot; null if it has none
 * @param policy null if the caller may not read it
 */
public record LivePolicy(
        String origin, @Nullable String chroot, @Nullable IsolationPolicy policy) {
    private static final int QUERY_TIMEOUT_MILLIS = 5_000;

    /** Reads the policy through {@code client}. A chroot hides the znode, so that takes a second session. */
    public static LivePolicy read(ZooKeeper client, String connectString, ClientAccess access)
            throws IOException, KeeperException, InterruptedException {
        String chroot = new ConnectStringParser(connectString).getChrootPath();
        if (chroot == null) {
            return of(connectString, null, policyOf(client), access);
        }
        String hosts = connectString.substring(0, connectString.indexOf('/'));
        ZooKeeper unrooted =
                BatchClient.open(hosts, client.getSessionTimeout(), event -> {}, true, client.getClientConfig());
        try {
            access.authenticate(unrooted);
            return of(hosts, chroot, policyOf(unrooted), access);
        } finally {
            unrooted.close();
        }
    }

    private static LivePolicy of(
            String hosts, @Nullable String chroot, @Nullable IsolationPolicy policy, ClientAccess access) {
        // Without rules, nothing is private, and the origin does not matter.
        EnsembleId id = policy != null && policy.rules().isEmpty()
                ? EnsembleId.NONE
                : EnsembleIdQuery.send(
                        new Network(null, QUERY_TIMEOUT_MILLIS, access), Address.parseAll(hosts), () -> {});
        return new LivePolicy(id.isKnown() ? "ensemble " + id : hosts, chroot, policy);
    }

    private static @Nullable IsolationPolicy policyOf(ZooKeeper client) throws KeeperException, InterruptedException {
        PipelinedRequests requests = new PipelinedRequests(client);
        try {
            byte[] data = requests.retrying(
                            isRetry -> requests.content(IsolationPolicy.PATH).value())
                    .data();
            return IsolationPolicy.parse(data == null ? null : Bytes.wrap(data));
        } catch (KeeperException e) {
            return switch (e.code()) {
                case NONODE -> IsolationPolicy.EMPTY;
                case NOAUTH, SESSIONCLOSEDREQUIRESASLAUTH -> null;
                default -> throw e;
            };
        }
    }

    String absolute(String path) {
        return ZnodePaths.below(chroot, path);
    }

    Privacy privacyOf(String path) {
        return new Privacy(absolute(path), policy, origin);
    }
}
