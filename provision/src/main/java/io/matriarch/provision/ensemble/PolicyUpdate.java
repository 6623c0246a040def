package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Brings the isolation policy, the subtrees and their quotas into line with the directory, and the directory with them. */
final class PolicyUpdate {
    private final EnsembleDirectory directory;
    private final ZooKeeper client;
    private final List<ACL> adminOnly;
    private final Subtrees subtrees;
    private final Shares shares;
    private final @Nullable Stat stat;
    private final @Nullable String stored;
    private final PolicyDraft draft;
    private Inventory inventory;

    /** A command's own change. It is repeated if another client changes the policy at the same time. */
    interface Change {
        Change NONE = update -> {};

        void apply(PolicyUpdate update) throws KeeperException, OperationException, IOException, InterruptedException;
    }

    /** The leader has refused the new policy or a quota. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        RejectedException(String message, KeeperException cause) {
            super(message, cause);
        }
    }

    PolicyUpdate(EnsembleDirectory directory, ZooKeeper client)
            throws KeeperException, IOException, InterruptedException {
        this.directory = directory;
        this.client = client;
        this.inventory = directory.inventory();
        // ZooKeeper's client calls contains(null), which List.of rejects.
        this.adminOnly = Arrays.asList(new ACL(ZooDefs.Perms.ALL, directory.adminIdentity()));
        this.subtrees = new Subtrees(client, directory.adminIdentity());
        this.shares = new Shares(client, subtrees);
        this.stat = client.exists(IsolationPolicy.PATH, false);
        byte[] data = stat == null ? null : client.getData(IsolationPolicy.PATH, false, stat);
        this.stored = stat == null ? null : data == null ? "" : new String(data, StandardCharsets.UTF_8);
        this.draft = new PolicyDraft(
                stored,
                inventory.blueprint().tls(),
                inventory.blueprint().companyCa() ? new CompanyCertificates(directory).namesBySubject() : null);
    }

    PolicyDraft draft() {
        return draft;
    }

    Subtrees subtrees() {
        return subtrees;
    }

    Shares shares() {
        return shares;
    }

    /** Adds {@code app} to the directory once the ensemble has its rules. */
    void record(App app) {
        inventory = inventory.with(app);
    }

    /** Applies {@code change}, and returns the inventory that matches the ensemble. With a read-only directory, it writes nothing. */
    Inventory run(Change change) throws KeeperException, OperationException, IOException, InterruptedException {
        if (!directory.isReadOnly()) {
            subtrees.protectRoot(inventory.blueprint().tls());
        }
        draft.restore(inventory.apps(), inventory.policyRevision());
        change.apply(this);
        long revision = draft.revision(System.currentTimeMillis());
        String text = draft.text(revision);
        try {
            if (!directory.isReadOnly()) {
                store(text);
            }
            IsolationPolicy policy = draft.policy();
            for (App app : inventory.apps()) {
                record(aligned(app, policy));
            }
        } catch (KeeperException.BadArgumentsException | KeeperException.QuotaExceededException e) {
            List<String> problems = IsolationPolicy.parse(Bytes.utf8(text)).problems();
            throw new RejectedException(
                    "the leader rejected a change of " + e.getPath() + ". "
                            + (problems.isEmpty()
                                    ? "Check the identities in the policy, and whether 'matriarch status' reports a full tree."
                                    : "Correct the policy in the administrator's shell: "
                                            + String.join("; ", problems)),
                    e);
        }
        return inventory.withPolicyRevision(revision);
    }

    private void store(String text) throws KeeperException, InterruptedException {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        if (stat == null) {
            client.create(IsolationPolicy.PATH, data, adminOnly, CreateMode.PERSISTENT);
            return;
        }
        if (!client.getACL(IsolationPolicy.PATH, new Stat()).equals(adminOnly)) {
            client.setACL(IsolationPolicy.PATH, adminOnly, stat.getAversion());
        }
        if (stored == null || !text.lines().toList().equals(stored.lines().toList())) {
            client.setData(IsolationPolicy.PATH, data, stat.getVersion());
        }
    }

    private App aligned(App app, IsolationPolicy policy) throws KeeperException, IOException, InterruptedException {
        AppCredentials own = new AppCredentials(directory, app);
        boolean isRevoked = app.revoked() || policy.isRevoked(List.of(own.identity()), own.issuedSeconds());
        App.Share share = app.share();
        if (app.path() != null && directory.isReadOnly()) {
            share = shares.live(app.path(), share);
        } else if (app.path() != null) {
            if (!isRevoked) {
                subtrees.createIfMissing(app.path(), own.identity());
            }
            share = shares.align(app.path(), share);
        }
        // Only a person writes "revoked all" for a certificate, and that person must be able to remove the line again.
        List<IsolationRule> rules = draft.rulesOf(app.name()).stream()
                .filter(rule ->
                        !inventory.blueprint().tls() || !rule.equals(new Revocation(Revocation.ALL, rule.identity())))
                .toList();
        return app.with(isRevoked, rules, share);
    }
}
