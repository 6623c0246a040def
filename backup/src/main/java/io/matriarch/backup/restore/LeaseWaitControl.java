package io.matriarch.backup.restore;

import io.matriarch.admin.http.AdminClient;
import java.io.IOException;

/**
 * Predicts and ends the wait for old leases, through the leader's restore command. Neither needs a session.
 *
 * <p>After a restore, the wait is stored in the database as a reserved session, which the leader closes to end it. The length of the wait
 * and the rights to end it are in docs/reference/restore.md.
 */
final class LeaseWaitControl {
    private static final String LENGTH = "lease_wait_ms";

    private final LiveEnsemble live;
    private final AdminClient admin;
    private final RestoreOutput output;

    LeaseWaitControl(LiveEnsemble live, AdminClient admin, RestoreOutput output) {
        this.live = live;
        this.admin = admin;
        this.output = output;
    }

    /** Prints how long the wait would be if the database were replaced now. */
    void printForecast() throws IOException {
        AdminClient.Reply reply = admin.forecastWait();
        int millis = reply.fields().path(LENGTH).asInt(-1);
        if (millis < 0) {
            output.warn("The leader does not say how long new sessions would wait for old leases: "
                    + (reply.status() == 405 ? "its version has no such wait." : AdminClient.explained(reply)));
        } else if (millis == 0) {
            output.line("No client owns an ephemeral znode now, so there is no wait for old leases.");
        } else {
            output.line(
                    "The servers then accept no new session for " + millis
                            + " ms, the longest session timeout of a client that now owns an ephemeral znode. --no-wait skips this.");
        }
    }

    /** Ends the wait that is in progress, and returns when the servers accept sessions. */
    void end(boolean isConfirmed) throws IOException, InterruptedException {
        AdminClient.Reply reply = isConfirmed ? admin.endWait() : admin.forecastWait();
        if (!reply.isSuccess() || !reply.fields().has("in_progress")) {
            throw new RestoreException("The leader rejected the request: " + AdminClient.explained(reply));
        }
        String wait = "the wait of " + reply.fields().path(LENGTH).asInt(0) + " ms for old leases";
        String risk = " A new leader or lock holder can start while the lease of the old one is valid.";
        if (!reply.fields().path("in_progress").asBoolean(false)) {
            output.line("No wait for old leases is in progress.");
        } else if (isConfirmed) {
            // The leader responds before the transaction is committed.
            live.synced();
            output.line("Ended " + wait + ". The servers accept sessions." + risk);
        } else {
            output.line("End " + wait + "." + risk);
        }
    }
}
