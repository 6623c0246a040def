package io.matriarch.provision.ensemble;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One run of {@code deploy}: inspects the hosts, plans the differences to the directory, and applies them. */
public final class Deployment {
    private final ManagedEnsemble ensemble;
    private final EnsembleDirectory directory;
    private final StepRunner runner;
    private final Options options;
    private final HostUpdates updates;
    private final RestoredDatabase database;

    /**
     * The options of one deployment.
     *
     * @param isDryRun whether neither the hosts nor the tree may change
     * @param overwrites whether hand edits are discarded
     * @param foundsAgain whether an ensemble that has lost all data may start empty
     * @param namesSoftware whether this command has named the package
     * @param backup the backup from which hosts without data start, or null
     */
    public record Options(
            boolean isDryRun,
            boolean overwrites,
            boolean foundsAgain,
            boolean namesSoftware,
            @Nullable Path backup,
            long returnMillis) {}

    /** Writes the latest state of a backup into a data directory. */
    public interface Restorer {
        /** Reports its progress and its errors, and returns whether it has succeeded. */
        boolean restore(Path backup, Path dataDirectory);
    }

    public Deployment(ManagedEnsemble ensemble, StepRunner runner, Options options, Restorer restorer) {
        this.ensemble = ensemble;
        this.directory = ensemble.directory();
        this.runner = runner;
        this.options = options;
        this.database =
                new RestoredDatabase(directory.root().resolve("restoring"), restorer, new StartingPolicy(directory));
        this.updates = new HostUpdates(ensemble, runner, options.returnMillis);
    }

