package io.matriarch.provision.host;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.host.HostAccess.Action;
import io.matriarch.provision.host.HostAccess.Extras;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends the files of an ensemble directory to its hosts, or asks the user to copy them. */
public final class HostSetup {
    private final EnsembleDirectory directory;
    private final HostAccess access;
    private final StepRunner runner;

    public HostSetup(EnsembleDirectory directory, HostAccess access, StepRunner runner) {
        this.access = access;
        this.directory = directory;
        this.runner = runner;
    }

    /** Returns whether the user copies the files. */
    public boolean isManual() {
        return directory.inventory().transport().ssh().equals(Inventory.Transport.NONE);
    }

    /**
     * Inspects the hosts. The result lacks those that cannot be reached, whose errors are reported.
     *
     * <p>Logins never overlap. If two ask for a passphrase at once, one of them turns the terminal's echo on while the other is reading.
     *
     * @throws OperationException if a host needs an earlier release first
     */
    public Map<Server, HostState> inspect(List<Server> servers)
            throws OperationException, IOException, InterruptedException {
        Map<Server, HostState> states = new LinkedHashMap<>();
        for (Server server : servers) {
            inspect(server.host(), directory.of(server)).ifPresent(state -> states.put(server, state));
        }
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            requireSupported(host.getKey().host(), host.getValue());
        }
        return states;
    }

    private static void requireSupported(String host, HostState state) throws OperationException {
        Build build = state.build();
        if (build != null && !build.isSupported()) {
            throw new OperationException(
                    host + " has Matriarch " + build + ". No host was changed. First upgrade it to "
                            + Build.OLDEST_SUPPORTED + ", with that release's 'matriarch deploy --package FILE'.");
        } else if (state.isInstalled() && state.revisions().number() == 0) {
            // Without revisions, an old copy of the directory could replace the host's certificates unnoticed.
            throw new OperationException(host
                    + " has no record of its revisions, like a host that release 0.2.0 has set up."
                    + " No host was changed. First run 'matriarch deploy' of release " + Build.OLDEST_SUPPORTED + ".");
        }
    }

    public Optional<HostState> inspect(String host, Path files) throws IOException, InterruptedException {
        return access.inspect(host, files);
    }

    public HostAccess.@Nullable Offer offer() throws IOException, InterruptedException {
        return access.offer();
    }

    public boolean run(Server server, Action action) throws IOException, InterruptedException {
        return run(server.host(), directory.of(server), action, Extras.NONE);
    }

    public boolean run(Server server, Action action, Extras extras) throws IOException, InterruptedException {
        return run(server.host(), directory.of(server), action, extras);
    }

    /** Returns whether the {@code setup} in {@code files} has succeeded on the host, or was left to the user. Reports its output. */
    public boolean run(String host, Path files, Action action, Extras extras) throws IOException, InterruptedException {
        return attempt(host, files, action, extras) == Outcome.DONE;
    }

    /** Like {@link #run}, for a caller that treats a host that does not respond differently. */
    public Outcome attempt(String host, Path files, Action action, Extras extras)
            throws IOException, InterruptedException {
        if (isManual()) {
            if (action != Action.INSTALL) {
                runner.report(host + ": copy " + files + " to this host, and run ./setup " + action.word() + " in it");
            }
            return Outcome.DONE;
        }
        Outcome outcome = access.run(host, files, action, extras);
        if (action != Action.CHECK) {
            runner.recordChange(outcome);
        }
        return outcome;
    }
}
