package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * An administrator's access to the isolation policy, which is the source of truth for the {@code app} commands. A context is enough. With
 * a directory, each change also brings the directory and the ensemble into line.
 */
public final class PolicyAccess {
    private final @Nullable ManagedEnsemble managed;
    private final Context context;
    private final StepRunner runner;

    /** Work on the policy in an administrator's session. It is repeated after a lost connection, or a change by another client. */
    interface Step<T> {
        T apply(PolicyDraft draft, ZooKeeper client)
                throws KeeperException, OperationException, IOException, InterruptedException;
    }

    private interface Session {
        void run(ZooKeeper client) throws KeeperException, OperationException, IOException, InterruptedException;
    }

    private interface Write {
        /** Calls {@code beforeWrite} whenever it may be about to change the ensemble. */
        void run(Runnable beforeWrite) throws OperationException, IOException, InterruptedException;
    }

    public PolicyAccess(ManagedEnsemble ensemble, StepRunner runner) {
        this.managed = ensemble;
        this.context = Context.read(ensemble.adminContext());
        this.runner = runner;
    }

    public PolicyAccess(Context context, StepRunner runner) {
        if (context.addresses().isEmpty()) {
            throw new IllegalArgumentException(
                    context + " names no servers. Use an administrator's context, or --dir.");
        }
        this.managed = null;
        this.context = context;
        this.runner = runner;
    }

    /** Returns null if the administrator has only a context. */
    public @Nullable EnsembleDirectory directory() {
        return managed == null ? null : managed.directory();
    }

    public boolean isTls() {
        return managed == null
                ? context.isSecure()
                : managed.inventory().blueprint().tls();
    }

    /** Formats a command of the shell. It names the context, because the default one may lead to another ensemble. */
    public String shellCommand(String verb, String path) {
        return ShellWords.line(List.of("matriarch", "shell", "--context", context.file(), verb, path));
    }

    StepRunner runner() {
        return runner;
    }

    Network network() {
        return NetworkServerAccess.network(context.file(), runner);
    }

    EnsembleReport query() {
        if (managed != null) {
            return managed.query();
        }
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        context.addresses().forEach(address -> addresses.put(address, null));
        return EnsembleReport.of(network(), addresses);
    }

    /** Returns the admin ports of {@code servers}, as far as they can be found. */
    List<AdminUrl> adminPorts(List<Address> servers) {
        EnsembleDirectory directory = directory();
        return directory == null
                ? AdminPorts.of(context.adminUrls(), servers, context.access()).urls()
                : servers.stream()
                        .map(server -> new AdminUrl(
                                URI.create(directory.inventory().blueprint().adminUrl(server.host())), null))
                        .toList();
    }

    /** Runs {@code step} on the policy as the ensemble has it, and stores nothing. */
    <T> T read(Step<T> step) throws OperationException, IOException, InterruptedException {
        AtomicReference<T> result = new AtomicReference<>();
        EnsembleDirectory directory = directory();
        atLeader(client -> {
            client.sync("/");
            PolicyDraft draft = directory == null
                    ? new PolicyDraft(requireStored(client).text(), isTls())
                    : PolicyUpdate.draftOf(PolicyZnode.read(client), directory);
            result.set(step.apply(draft, client));
        });
        return Objects.requireNonNull(result.get());
    }

    /** Lets the directory, if there is one, and the ensemble learn from each other. */
    void align() throws OperationException, IOException, InterruptedException {
        if (managed != null) {
            managed.administer(PolicyUpdate.Change.NONE);
        }
    }

    /** Stores the draft that {@code step} has edited. */
    <T> T change(Step<T> step) throws OperationException, IOException, InterruptedException {
        AtomicReference<T> result = new AtomicReference<>();
        if (managed != null) {
            update(update -> result.set(step.apply(update.draft(), update.client())));
        } else {
            write(beforeWrite -> atLeader(client -> {
                PolicyZnode stored = requireStored(client);
                PolicyDraft draft = new PolicyDraft(stored.text(), isTls());
                result.set(step.apply(draft, client));
                String text = draft.text(draft.revision(System.currentTimeMillis()));
                beforeWrite.run();
                try {
                    stored.replace(client, text);
                } catch (KeeperException.BadArgumentsException | KeeperException.QuotaExceededException e) {
                    throw PolicyZnode.rejected(text, e);
                }
            }));
        }
        return Objects.requireNonNull(result.get());
    }

    /** Like {@link #change}, for a change that needs the directory. */
    void update(PolicyUpdate.Change change) throws OperationException, IOException, InterruptedException {
        write(beforeWrite -> Objects.requireNonNull(managed).administer(update -> {
            change.apply(update);
            beforeWrite.run();
        }));
    }

    private void write(Write write) throws OperationException, IOException, InterruptedException {
        AtomicBoolean isSent = new AtomicBoolean();
        try {
            write.run(() -> isSent.set(true));
            runner.recordChange(Outcome.DONE);
        } catch (OperationException | IOException e) {
            boolean isRefused = e.getCause() instanceof KeeperException.BadArgumentsException refusal
                    && IsolationPolicy.PATH.equals(refusal.getPath());
            if (isSent.get() && !isRefused) {
                runner.recordChange(Outcome.UNKNOWN);
            }
            throw e;
        }
    }

    private PolicyZnode requireStored(ZooKeeper client)
            throws KeeperException, OperationException, InterruptedException {
        PolicyZnode stored = PolicyZnode.read(client);
        if (stored == null) {
            throw new OperationException("the ensemble of " + context + " has no " + IsolationPolicy.PATH
                    + ". Select another context, or name the directory of init with --dir.");
        }
        return stored;
    }

    private void atLeader(Session session) throws OperationException, IOException, InterruptedException {
        try {
            runner.await("a leader", () -> {
                EnsembleReport report = query();
                if (report.isUnreachable()) {
                    throw new OperationException("no server responds: " + MemberChange.whyNotServing(report) + ".");
                }
                // A follower forwards the requests, so a context need not reach the leader.
                ServerReport server = report.leader() != null
                        ? report.soleLeader()
                        : report.servers().stream()
                                .filter(ServerReport::isServing)
                                .findFirst()
                                .orElse(null);
                return server == null
                        ? MemberChange.whyNotServing(report)
                        : runner.inSession(server.address(), context.access(), client -> {
                            try {
                                session.run(client);
                                return null;
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
