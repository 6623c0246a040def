package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Rotation;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.RecoveredFiles;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates a lost directory again from the hosts, without a restart. A repeated run continues where the last one stopped. */
public final class DirectoryRecovery {
    private static final String SUPER_DIGEST = "DigestAuthenticationProvider.superDigest";

    private final Path root;
    private final HostSurvey survey;
    private final StepRunner runner;

    /** {@code prefix} is the {@code --prefix} with which the ensemble was created. */
    public DirectoryRecovery(Path root, Inventory.Transport transport, @Nullable String prefix, StepRunner runner) {
        this.root = root;
        this.survey = new HostSurvey(transport, prefix, runner);
        this.runner = runner;
    }

    public void run(String first) throws OperationException, IOException, InterruptedException {
        Inventory described = survey.run(first);
        if (!EnsembleDirectory.existsAt(root)) {
            RecoveredFiles files = new RecoveredFiles(described);
            for (String host : survey.oldestFirst()) {
                files.add(host, survey.stateOf(host).files());
            }
            files.create(root);
            runner.recordChange(Outcome.DONE);
            runner.report("Created " + root + ". If this command is interrupted, repeat it.");
        }
        requireUnfinished(described);
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            directory.save(directory.inventory().with(described.transport()));
            ManagedEnsemble ensemble = new ManagedEnsemble(directory, directory.admin(), runner);
            prepare(ensemble);
            for (Server server : ensemble.inventory().members()) {
                // A lost host must not keep the directory from working with the others. It is reported below.
                ensemble.hosts().run(server, HostAccess.Action.CERTIFICATES);
            }
            runner.await(
                    "the leader to accept the new administrator",
                    () -> ensemble.query().soleLeader() == null ? MemberChange.whyNotServing(ensemble.query()) : null);
            adoptApps(ensemble);
            ensemble.distributeCertificates();
            if (ensemble.inventory().rotation() == Rotation.TRUSTED) {
                new Certificates(directory).advanceRotation();
                ensemble.distributeCertificates();
            }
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
    private void prepare(ManagedEnsemble ensemble) throws OperationException, IOException {
        EnsembleDirectory directory = ensemble.directory();
        Blueprint blueprint = ensemble.inventory().blueprint();
        new CompanyCertificates(directory).requireForDeploy();
        for (Server server : ensemble.inventory().members()) {
            if (!survey.oldestFirst().contains(server.host())) {
                continue;
            }
            HostState state = survey.stateOf(server.host());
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
    }

    /** The app commands do not contact the hosts, so the live policy can be newer than the description. */
    private void adoptApps(ManagedEnsemble ensemble) throws OperationException, IOException, InterruptedException {
        Inventory before = ensemble.inventory();
        ensemble.administer(update -> {
            PolicyDraft draft = update.draft();
            Inventory all = before;
            for (App live : draft.apps()) {
                boolean isOwn = all.app(live.name()).map(App::custody).equals(Optional.of(App.Custody.OWN));
                if (live.custody() == App.Custody.REMOVED) {
                    all = all.with(live);
                } else if (!isOwn) {
                    // The authorities are replaced, so this directory must issue the keys of all names.
                    all = all.with(live.with(false, List.of(), live.share()).with(App.Custody.OWN));
                }
            }
            for (App app : all.apps()) {
                // Assume that a revocation which the hosts have not recorded covers the newest credentials.
                List<IsolationRule> live = draft.rulesOf(app.name());
                boolean isRevoked = live.stream()
                        .anyMatch(rule -> rule instanceof IsolationRule.Revocation
                                && !app.parsedRules().contains(rule));
                AppCredentials credentials = new AppCredentials(ensemble.directory(), app);
                if (isRevoked) {
                    credentials.discard();
                } else if (app.custody() == App.Custody.OWN && !app.revoked()) {
                    credentials.createIdentity();
                }
                update.record(app.with(app.revoked() || isRevoked, live, app.share()));
            }
        });
    }
}
