package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.BackupFiles;
import io.matriarch.provision.directory.BackupHost;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostSetup;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the backup's host match the directory. It deletes no backup, and its failure keeps no server from being changed. */
final class BackupDeployment {
    private final EnsembleDirectory directory;
    private final HostSetup hosts;
    private final StepRunner runner;

    BackupDeployment(EnsembleDirectory directory, HostSetup hosts, StepRunner runner) {
        this.directory = directory;
        this.hosts = hosts;
        this.runner = runner;
    }

    /** Derives the files of the described host. Returns null if there is none. */
    private @Nullable Path derive() throws IOException {
        BackupHost backup = directory.inventory().blueprint().backup();
        return backup == null ? null : BackupFiles.write(directory, backup);
    }

    /** Returns the described host first, so that a backup that moves has no gap. */
    List<BackupPlan> plan(boolean restores) throws IOException, InterruptedException {
        List<BackupPlan> plans = new ArrayList<>();
        Path described = derive();
        if (described != null) {
            plans.add(compare(described, restores || Files.exists(described.resolve(BackupFiles.ALLOW_RESTORED))));
        }
        for (Path files : BackupFiles.all(directory)) {
            if (!files.equals(described)) {
                plans.add(new BackupPlan(files, false, null, List.of(), null, false));
            }
        }
        return plans;
    }

    private BackupPlan compare(Path files, boolean allowsRestored) throws IOException, InterruptedException {
        HostState state = hosts.isManual()
                ? new HostState(Map.of(), Map.of())
                : hosts.inspect(String.valueOf(files.getFileName()), files).orElse(null);
        if (state == null || !state.isInstalled()) {
            return new BackupPlan(files, true, state, List.of(), null, allowsRestored);
        }
        List<String> changed = new ArrayList<>();
        for (String name : BackupFiles.INSTALLED) {
            String wanted = PrivateFiles.readIfPresent(files.resolve(name));
            if (wanted != null && !wanted.equals(state.files().get(name))) {
                changed.add(name);
            }
        }
        HostAccess.Offer offer = hosts.offer();
        Build offered = offer == null ? null : offer.build();
        Build own = state.build();
        boolean isNewer = offered != null && own != null && offered.replaces(own);
        return new BackupPlan(files, true, state, changed, isNewer ? offered : null, allowsRestored);
    }

    /** Records that the servers are about to be restored, so that any later deploy continues the backup. */
    void expectRestoredServers() throws IOException {
        Path files = derive();
        if (files != null) {
            PrivateFiles.write(files.resolve(BackupFiles.ALLOW_RESTORED), "");
        }
    }

    /** The servers must be serving. */
    void apply(List<BackupPlan> plans) throws OperationException, IOException, InterruptedException {
        for (BackupPlan plan : plans) {
            if (!plan.isDescribed()) {
                retire(plan);
            } else if (plan.hasChanges()) {
                HostAccess.Extras extras = new HostAccess.Extras(null, plan.upgrade() != null);
                if (plan.state() == null || !hosts.run(plan.host(), plan.files(), HostAccess.Action.START, extras)) {
                    throw new OperationException("the servers are serving, but the backup's setup failed on "
                            + plan.host() + ". Correct the cause, and run 'matriarch deploy' again.");
                }
                Files.deleteIfExists(plan.files().resolve(BackupFiles.ALLOW_RESTORED));
            }
        }
    }

    private void retire(BackupPlan plan) throws IOException, InterruptedException {
        Outcome outcome = hosts.attempt(plan.host(), plan.files(), HostAccess.Action.RETIRE, HostAccess.Extras.NONE);
        if (outcome == Outcome.DONE && !hosts.isManual()) {
            PrivateFiles.deleteTree(plan.files());
        } else {
            runner.omit(
                    Outcome.UNKNOWN,
                    "the former backup on " + plan.host()
                            + " may still be running. Once it is stopped or its host is gone, delete " + plan.files()
                            + ".");
        }
    }

    /** Gives an installed backup its current context, after a change of the certificates or the members. */
    void updateContext() throws IOException, InterruptedException {
        Path files = derive();
        if (files != null
                && !hosts.run(
                        String.valueOf(files.getFileName()),
                        files,
                        HostAccess.Action.CERTIFICATES,
                        HostAccess.Extras.NONE)) {
            runner.omit(
                    Outcome.NOT_DONE,
                    "the backup on " + files.getFileName()
                            + " lacks its new context, and may stop working."
                            + " Correct the cause, or name another host for it in ensemble.json. Then run 'matriarch deploy'.");
        }
    }
}
