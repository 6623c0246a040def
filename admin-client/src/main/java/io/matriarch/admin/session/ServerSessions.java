package io.matriarch.admin.session;

import java.util.List;

/**
 * The sessions as one server reports them.
 *
 * @param zxid the server's last applied zxid
 * @param isComplete whether the rows have every session of the ensemble, with its number of ephemeral znodes
 * @param gaps what the server has not reported, and why
 */
record ServerSessions(long zxid, boolean isComplete, List<SessionRow> rows, List<String> gaps) {
    static ServerSessions unread(String reason) {
        return new ServerSessions(-1, false, List.of(), List.of(reason));
    }
}
