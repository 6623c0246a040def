package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names in the ensemble's policy, sorted, with their state.
 *
 * @param entries includes the removed applications whose subtrees still exist
 * @param otherNames the names that have rules, but no role
 * @param lostNames the names for which the directory has recorded rules that the ensemble lacks, as after a restore
 */
public record AppListing(List<ListedApp> entries, NavigableSet<String> otherNames, List<String> lostNames) {
    /**
     * One name.
     *
     * @param isRevoked null if the policy does not record whether a certificate was issued after the last revocation
     * @param usage null unless the name has a subtree with a quota
     */
    public record ListedApp(
            App app, @Nullable Boolean isRevoked, @Nullable SubtreeUsage usage) {
        public boolean isRemoved() {
            return app.custody() == App.Custody.REMOVED;
        }

        public int countIn(ConnectedClients clients) {
            return clients.belongingTo(app).size();
        }
    }

    public static AppListing of(PolicyAccess access) throws OperationException, IOException, InterruptedException {
        return access.read((draft, client) -> {
            List<ListedApp> entries = new ArrayList<>();
            NavigableSet<String> otherNames = new TreeSet<>();
            draft.policy().rules().stream()
                    .flatMap(rule -> Stream.ofNullable(draft.nameOf(rule.identity())))
                    .forEach(otherNames::add);
            for (App app : draft.apps()) {
                otherNames.remove(app.name());
                String path = app.path();
                if (app.custody() != App.Custody.REMOVED || (path != null && client.exists(path, false) != null)) {
                    entries.add(new ListedApp(
                            path == null
                                    ? app
                                    : app.with(
                                            app.revoked(), app.parsedRules(), Shares.live(client, path, app.share())),
                            draft.validityOf(app.name()) == PolicyDraft.Validity.UNKNOWN
                                    ? null
                                    : Boolean.valueOf(app.revoked()),
                            path == null ? null : Shares.usage(client, path)));
                }
            }
            EnsembleDirectory directory = access.directory();
            return new AppListing(
                    entries, otherNames, directory == null ? List.of() : lostNames(draft, directory.inventory()));
        });
    }

    private static List<String> lostNames(PolicyDraft draft, Inventory inventory) {
        Map<String, Set<IsolationRule>> stored = new TreeMap<>();
        inventory.apps().forEach(app -> stored.put(app.name(), Set.copyOf(draft.rulesOf(app.name()))));
        draft.restore(inventory.apps(), inventory.policyRevision());
        return stored.keySet().stream()
                .filter(name -> !Set.copyOf(draft.rulesOf(name)).equals(stored.get(name)))
                .toList();
    }
}
