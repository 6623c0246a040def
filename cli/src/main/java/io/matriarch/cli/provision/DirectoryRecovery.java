package io.matriarch.cli.provision;

import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.App;
import io.matriarch.cli.provision.directory.AppCredentials;
import io.matriarch.cli.provision.directory.Blueprint;
import io.matriarch.cli.provision.directory.Certificates;
import io.matriarch.cli.provision.directory.CompanyCertificates;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.HostFiles;
import io.matriarch.cli.provision.directory.Inventory;
import io.matriarch.cli.provision.directory.Inventory.Rotation;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.cli.provision.directory.InventoryFile;
import io.matriarch.cli.provision.directory.RecoveredFiles;
import io.matriarch.core.isolation.IsolationRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates a lost directory again from the hosts, without a restart. A repeated run continues where the last one stopped. */
final class DirectoryRecovery {
    private static final String SUPER_DIGEST = "DigestAuthenticationProvider.superDigest";

    private final Path root;
    private final HostSurvey survey;
    private final StepRunner runner;
    private final Consumer<String> output;

    DirectoryRecovery(Path root, HostSurvey survey, StepRunner runner, Consumer<String> output) {
        this.root = root;
        this.survey = survey;
        this.runner = runner;
        this.output = output;
    }

    void run(String first) throws OperationException, IOException, InterruptedException {
        Inventory described = survey.run(first);
        if (!EnsembleDirectory.existsAt(root)) {
            RecoveredFiles files = new RecoveredFiles(described);
            for (String host : survey.oldestFirst()) {
                files.add(host, survey.stateOf(host).files());
            }
            files.create(root);
            runner.report("Created " + root + ". If this command is interrupted, repeat it.");
        }
        requireUnfinished(described);
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            directory.save(directory.inventory().with(described.transport()));
            ManagedEnsemble ensemble = new ManagedEnsemble(directory, directory.admin(), runner);
            prepare(ensemble);
            for (Server server : ensemble.inventory().members()) {
                // A lost host must not keep the directory from working with the others. It is reported below.
                ensemble.hosts().run(server, HostSetup.Action.CERTIFICATES);
            }
            runner.await(
                    "the leader to accept the new administrator",
                    () -> ensemble.query().leader() == null ? MemberChange.whyNotServing(ensemble.query()) : null);
            adoptApps(ensemble);
            ensemble.distributeCertificates();
            if (ensemble.inventory().rotation() == Rotation.TRUSTED) {
                new Certificates(directory).advanceRotation();
                ensemble.distributeCertificates();
            }
            printSteps(directory);
        }
    }

    private void requireUnfinished(Inventory described) throws OperationException, IOException {
        try (EnsembleDirectory directory = EnsembleDirectory.openToRead(root)) {
            Blueprint own = directory.inventory().blueprint();
            if (!own.id().equals(described.blueprint().id())
                    || (own.tls() && !own.companyCa() && !new Certificates(directory).lacksOldAuthority())) {
                throw new OperationException(
                        root + " already exists, and init never overwrites files. Name a new directory with --dir.");
            }
        }
    }

    /** Completes the directory, and throws before any host changes if the user must act first. */
    private void prepare(ManagedEnsemble ensemble) throws OperationException, IOException, InterruptedException {
        EnsembleDirectory directory = ensemble.directory();
        Blueprint blueprint = ensemble.inventory().blueprint();
        new CompanyCertificates(directory).requireForDeploy();
        boolean isDescribed = false;
        for (Server server : ensemble.inventory().members()) {
            if (!survey.oldestFirst().contains(server.host())) {
                continue;
            }
            HostState state = survey.stateOf(server.host());
            isDescribed |= state.files().containsKey(InventoryFile.NAME);
            new Certificates(directory).requireOwnKeys(server.host(), state.files());
            if (!directory.revisions().includes(state.revisions())) {
                throw new OperationException("another directory has changed " + server.host()
                        + ". Use that one, or name a new one with --dir.");
            } else if (!blueprint.tls()
                    && !directory
                            .adminIdentity()
                            .getId()
                            .equals(survey.settingsOn(server.host()).get(SUPER_DIGEST))) {
                throw new OperationException(
                        "without TLS, a server accepts a new administrator password only after a restart. On each host,"
                                + " one at a time, replace the line " + SUPER_DIGEST + " in zoo.cfg with the one in "
                                + directory.of(server).resolve(HostFiles.SETTINGS)
                                + ", and restart the server. Then repeat this command.");
            } else if (ensemble.inventory().rotation() == Rotation.TRUSTED) {
                RecoveredFiles.keepKey(directory, server, state.files());
            }
        }
        directory.save(ensemble.inventory());
        if (!isDescribed) {
            new DirectoryPull(ensemble, runner::report).run();
        }
    }

    /** The app commands do not contact the hosts, so the live policy can be newer than the description. */
    private void adoptApps(ManagedEnsemble ensemble) throws OperationException, IOException, InterruptedException {
        Inventory before = ensemble.inventory();
        ensemble.administer(update -> {
            PolicyDraft draft = update.draft();
            List<IsolationRule> rules = new ArrayList<>(draft.policy().rules());
            if (rules.isEmpty() && before.blueprint().tls()) {
                // Release 0.2.0 has no policy, so only the ACLs name its applications.
                rules.addAll(update.subtrees().owners());
            }
            Inventory all = before;
            for (IsolationRule rule : rules) {
                App found = appOf(draft.nameOf(rule.identity()), rule);
                if (found != null && all.app(found.name()).isEmpty()) {
                    all = all.with(found);
                }
            }
            for (App app : all.apps()) {
                // The policy does not say whether a revocation covers the newest credentials, so assume that it does.
                List<IsolationRule> live = draft.rulesOf(app.name());
                boolean isRevoked = live.stream()
                        .anyMatch(rule -> rule instanceof IsolationRule.Revocation
                                && !app.parsedRules().contains(rule));
                if (isRevoked) {
                    new AppCredentials(ensemble.directory(), app).discard();
                }
                if (live.isEmpty() && app.path() != null) {
                    rules.stream()
                            .filter(rule -> app.name().equals(draft.nameOf(rule.identity())))
                            .forEach(draft::add);
                }
                update.record(app.with(app.revoked() || isRevoked, live, app.share()));
            }
        });
    }

    /** Returns null unless {@code rule} gives a role to a name that {@code app add} could have added. */
    private static @Nullable App appOf(@Nullable String name, IsolationRule rule) {
        if (name == null || rule instanceof IsolationRule.Grant || rule instanceof IsolationRule.Revocation) {
            return null;
        }
        String path = rule instanceof IsolationRule.Owner owner ? owner.path() : null;
        App.Kind role =
                path != null ? App.Kind.APP : rule instanceof IsolationRule.Monitor ? App.Kind.MONITOR : App.Kind.ADMIN;
        try {
            return new App(name, role, path, null, false, List.of(), App.Share.UNLIMITED);
        } catch (IllegalArgumentException writtenByHand) {
            return null;
        }
    }

    private void printSteps(EnsembleDirectory directory) {
        Inventory inventory = directory.inventory();
        output.accept("Recovered " + root + " from " + ManagedEnsemble.hostsOf(inventory.members())
                + ". Keep an encrypted copy of it.");
        for (App app : inventory.apps()) {
            if (app.revoked()) {
                output.accept(app.name() + " has a revocation, and got no credentials. If it is in use, run: "
                        + ProvisionCommand.command("app add " + app.name(), root));
            } else if (!inventory.blueprint().tls()) {
                output.accept(app.name() + " keeps its old password. To activate the new one in this directory, run: "
                        + ProvisionCommand.command("app add " + app.name(), root));
            }
        }
        if (inventory.rotation() != Rotation.NONE) {
            output.accept("\nThe servers trust the lost and the new authorities.\n" + CertsCommand.handOut(directory));
            output.accept("\nThen run: " + ProvisionCommand.command("certs rotate --finish", root));
        }
    }
}
