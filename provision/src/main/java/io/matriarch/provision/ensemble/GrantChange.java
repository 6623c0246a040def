package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.core.isolation.PrivateSubtree;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Gives an application {@code permissions} at and below {@code path}, or withdraws its grant for that path. */
public record GrantChange(String name, String path, int permissions, boolean removes) {
    /** Returns whether an earlier grant was removed or replaced. */
    public boolean run(ManagedEnsemble ensemble) throws OperationException, IOException, InterruptedException {
        Grant wanted;
        try {
            wanted = new Grant(permissions, path, Id.ANYONE);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid PATH '" + path + "': " + e.getMessage(), e);
        }
        AtomicBoolean wasGranted = new AtomicBoolean();
        ensemble.administer(update -> {
            if (update.draft().remove(name, rule -> isReplaced(rule, wanted))) {
                wasGranted.set(true);
            }
            if (!removes) {
                grant(update.draft());
            }
        });
        return wasGranted.get();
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
