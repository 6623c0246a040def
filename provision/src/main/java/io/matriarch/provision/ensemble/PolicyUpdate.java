package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Revocation;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.App.Custody;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.CompanyCertificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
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
    private final @Nullable PolicyZnode stored;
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
        this.stored = PolicyZnode.read(client);
        this.draft = draftOf(stored, directory);
    }

    /** Returns the stored policy, with the certificates that {@code directory} has for its names. */
    static PolicyDraft draftOf(@Nullable PolicyZnode stored, EnsembleDirectory directory) throws IOException {
        Inventory inventory = directory.inventory();
        PolicyDraft draft = new PolicyDraft(
                stored == null ? null : stored.text(),
                inventory.blueprint().tls(),
                inventory.blueprint().companyCa() ? new CompanyCertificates(directory).namesBySubject() : null);
        for (App app : inventory.apps()) {
            AppCredentials own = new AppCredentials(directory, app);
            if (app.custody() == Custody.OWN
                    && inventory.blueprint().tls()
                    && app.name().equals(draft.nameOf(own.identity()))
                    && !hasMissedRevocation(draft, directory, app)) {
                recordCertificate(draft, directory, app);
            }
        }
        return draft;
    }

    /**
     * Returns whether the directory has issued a certificate after a revocation that it does not know, as for a missing file or in {@code
     * init --from}. That must not make the name active again.
     */
    private static boolean hasMissedRevocation(PolicyDraft draft, EnsembleDirectory directory, App app)
            throws IOException {
        Blueprint blueprint = directory.inventory().blueprint();
        AppCredentials own = new AppCredentials(directory, app);
        if (!blueprint.tls() || blueprint.companyCa() || app.custody() != Custody.OWN || !own.exists()) {
            return false;
        }
        long upTo = draft.revokedUpToSeconds(own.identity());
        return upTo > app.revokedUpToSeconds()
                && upTo < own.issuedSeconds()
                && draft.validityOf(app.name()) != PolicyDraft.Validity.ACTIVE;
    }

    /** Assigns the subject of the certificate in {@code directory}, if there is one, to the name. */
    static void recordCertificate(PolicyDraft draft, EnsembleDirectory directory, App app) throws IOException {
        AppCredentials own = new AppCredentials(directory, app);
        Blueprint blueprint = directory.inventory().blueprint();
        if (blueprint.tls() && own.exists()) {
            draft.certificates()
                    .add(app.name(), own.identity(), !blueprint.companyCa(), own.issuedSeconds(), own.fingerprint());
        }
    }

    ZooKeeper client() {
        return client;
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

    /** Applies {@code change}, and returns the inventory that matches the ensemble. */
    Inventory run(Change change) throws KeeperException, OperationException, IOException, InterruptedException {
        subtrees.protectRoot(inventory.blueprint().tls());
        for (App app : inventory.apps()) {
            // A name in an unknown state may have a later certificate in use, which another revocation would cut off.
            if (hasMissedRevocation(draft, directory, app)
                    && draft.validityOf(app.name()) == PolicyDraft.Validity.REVOKED) {
                AppCredentials own = new AppCredentials(directory, app);
                draft.add(new Revocation(own.issuedSeconds(), own.identity()));
            }
        }
        draft.recall(directory.lastPolicy(), inventory.policyRevision());
        draft.restore(inventory.apps(), inventory.policyRevision());
        change.apply(this);
        long revision = draft.revision(System.currentTimeMillis());
        String text = draft.text(revision);
        try {
            store(text);
            directory.savePolicy(draft.policy());
            learn();
        } catch (KeeperException.BadArgumentsException | KeeperException.QuotaExceededException e) {
            throw PolicyZnode.rejected(text, e);
        }
        return inventory.withPolicyRevision(revision);
    }

    private void store(String text) throws KeeperException, InterruptedException {
        if (stored == null) {
            client.create(
                    IsolationPolicy.PATH, text.getBytes(StandardCharsets.UTF_8), adminOnly, CreateMode.PERSISTENT);
            return;
        }
        if (!client.getACL(IsolationPolicy.PATH, new Stat()).equals(adminOnly)) {
            client.setACL(IsolationPolicy.PATH, adminOnly, stored.stat().getAversion());
        }
        stored.replace(client, text);
    }

    /** Records every name of the policy. The directory gets no credentials for those that others have added. */
    private void learn() throws KeeperException, IOException, InterruptedException {
        IsolationPolicy policy = draft.policy();
        List<App> described = draft.apps();
        for (App app : inventory.apps()) {
            if (app.custody() == Custody.FOREIGN
                    && described.stream().noneMatch(live -> live.name().equals(app.name()))) {
                inventory = inventory.without(app);
            }
        }
        for (App live : described) {
            App known = inventory.app(live.name()).orElse(live);
            if (known.custody() != Custody.OWN || live.custody() == Custody.REMOVED || known.role() != live.role()) {
                // A share without a revision needs no quota: a person may have written the rules.
                App.Share share = live.path() == null
                        ? live.share()
                        : known.share().revision() == 0
                                ? Shares.live(client, live.path(), known.share())
                                : shares.align(live.path(), known.share());
                record(live.with(live.revoked(), recordedRules(live), share));
            }
        }
        for (App app : inventory.apps()) {
            if (app.custody() == Custody.OWN) {
                record(aligned(app, policy));
            }
        }
    }

    private App aligned(App app, IsolationPolicy policy) throws KeeperException, IOException, InterruptedException {
        AppCredentials own = new AppCredentials(directory, app);
        boolean isRevoked = app.revoked()
                || policy.isRevoked(List.of(own.identity()), own.issuedSeconds())
                || (!draft.rulesOf(app.name()).isEmpty()
                        && draft.validityOf(app.name()) == PolicyDraft.Validity.REVOKED
                        && own.exists());
        App.Share share = app.share();
        if (app.path() != null) {
            if (!isRevoked) {
                subtrees.createIfMissing(app.path(), own.identity());
            }
            share = shares.align(app.path(), share);
        }
        return app.with(isRevoked, recordedRules(app), share);
    }

    /** Only a person writes "revoked all" for a certificate, and that person must be able to remove the line again. */
    private List<IsolationRule> recordedRules(App app) {
        return draft.rulesOf(app.name()).stream()
                .filter(rule ->
                        !inventory.blueprint().tls() || !rule.equals(new Revocation(Revocation.ALL, rule.identity())))
                .toList();
    }
}
