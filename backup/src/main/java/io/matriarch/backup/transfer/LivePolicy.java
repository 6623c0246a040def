package io.matriarch.backup.transfer;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.backup.subtree.Privacy;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/**
 * The isolation policy of the ensemble behind a session.
 *
 * @param servers the connect string without its chroot
 * @param chroot the session's chroot; null if it has none
 * @param policy null if the caller may not read it
 */
public record LivePolicy(
        String servers, @Nullable String chroot, @Nullable IsolationPolicy policy) {
    /** Reads the policy through {@code client}. A chroot hides the znode, so that takes a second session. */
    public static LivePolicy read(ZooKeeper client, String connectString, ClientAccess access)
            throws IOException, KeeperException, InterruptedException {
        String chroot = new ConnectStringParser(connectString).getChrootPath();
        if (chroot == null) {
            return new LivePolicy(connectString, null, policyOf(client));
        }
        String hosts = connectString.substring(0, connectString.indexOf('/'));
        ZooKeeper unrooted =
                BatchClient.open(hosts, client.getSessionTimeout(), event -> {}, true, client.getClientConfig());
        try {
            access.authenticate(unrooted);
            return new LivePolicy(hosts, chroot, policyOf(unrooted));
        } finally {
            unrooted.close();
        }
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
        return new Privacy(absolute(path), policy, servers);
    }
}
