package io.matriarch.backup.recover;

import io.matriarch.backup.archive.StoredPolicy;
import io.matriarch.backup.recover.Survivor.History;
import io.matriarch.wire.ServerId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Describes the comparison of the survivors, the possible loss, and the planned changes. */
final class RecoveryText {
    private final RecoveryOutput output;

    RecoveryText(RecoveryOutput output) {
        this.output = output;
    }

    static String servers(Collection<ServerId> sids) {
        return (sids.size() == 1 ? "server " : "servers ")
                + sids.stream().map(ServerId::toString).collect(Collectors.joining(", "));
    }

    void survivors(Comparison comparison) {
        List<Survivor> all = comparison.all();
        output.survivors(all.stream().map(survivor -> row(survivor, comparison)).toList());
        output.paragraph(
                all.size() == 1
                        ? "No other survivor was named or found. If there is one, even an observer, it may have a newer history: add its"
                                + " zoo.cfg or data directory, or its address with --servers."
                        : "The newest history that could be compared is that of "
                                + comparison.newest().name() + ".");
    }

    private static RecoveryOutput.Row row(Survivor survivor, Comparison comparison) {
        History history = survivor.history();
        return new RecoveryOutput.Row(
                Objects.toString(survivor.sid(), "?"),
                history == null ? "?" : String.valueOf(history.currentEpoch()),
                history == null ? "?" : history.isEmpty() ? "-" : history.last().toString(),
                comparison.relationOf(survivor).text,
                survivor.source());
    }

    void loss(Comparison comparison, LocalServer server) {
        Survivor own = comparison.all().get(0);
        History history = Objects.requireNonNull(own.history());
        Instant time = history.lastWritten();
        String after = "after zxid " + history.last() + (time == null ? "" : " (" + time + ")");
        boolean mayBeBehind = true;
        if (!comparison.newest().equals(own)) {
            output.paragraph("Lost: the writes " + after + ". Some are on "
                    + comparison.newest().name() + ".");
        } else if (comparison.isOnlyVoter()) {
            output.paragraph("May be lost: all writes " + after + " that the removed servers committed.");
        } else if (comparison.areMissingVotersAQuorum() || server.hasPendingMembers()) {
            output.paragraph("May be lost: all writes " + after + ", even acknowledged ones. The missing voters ("
                    + servers(comparison.missingVoters()) + ") could commit them without a survivor.");
        } else {
            mayBeBehind = false;
            output.paragraph(
                    "No acknowledged write is lost if the compared data is each server's latest: the missing voters ("
                            + servers(comparison.missingVoters()) + ") could not commit without a survivor.");
        }
        output.line(
                "Writes that this server logged but never confirmed take effect. All sessions expire, and ephemeral znodes are deleted.");
        if (mayBeBehind && hasPolicy(comparison)) {
            output.paragraph("Warning: " + StoredPolicy.unknownAfter(history.last()));
        }
    }

    private static boolean hasPolicy(Comparison comparison) {
        return comparison.all().stream().map(Survivor::history).anyMatch(one -> one != null && one.hasPolicy());
    }

    void plan(LocalServer server, long epoch, int waitMillis) {
        output.paragraph("This was a dry run. With --yes, the command:");
        if (waitMillis > 0) {
            output.line("- waits " + waitMillis + " ms for old leases to run out, unless you add --no-wait");
        }
        output.line("- copies the snapshots and logs to "
                + server.config().dataDir().resolve("version-2") + "/former.N");
        output.line("- starts a new ensemble in epoch " + epoch + ", which former members cannot join or overwrite");
        output.line(
                server.isConfigWritable()
                        ? "- makes server " + server.config().self() + " the only member in " + server.zooCfg()
                        : "- prints the changes for " + server.zooCfg() + ", which is read-only");
        output.line("Continue only if the missing servers are lost for good, and not just unreachable.");
    }
}