    /** Throws if the directory is behind the hosts, or asks for a change that deploy cannot make. */
    public DeployPlan plan() throws OperationException, IOException, InterruptedException {
        Map<Server, HostState> states = ensemble.refresh(options.isDryRun);
        if (!options.isDryRun && updates.finishInterrupted(states)) {
            states = ensemble.hosts().inspect(List.copyOf(states.keySet()));
        }
        List<Server> unreachable = new ArrayList<>(ensemble.inventory().members());
        unreachable.removeAll(states.keySet());
        DeployPlan.Start start = start(states, unreachable);
        // Only a founding server may start without data and without a leader. An old copy of the directory may not know
        // of the founding.
        boolean isFounded = start != DeployPlan.Start.EMPTY;
        directory.save(ensemble.inventory().withFounded(isFounded));
        List<HostPlan> hosts = new ArrayList<>();
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            hosts.add(new HostPlan(directory, host.getKey(), host.getValue(), options.overwrites));
        }
        List<String> refusals = new ArrayList<>(offerSoftware(hosts));
        EnsembleReport report = ensemble.query();
        for (HostPlan host : hosts) {
            refusals.addAll(host.refusals());
            if (!host.state().files().containsKey(HostFiles.SETTINGS)
                    && ManagedEnsemble.isServing(report, host.server())) {
                refusals.add(host.server().host()
                        + " is serving, but its files are not where ensemble.json says. Check the prefix.");
            }
        }
        if (!refusals.isEmpty()) {
            throw new OperationException(
                    "no host was changed.\n  " + String.join("\n  ", new LinkedHashSet<>(refusals)));
        }
        return new DeployPlan(
                directory.revisions().number(),
                start,
                hosts,
                unreachable,
                ensemble.backup().plan(start == DeployPlan.Start.BACKUP),
                options.backup != null || options.foundsAgain);
    }

    private DeployPlan.Start start(Map<Server, HostState> states, List<Server> unreachable)
            throws OperationException, IOException {
        List<String> withData = states.entrySet().stream()
                .filter(host -> host.getValue().hasData())
                .map(host -> host.getKey().host())
                .toList();
        if (options.backup != null || options.foundsAgain) {
            if (!withData.isEmpty() && !database.isPreparedFrom(options.backup)) {
                throw new OperationException(
                        "the ensemble still has data on " + String.join(", ", withData)
                                + ". Run deploy without that option, or see 'matriarch help restore' and 'matriarch help recover'.");
            } else if (!unreachable.isEmpty()) {
                throw new OperationException(ManagedEnsemble.hostsOf(unreachable)
                        + " cannot be inspected, and may still have data. Every host must be reachable.");
            }
            return options.backup != null ? DeployPlan.Start.BACKUP : DeployPlan.Start.EMPTY;
        } else if (!withData.isEmpty()) {
            return DeployPlan.Start.EXISTING;
        } else if (!ensemble.inventory().founded()) {
            return DeployPlan.Start.EMPTY;
        } else if (unreachable.isEmpty()) {
            throw new OperationException(
                    "this ensemble has served, but no host has data. Check that the disks are mounted. To start from"
                            + " a backup, add --from-backup DIR. To found an empty ensemble, add --empty.");
        }
        return DeployPlan.Start.EXISTING;
    }

    /** Plans the upgrades, and returns a refusal if a new host would get older software than the others have. */
    private List<String> offerSoftware(List<HostPlan> hosts) throws IOException, InterruptedException {
        Build newest = hosts.stream()
                .filter(host -> host.state().isInstalled())
                .map(host -> host.state().build())
                .filter(Objects::nonNull)
                .max(Build::compareTo)
                .orElse(null);
        String named = ensemble.inventory().transport().software();
        HostAccess.Offer offer =
                newest == null && named == null ? null : ensemble.hosts().offer();
        if (offer != null
                && !offer.build().isSupported()
                && hosts.stream().anyMatch(host -> host.state().build() == null)) {
            return List.of(named + " has Matriarch " + offer.build() + ". Name " + Build.OLDEST_SUPPORTED
                    + " or a later release with --package.");
        } else if (newest == null || offer == null) {
            String problem = "versions are not compared, because this machine cannot read or run " + named
                    + ". Name the tarball or Debian package with --package.";
            if (newest != null && options.namesSoftware) {
                return List.of("The " + problem);
            } else if (newest != null && named != null) {
                runner.report("Warning: " + problem);
            }
            return List.of();
        }
        Build offered = offer.build();
        HostPlan.Source source = options.namesSoftware
                ? HostPlan.Source.NAMED
                : named == null ? HostPlan.Source.OWN : HostPlan.Source.REMEMBERED;
        hosts.forEach(host -> host.offer(offered, offer.isDebianPackage(), source));
        return hosts.stream()
                .filter(host -> host.state().build() == null
                        && !offered.version().equals(newest.version())
                        && offered.compareTo(newest) < 0)
                .map(host -> host.server().host() + " would get " + offered + ", but other hosts have " + newest
                        + ". Name that version with --package.")
                .toList();
    }

    /**
     * Applies the plan. Without {@code mayRestart}, it installs and starts what is missing, and changes no setting and no version. The
     * runner learns of every change that is left out.
     */
    public void apply(DeployPlan plan, boolean mayRestart)
            throws OperationException, IOException, InterruptedException {
        List<HostPlan> updated = mayRestart ? plan.updates() : List.of();
        String described = description();
        plan.hosts().forEach(host -> host.omissions().forEach(why -> runner.omit(Outcome.NOT_DONE, why)));
        if (!mayRestart && !plan.updates().isEmpty()) {
            runner.omit(
                    Outcome.NOT_DONE,
                    "Not applied: the changes that need a restart of " + ManagedEnsemble.hostsOf(plan.updatedServers())
                            + ". Repeat the command with --yes.");
        }
        if (plan.start() != DeployPlan.Start.EXISTING) {
            // No server of a new ensemble starts unless every host is ready.
            plan.requireReachable("No host was changed");
            boolean hasBegun =
                    plan.hosts().stream().anyMatch(host -> host.state().hasData());
            Path restored = database.prepare(options.backup, hasBegun, runner);
            if (options.backup != null) {
                ensemble.backup().expectRestoredServers();
            }
            HostAccess.Extras extras = new HostAccess.Extras(restored, false);
            setUp(plan.hosts(), HostAccess.Action.INSTALL, extras);
        }
        updates.check(updated);
        List<HostPlan> stopped =
                updated.stream().filter(host -> !host.state().isRunning()).toList();
        setUp(stopped, HostAccess.Action.CERTIFICATES, HostAccess.Extras.NONE);
        List<HostPlan> started = plan.hosts().stream()
                .filter(host ->
                        (host.needsSetup() || plan.start() != DeployPlan.Start.EXISTING) && !stopped.contains(host))
                .toList();
        setUp(started, HostAccess.Action.START, HostAccess.Extras.NONE);
        plan.requireReachable(
                "The other hosts are started and have their certificates, but no setting or version was changed");
        EnsembleReport report = ensemble.query();
        List<HostPlan> idle = updated.stream()
                .filter(host -> !ManagedEnsemble.isServing(report, host.server()))
                .toList();
        updates.applyToIdle(idle);
        ensemble.awaitServing();
        updates.applyToServing(
                updated.stream().filter(host -> !idle.contains(host)).toList());
        ensemble.administer(PolicyUpdate.Change.NONE);
        database.delete();
        for (HostPlan host : plan.hosts()) {
            if (!host.needsUpdate() && !host.isRecorded()) {
                updates.recordDeployed(host);
            }
        }
        if (!description().equals(described)) {
            setUp(plan.hosts(), HostAccess.Action.CERTIFICATES, HostAccess.Extras.NONE);
        }
        ensemble.awaitCertificates();
        ensemble.backup().apply(plan.backups());
    }

    /** The hosts keep a copy of ensemble.json, which changes when the ensemble has first served. */
    private String description() throws IOException {
        return InventoryFile.format(ensemble.inventory());
    }

    /** A host that fails does not keep the others from their files. */
    private void setUp(List<HostPlan> hosts, HostAccess.Action action, HostAccess.Extras extras)
            throws OperationException, IOException, InterruptedException {
        List<Server> failed = new ArrayList<>();
        for (HostPlan host : hosts) {
            if (!ensemble.hosts().run(host.server(), action, extras)) {
                failed.add(host.server());
            }
        }
        ensemble.requireNone(failed);
    }
}
