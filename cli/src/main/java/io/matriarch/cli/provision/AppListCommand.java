package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.command;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.terminal.Table;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Share;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.AppListing;
import io.matriarch.provision.ensemble.Enforcement;
import io.matriarch.provision.ensemble.ManagedEnsemble;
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
            "A + after the number of clients means that a server could not be queried.%n",
            ProvisionCommand.EXIT_CODES
        },
        footerHeading = "%nExamples:%n",
        footer = {"  matriarch app list", "  matriarch app list --json"})
final class AppListCommand extends DirectoryCommand.Only {
    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Override
    EnsembleDirectory open(Path root) throws IOException {
        return EnsembleDirectory.openToRead(root);
    }

    @Override
    void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException {
        AppListing listing = AppListing.of(ensemble);
        Enforcement enforcement = Enforcement.of(ensemble, runner);
        if (isJson) {
            printJson(listing, enforcement);
        } else if (listing.apps().isEmpty()) {
            print("There are no applications. Add one with: "
                    + command("app add NAME", ensemble.directory().root()));
        } else {
            printText(listing);
        }
        listing.clients()
                .failures()
                .forEach(failure -> report("Warning: the numbers of clients are partial: " + failure));
        if (!listing.otherNames().isEmpty()) {
            report("The policy also has rules for " + String.join(", ", listing.otherNames())
                    + ", which this directory did not add.");
        }
        enforcement.warnIfIgnored(runner);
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

    private static @Nullable Long used(AppListing listing, App app, Function<SubtreeUsage, Long> part) {
        SubtreeUsage usage = listing.usages().get(app.name());
        return usage == null ? null : part.apply(usage);
    }

    private static @Nullable Long limit(long value) {
        return value == Share.NO_LIMIT ? null : Long.valueOf(value);
    }

    private void printJson(AppListing listing, Enforcement enforcement) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "enforced",
                        enforcement.ignoring().isEmpty()
                                && !enforcement.enforcing().isEmpty())
                .put("clientsComplete", listing.clients().failures().isEmpty());
        ArrayNode all = json.putArray("apps");
        for (App app : listing.apps()) {
            ArrayNode grants = all.addObject()
                    .put("name", app.name())
                    .put("role", app.role().word())
                    .put("path", app.path())
                    .put("znodes", used(listing, app, SubtreeUsage::znodes))
                    .put("maxZnodes", limit(app.share().maxZnodes()))
                    .put("bytes", used(listing, app, SubtreeUsage::bytes))
                    .put("maxBytes", limit(app.share().maxBytes()))
                    .put("clients", listing.clientsOf(app))
                    .put("revoked", app.revoked())
                    .putArray("grants");
            grants(app)
                    .forEach((path, letters) ->
                            grants.addObject().put("path", path).put("permissions", letters));
        }
        print(json.toString());
    }

    private void printText(AppListing listing) {
        Function<Function<App, String>, List<String>> column =
                cell -> listing.apps().stream().map(cell).toList();
        String partial = listing.clients().failures().isEmpty() ? "" : "+";
        Table table = new Table();
        table.text("name", column.apply(App::name));
        table.text("role", column.apply(app -> app.role().word()));
        table.text("path", column.apply(app -> Objects.requireNonNullElse(app.path(), "-")));
        table.numbers(
                "znodes",
                column.apply(app -> ofLimit(
                        used(listing, app, SubtreeUsage::znodes), app.share().maxZnodes(), Long::toString)));
        table.numbers(
                "bytes",
                column.apply(app -> ofLimit(
                        used(listing, app, SubtreeUsage::bytes),
                        app.share().maxBytes(),
                        n -> Sizes.scaled((double) n, "B"))));
        table.numbers("clients", column.apply(app -> listing.clientsOf(app) + partial));
        table.text("state", column.apply(app -> app.revoked() ? "revoked" : "active"));
        table.text(
                "grants",
                column.apply(app -> grants(app).entrySet().stream()
                        .map(grant -> grant.getKey() + " (" + grant.getValue() + ")")
                        .collect(Collectors.joining(", "))));
        table.lines().forEach(this::print);
    }

    private static String ofLimit(@Nullable Long used, long limit, LongFunction<String> format) {
        return used == null ? "-" : format.apply(used) + (limit == Share.NO_LIMIT ? "" : " of " + format.apply(limit));
    }
}
