package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.MemberChange;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.provision.directory.EnsembleDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Sends requests to the members of a directory, as its administrator. */
final class NetworkServerAccess implements ServerAccess {
    /** A restart that has begun is watched to its end, even after --wait. */
    private static final int MIN_TIMEOUT_MILLIS = 2_000;

    private final EnsembleDirectory directory;
    private final Path adminContext;
    private final StepRunner runner;

    NetworkServerAccess(EnsembleDirectory directory, Path adminContext, StepRunner runner) {
        this.directory = directory;
        this.adminContext = adminContext;
        this.runner = runner;
    }

    /** Reads the context each time, because a renewal replaces its files. */
    static Network network(Path adminContext, StepRunner runner) {
        return new Network(
                null,
                Math.clamp(runner.leftMillis(), MIN_TIMEOUT_MILLIS, ManagedEnsemble.TIMEOUT_MILLIS),
                Context.read(adminContext).access());
    }

    @Override
    public EnsembleReport query() {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        directory.inventory().addresses().forEach(address -> addresses.put(address, null));
        return EnsembleReport.of(network(adminContext, runner), addresses);
    }

    @Override
    public Configuration membership() throws OperationException, InterruptedException {
        return new MemberChange(
                        runner,
                        network(adminContext, runner),
                        directory.inventory().addresses())
                .current();
    }

    @Override
    public String transferLeadership(ServerReport leader, long next) throws IOException {
        return LeaderTransfer.request(network(adminContext, runner), leader.address(), next);
    }

    @Override
    public void administer(PolicyUpdate.Change change) throws OperationException, IOException, InterruptedException {
        try {
            runner.await("a leader", () -> {
                EnsembleReport report = query();
                ServerReport leader = report.soleLeader();
                if (report.isUnreachable()) {
                    throw new OperationException("no server responds: " + MemberChange.whyNotServing(report)
                            + ". Start them with 'matriarch deploy'.");
                }
                return leader == null
                        ? MemberChange.whyNotServing(report)
                        : runner.inSession(
                                leader.address(), network(adminContext, runner).access(), client -> {
                                    administer(client, change);
                                    return null;
                                });
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private void administer(ZooKeeper client, PolicyUpdate.Change change)
            throws KeeperException, OperationException, InterruptedException {
        Configuration live =
                Configuration.parse(new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8));
        // Only the superuser passes the ACL check of this znode. The version then fails, so nothing changes.
        try {
            if (!directory.isReadOnly()) {
                client.setACL(ZooDefs.CONFIG_NODE, ZooDefs.Ids.READ_ACL_UNSAFE, Integer.MIN_VALUE);
            }
        } catch (KeeperException.BadVersionException expected) {
            // This is the directory's own ensemble.
        }
        try {
            directory.save(directory.inventory().with(live));
            directory.save(new PolicyUpdate(directory, client).run(change));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
