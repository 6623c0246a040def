package io.matriarch.provision.directory;

import io.matriarch.core.isolation.IsolationRule.Owner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a directory of format 1, which release 0.2.0 wrote, to the current format. No other class knows format 1. The files that
 * it lacks, such as {@code revisions}, are derived when the result is saved. Its settings stay as they are.
 */
final class Format1Migration {
    private Format1Migration() {}

    /** Adds the required fields that {@code ensemble.json} lacks in format 1. Leaves any other format unchanged. */
    static void addFields(JsonNode tree) {
        if (tree instanceof ObjectNode root && root.path("format").asInt(0) == 1) {
            root.put("format", Inventory.FORMAT).put("policyRevision", 0);
            for (JsonNode app : root.path("apps")) {
                InventoryFile.addMissing(
                        app,
                        Map.of(
                                "role",
                                App.Kind.APP,
                                "revoked",
                                false,
                                "rules",
                                List.of(),
                                "share",
                                App.Share.UNLIMITED));
            }
        }
    }

    /**
     * Records each application as the owner of its subtree, so that the next update of the isolation policy makes the subtree private.
     * This step ignores the format's number, because release 0.3.0 raised that before it had recorded the owners.
     */
    static Inventory addOwners(EnsembleDirectory directory) throws IOException {
        Inventory inventory = directory.inventory();
        for (App app : directory.inventory().apps()) {
            if (app.path() == null || !app.rules().isEmpty() || app.custody() != App.Custody.OWN) {
                continue;
            }
            AppCredentials credentials = new AppCredentials(directory, app);
            if (!directory.isReadOnly()) {
                credentials.createIdentity();
            }
            if (credentials.hasIdentity()) {
                Owner owner = new Owner(app.path(), credentials.identity());
                inventory = inventory.with(app.with(app.revoked(), List.of(owner), app.share()));
            }
        }
        return inventory;
    }
}
