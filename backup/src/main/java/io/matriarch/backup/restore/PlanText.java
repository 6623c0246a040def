package io.matriarch.backup.restore;

import io.matriarch.backup.subtree.SubtreePlan;

/** Prints a subtree plan. */
final class PlanText {
    private static final long COSTLY_STEPS = 100_000;

    private PlanText() {}

    static void printChanges(SubtreePlan plan, RestoreOutput output) {
        output.list("Create", plan.creates);
        output.list("Create under a new sequence number, because a newer znode has the name", plan.appends);
        output.list("Overwrite the data of", plan.dataChanges);
        output.list("Overwrite the ACL of", plan.aclChanges);
        output.list("Delete", plan.deletes);
        output.list("Advance the sequence counter of", plan.counters);
        if (plan.counterSteps() > COSTLY_STEPS) {
            output.warn("The counters take " + plan.counterSteps()
                    + " steps. Each adds about 200 bytes to the servers' logs. --counters none skips them.");
        }
        output.list(
                "Keep, written again after the overwrite; to restore them too, omit --written-until", plan.keptLater);
        output.list(
                "Finish the ACL that an interrupted run left on",
                plan.finalAcls.stream().filter(change -> change.czxid() != 0).toList());
        output.list("Keep, changed since then; --overwrite restores them", plan.keptChanged);
        output.list("Keep, created since then; --delete-extra deletes them", plan.keptExtra);
        output.list(
                "Unknown whether these exist and what they hold, without the permission to read them", plan.unreadable);
        output.line("Unchanged znodes: " + plan.unchanged + "."
                + (plan.ephemerals == 0 ? "" : " Skipped ephemeral znodes: " + plan.ephemerals + ".")
                + (plan.delivered == 0
                        ? ""
                        : " Skipped items that an earlier run has restored: " + plan.delivered + "."));
    }

    static void printWarnings(SubtreePlan plan, RestoreOutput output) {
        output.list(
                "Warning: these znodes were created again and now have other data or ACLs, which stay. To restore one, stop its"
                        + " writers, and repeat the command with its path as --path and with --overwrite",
                plan.keptRecreated);
        output.list(
                "Warning: sequence counters stay behind, so sequential creates reuse numbers. --counters all advances them",
                plan.skippedCounters);
        output.list(
                "Warning: clients have created these znodes again, probably as containers. The servers delete a container when its last"
                        + " child is gone. Run the command again when they have no children",
                plan.containers);
    }
}
