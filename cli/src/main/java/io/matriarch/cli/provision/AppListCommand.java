package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.terminal.Table;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Share;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.AppListing;
import io.matriarch.provision.ensemble.AppListing.ListedApp;
import io.matriarch.provision.ensemble.ConnectedClients;
import io.matriarch.provision.ensemble.Enforcement;
import io.matriarch.provision.ensemble.PolicyAccess;
import io.matriarch.provision.ensemble.SubtreeUsage;
import io.matriarch.wire.Permission;
import io.matriarch.wire.text.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code matriarch app list}: the applications with their usage and clients. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = {
            "List the applications with their usage, limits, clients and grants.%n",
            "The list shows the ensemble's policy, whoever has added the names. A + after the number of clients means that a"
                    + " server could not be queried. The outcome is then unknown.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {"  matriarch app list", "  matriarch app list --json"})
final class AppListCommand extends DirectoryCommand.OnPolicy {
    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    private final ObjectNode json = JsonNodeFactory.instance.objectNode();

    @Override
    EnsembleDirectory open(Path root) throws IOException {
        return EnsembleDirectory.openToRead(root);
    }

    @Override
    void execute(PolicyAccess access, StepRunner runner) throws OperationException, IOException, InterruptedException {
        AppListing listing;
        try {
            listing = AppListing.of(access);
        } catch (OperationException e) {
            throw new OperationException(Outcome.UNKNOWN, String.valueOf(e.getMessage()), e);
        }
        ConnectedClients clients = ConnectedClients.of(access);
        Enforcement enforcement = Enforcement.of(access);
        if (isJson) {
            describe(listing, clients, enforcement);
        } else if (listing.entries().isEmpty()) {
            print("There are no applications. Add one with: " + inDirectory("app add NAME", access));
        } else {
            printText(listing, clients);
        }
        if (!listing.otherNames().isEmpty()) {
            report("The policy also has rules for " + String.join(", ", listing.otherNames())
                    + ", which have no role.");
        }
        if (!listing.lostNames().isEmpty()) {
            report("Warning: the ensemble lacks rules that this directory has recorded for "
                    + String.join(", ", listing.lostNames()) + ". To apply them, run: "
                    + inDirectory("deploy", access));
        }
        enforcement.warnIfIgnored(runner);
        clients.failures()
                .forEach(failure -> runner.omit(Outcome.UNKNOWN, "the numbers of clients are partial: " + failure));
        enforcement
                .gaps()
                .forEach(gap -> runner.omit(Outcome.UNKNOWN, "cannot check that the policy is enforced: " + gap));
        listing.entries().stream()
                .filter(entry -> entry.isRevoked() == null)
                .forEach(entry -> runner.omit(
                        Outcome.UNKNOWN,
                        "the policy does not record whether "
                                + entry.app().name()
                                + " has a certificate from after its revocation."
                                + " Run 'matriarch deploy' with the directory that added it. If that is lost, revoke or add"
                                + " the name again."));
    }

    @Override
    void conclude(Outcome outcome) {
        if (isJson) {
            print(json.put(Outcome.FIELD, outcome.id()).toString());
        }
    }

    /** Returns the letters of the permissions by path. */
    private static SortedMap<String, String> grants(App app) {
        SortedMap<String, Integer> bits = new TreeMap<>();
        for (IsolationRule rule : app.parsedRules()) {
            if (rule instanceof Grant grant) {
                bits.merge(grant.path(), grant.permissions(), (one, other) -> one | other);
            }
        }
        SortedMap<String, String> letters = new TreeMap<>();
        bits.forEach((path, permissions) -> letters.put(path, Permission.letters(permissions)));
        return letters;
    }

    private static @Nullable Long used(ListedApp entry, Function<SubtreeUsage, Long> part) {
        SubtreeUsage usage = entry.usage();
        return usage == null ? null : part.apply(usage);
    }

    private static @Nullable Long limit(long value) {
        return value == Share.NO_LIMIT ? null : Long.valueOf(value);
    }

    private void describe(AppListing listing, ConnectedClients clients, Enforcement enforcement) {
        Outcome enforced = enforcement.outcome();
        json.put("enforced", enforced == Outcome.UNKNOWN ? null : Boolean.valueOf(enforced == Outcome.DONE))
                .put("clientsComplete", clients.failures().isEmpty());
        ArrayNode all = json.putArray("apps");
        for (ListedApp entry : listing.entries()) {
            App app = entry.app();
            ArrayNode grants = all.addObject()
                    .put("name", app.name())
                    .put("role", app.role().word())
                    .put("path", app.path())
                    .put("znodes", used(entry, SubtreeUsage::znodes))
                    .put("maxZnodes", limit(app.share().maxZnodes()))
                    .put("bytes", used(entry, SubtreeUsage::bytes))
                    .put("maxBytes", limit(app.share().maxBytes()))
                    .put("clients", entry.countIn(clients))
                    .put("revoked", entry.isRevoked())
                    .put("removed", entry.isRemoved())
                    .putArray("grants");
            grants(app)
                    .forEach((path, letters) ->
                            grants.addObject().put("path", path).put("permissions", letters));
        }
    }

    private void printText(AppListing listing, ConnectedClients clients) {
        Function<Function<ListedApp, String>, List<String>> column =
                cell -> listing.entries().stream().map(cell).toList();
        String partial = clients.failures().isEmpty() ? "" : "+";
        Table table = new Table();
        table.text("name", column.apply(entry -> entry.app().name()));
        table.text("role", column.apply(entry -> entry.app().role().word()));
        table.text(
                "path",
                column.apply(entry -> Objects.requireNonNullElse(entry.app().path(), "-")));
        table.numbers(
                "znodes",
                column.apply(entry -> ofLimit(
                        used(entry, SubtreeUsage::znodes), entry.app().share().maxZnodes(), Long::toString)));
        table.numbers(
                "bytes",
                column.apply(entry -> ofLimit(
                        used(entry, SubtreeUsage::bytes),
                        entry.app().share().maxBytes(),
                        n -> Sizes.scaled((double) n, "B"))));
        table.numbers("clients", column.apply(entry -> entry.countIn(clients) + partial));
        table.text("state", column.apply(AppListCommand::state));
        table.text(
                "grants",
                column.apply(entry -> grants(entry.app()).entrySet().stream()
                        .map(grant -> grant.getKey() + " (" + grant.getValue() + ")")
                        .collect(Collectors.joining(", "))));
        table.lines().forEach(this::print);
    }

    private static String state(ListedApp entry) {
        Boolean isRevoked = entry.isRevoked();
        return entry.isRemoved() ? "removed" : isRevoked == null ? "unknown" : isRevoked ? "revoked" : "active";
    }

    private static String ofLimit(@Nullable Long used, long limit, LongFunction<String> format) {
        return used == null ? "-" : format.apply(used) + (limit == Share.NO_LIMIT ? "" : " of " + format.apply(limit));
    }
}
