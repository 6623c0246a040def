package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The applications of a directory, sorted by name, with their state in the ensemble.
 *
 * @param usages the size of each subtree that has a quota, by name
 * @param subjects the subject of each certificate, by name
 * @param otherNames the names that only the policy has
 */
public record AppListing(
        List<App> apps,
        Map<String, @Nullable SubtreeUsage> usages,
        Map<String, String> subjects,
        SortedSet<String> otherNames,
        ConnectedClients clients) {
    public static AppListing of(ManagedEnsemble ensemble) throws OperationException, IOException, InterruptedException {
        Map<String, @Nullable SubtreeUsage> usages = new HashMap<>();
        Map<String, String> subjects = new HashMap<>();
        SortedSet<String> otherNames = new TreeSet<>();
        ensemble.administer(update -> {
            for (App app : ensemble.inventory().apps()) {
                if (ensemble.inventory().blueprint().tls()) {
                    subjects.put(
                            app.name(),
                            new AppCredentials(ensemble.directory(), app)
                                    .identity()
                                    .id());
                }
                usages.put(
                        app.name(), app.path() == null ? null : update.shares().usage(app.path()));
            }
            for (IsolationRule rule : update.draft().policy().rules()) {
                String name = update.draft().nameOf(rule.identity());
                if (name != null && !usages.containsKey(name)) {
                    otherNames.add(name);
                }
            }
        });
        List<App> apps = ensemble.inventory().apps().stream()
                .sorted(Comparator.comparing(App::name))
                .toList();
        return new AppListing(apps, usages, subjects, otherNames, ConnectedClients.of(ensemble));
    }

    /** Counts the connections of {@code app}. */
    public long clientsOf(App app) {
        return clients.count(app.name(), subjects.get(app.name()));
    }
}
