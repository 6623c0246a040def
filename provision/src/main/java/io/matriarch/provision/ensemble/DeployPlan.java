package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything that {@code deploy} would do, as text and as JSON.
 *
 * @param unreachable the members whose hosts could not be inspected
 * @param hasLostPolicy whether the servers replace an ensemble whose last isolation policy was lost with its data
 */
public record DeployPlan(
        int revision,
        Start start,
        List<HostPlan> hosts,
        List<Server> unreachable,
        List<BackupPlan> backups,
        boolean hasLostPolicy) {
    /** The origin of the servers' data. */
    public enum Start {
        EXISTING,
        EMPTY,
        BACKUP
    }

    List<HostPlan> updates() {
        return hosts.stream().filter(HostPlan::needsUpdate).toList();
    }

    /** Returns the servers that get new settings or software, which needs a confirmation. */
    public List<Server> updatedServers() {
        return updates().stream().map(HostPlan::server).toList();
    }

    boolean hasChanges() {
        return start != Start.EXISTING
                || backups.stream().anyMatch(BackupPlan::hasChanges)
                || hosts.stream()
                        .anyMatch(host -> host.needsSetup()
                                || host.needsUpdate()
                                || host.state().update() != HostState.Update.NONE);
    }

    /** Returns the hosts of members and of the backup that could not be inspected. */
    public List<String> unknownHosts() {
        return Stream.concat(
                        unreachable.stream().map(Server::host),
                        backups.stream()
                                .filter(backup -> backup.isDescribed() && backup.state() == null)
                                .map(BackupPlan::host))
                .distinct()
                .toList();
    }

    /** Throws unless every host was inspected. {@code outcome} says what has been applied so far. */
    void requireReachable(String outcome) throws OperationException {
        if (!unreachable.isEmpty()) {
            throw new OperationException("cannot inspect " + ManagedEnsemble.hostsOf(unreachable) + ". " + outcome
                    + ". Correct the cause, and run the command again."
                    + (start == Start.EXISTING ? " If a host is lost, use 'matriarch member replace'." : ""));
        }
    }

    /** Returns the warnings that belong to no host. */
    public List<String> warnings() {
        return !hasLostPolicy
                ? List.of()
                : List.of("it is unknown whether all revoked keys stay out. The servers know only the revocations and"
                        + " private subtrees in this directory" + (start == Start.BACKUP ? " and in the backup" : "")
                        + ". Repeat any later ones that were made with a context, with another copy of the directory,"
                        + " or by hand. Check them with 'matriarch app list'.");
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (start != Start.EXISTING) {
            lines.add(
                    start == Start.EMPTY ? "Founding a new, EMPTY ensemble." : "Starting all servers from the backup.");
        }
        warnings().forEach(warning -> lines.add("Warning: " + warning));
        for (HostPlan host : hosts) {
            stepsOf(host).forEach(step -> lines.add(host.server().host() + ": " + step));
        }
        backups.forEach(backup -> backup.steps().forEach(step -> lines.add(backup.host() + ": " + step)));
        unreachable.forEach(server -> lines.add(server.host() + ": unknown, because the host cannot be inspected"));
        if (hosts.stream().anyMatch(host -> !host.changes().containsAll(host.handEdits()))) {
            lines.add("To add the hand edits to ensemble.json, use --pull. To discard them, use --overwrite.");
        }
        for (HostPlan host : hosts) {
            host.warnings()
                    .forEach(warning -> lines.add("Warning: on " + host.server().host() + ", " + warning + "."));
        }
        if (!hasChanges()
                && unknownHosts().isEmpty()
                && hosts.stream().allMatch(host -> host.omissions().isEmpty())) {
            lines.add("Nothing to change.");
        }
        return lines;
    }

    private static List<String> stepsOf(HostPlan host) {
        List<String> steps = new ArrayList<>();
        if (!host.state().isInstalled()) {
            steps.add("install and start server " + host.server().id());
        } else if (!host.state().isRunning()) {
            steps.add("start server " + host.server().id());
        }
        if (host.state().update() != HostState.Update.NONE) {
            steps.add("finish or undo an interrupted update");
        }
        if (!host.onlineFiles().isEmpty()) {
            steps.add("copy " + String.join(", ", host.onlineFiles()) + ", without a restart");
        }
        Build upgrade = host.upgrade();
        if (upgrade != null) {
            steps.add("upgrade "
                    + upgrade.describeUpgradeFrom(
                            Objects.requireNonNull(host.state().build())));
        }
        for (HostPlan.Difference change : host.changes()) {
            steps.add("change " + change.key() + " from " + valueOf(change, change.onHost()) + " to "
                    + valueOf(change, change.wanted())
                    + (host.handEdits().contains(change) ? ", which discards a hand edit" : ""));
        }
        if (host.needsUpdate() && host.state().isRunning()) {
            steps.add("restart server " + host.server().id());
        }
        for (HostPlan.Difference edit : host.handEdits()) {
            if (!host.changes().contains(edit)) {
                steps.add("keep a hand edit: " + edit.key() + " is " + valueOf(edit, edit.onHost())
                        + " on the host, but " + valueOf(edit, edit.wanted()) + " in the directory");
            }
        }
        steps.addAll(host.notes());
        return steps;
    }

    private static String valueOf(HostPlan.Difference difference, @Nullable String value) {
        return value == null ? "unset" : "'" + difference.shown(value) + "'";
    }

    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("revision", revision)
                .put("start", start.name().toLowerCase(Locale.ROOT))
                .put("hasChanges", hasChanges());
        warnings().forEach(json.putArray("warnings")::add);
        ArrayNode list = json.putArray("hosts");
        for (HostPlan host : hosts) {
            HostState state = host.state();
            ObjectNode node = list.addObject()
                    .put("host", host.server().host())
                    .put("id", host.server().id())
                    .put("state", state.name())
                    .put("revision", state.revisions().number())
                    .put("version", Objects.toString(state.build(), null))
                    .put("upgrade", Objects.toString(host.upgrade(), null))
                    .put("restart", host.needsUpdate() && state.isRunning());
            host.onlineFiles().forEach(node.putArray("files")::add);
            add(node.putArray("changes"), host.changes());
            add(node.putArray("handEdits"), host.handEdits());
            host.notes().forEach(node.putArray("notes")::add);
            host.warnings().forEach(node.putArray("warnings")::add);
        }
        for (Server server : unreachable) {
            ObjectNode node = list.addObject()
                    .put("host", server.host())
                    .put("id", server.id())
                    .put("state", "unknown")
                    .put("restart", false);
            List.of("revision", "version", "upgrade").forEach(node::putNull);
            List.of("files", "changes", "handEdits", "notes", "warnings").forEach(node::putArray);
        }
        ArrayNode backupHosts = json.putArray("backups");
        backups.forEach(backup -> backup.addTo(backupHosts.addObject()));
        return json;
    }

    private static void add(ArrayNode list, List<HostPlan.Difference> differences) {
        differences.forEach(each -> list.addObject()
                .put("key", each.key())
                .put("host", each.shown(each.onHost()))
                .put("directory", each.shown(each.wanted())));
    }
}
