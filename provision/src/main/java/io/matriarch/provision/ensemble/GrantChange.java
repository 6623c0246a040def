package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.PrivateSubtree;
import io.matriarch.provision.directory.App;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Gives an application {@code permissions} at and below {@code path}, or withdraws its grant for that path. */
public record GrantChange(String name, String path, int permissions, boolean removes) {
    /**
     * The stored change.
     *
     * @param app the name with its rules afterward
     * @param wasGranted whether an earlier grant was removed or replaced
     */
    public record Result(App app, boolean wasGranted, Enforcement enforcement) {}

    /** Records with the runner if the change is not in effect on every server. */
    public Result run(PolicyAccess access) throws OperationException, IOException, InterruptedException {
        Grant wanted;
        try {
            wanted = new Grant(permissions, path, Id.ANYONE);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid PATH '" + path + "': " + e.getMessage(), e);
        }
        AtomicBoolean wasGranted = new AtomicBoolean();
        App app = access.change((draft, client) -> {
            App before = draft.requireApp(name);
            if (!removes && before.custody() == App.Custody.REMOVED) {
                throw new OperationException(name + " was removed. First add it again with 'matriarch app add'.");
            } else if (!removes && before.role() != App.Kind.APP) {
                throw new IllegalArgumentException(
                        name + " has the role " + before.role().word() + ", and only the role app can get a grant");
            }
            if (draft.remove(name, rule -> isReplaced(rule, wanted))) {
                wasGranted.set(true);
            }
            if (!removes) {
                grant(draft);
            }
            return draft.requireApp(name);
        });
        Enforcement enforcement = Enforcement.await(access);
        if (enforcement.isOff()) {
            // Grants are prepared before isolation is enabled.
            enforcement.warnIfIgnored(access.runner());
        } else if (removes || wasGranted.get() || enforcement.enforcing().isEmpty()) {
            enforcement.requireEverywhere(access.runner(), "the change");
        } else {
            // A server that is down admits nobody, and applies the grant before it serves.
            enforcement.omitIfIgnored(access.runner(), "the grant");
        }
        return new Result(app, wasGranted.get(), enforcement);
    }

    private void grant(PolicyDraft draft) throws OperationException {
        PrivateSubtree subtree = draft.policy().subtreeOf(path);
        if (subtree == null) {
            throw new OperationException(
                    path + " is in no application's subtree, so its ACL decides. See 'matriarch app list'.");
        } else if (subtree.owners().stream().anyMatch(owner -> name.equals(draft.nameOf(owner)))) {
            throw new OperationException(
                    name + " owns " + subtree.root() + " already. NAME is the application that gets access.");
        }
        draft.identitiesOf(name).forEach(identity -> draft.add(new Grant(permissions, path, identity)));
    }

    private boolean isReplaced(IsolationRule rule, Grant wanted) {
        return rule instanceof Grant old
                && old.path().equals(path)
                && (removes || old.permissions() != wanted.permissions());
    }
}
