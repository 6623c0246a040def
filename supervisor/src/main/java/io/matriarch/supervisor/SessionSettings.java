package io.matriarch.supervisor;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.candidate.ElectionSession;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.data.ACL;

/**
 * The settings of the session that {@code elect} or the sidecar opens.
 *
 * @param acl the ACL of new znodes
 * @param mayRejoin whether to rejoin elections after the servers have lost their data
 */
public record SessionSettings(ClientAccess access, List<ACL> acl, Duration timeout, boolean mayRejoin) {
    /** Returns a builder without the library's shutdown hook, because the session must outlive the supervised work. */
    public ElectionSession.Builder builder(String servers) {
        return access.apply(ElectionSession.builder(servers))
                .sessionTimeout(timeout)
                .acl(acl)
                .rejoinAfterDataLoss(mayRejoin)
                .shutdownHook(false);
    }
}
