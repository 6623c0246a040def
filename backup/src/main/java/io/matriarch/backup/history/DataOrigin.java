package io.matriarch.backup.history;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.admin.http.SessionHistoryQuery;
import io.matriarch.server.history.SessionHistory.Mark;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The evidence of which ensemble a history belongs to.
 *
 * @param members the text of the stored {@code /zookeeper/config}; empty until a new ensemble takes a snapshot
 * @param newestSession the last createSession transaction that was read; null if there was none
 */
public record DataOrigin(String members, @Nullable TxnHeader newestSession) {
    /** Whether one of these servers opened the same session at the same zxid and time. Without {@code adminUrls}, it discovers them. */
    public boolean isConfirmedBy(List<Address> servers, List<URI> adminUrls, ClientAccess access) {
        if (newestSession == null) {
            return false;
        }
        Mark opened = new Mark(newestSession.zxid(), newestSession.timeMillis());
        for (AdminUrl admin : AdminPorts.of(adminUrls, servers, access).urls()) {
            try {
                if (opened.equals(new SessionHistoryQuery(admin, access, newestSession.clientId())
                        .history()
                        .opened())) {
                    return true;
                }
            } catch (IOException e) {
                // Another server may respond. Otherwise the listing asks for --servers or --context.
            }
        }
        return false;
    }
}
