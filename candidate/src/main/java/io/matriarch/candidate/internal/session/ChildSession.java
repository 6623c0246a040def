package io.matriarch.candidate.internal.session;

import java.util.concurrent.CompletableFuture;

/** Closes a session together with the session from which it has inherited its settings. */
public final class ChildSession implements SessionListener {
    private final ManagedSession child;

    private ChildSession(ManagedSession child) {
        this.child = child;
    }

    /** Links the two sessions until the child is {@code closed} for any reason. */
    public static void closeWith(Session parent, ManagedSession child, CompletableFuture<?> closed) {
        ChildSession link = new ChildSession(child);
        if (!parent.execute(() -> parent.keeper().follow(link))) {
            link.closed();
        }
        CompletableFuture<Void> _ =
                closed.thenRun(() -> parent.execute(() -> parent.keeper().leave(link)));
    }

    @Override
    public CompletableFuture<?> closing() {
        return CompletableFuture.runAsync(child::close, child.userThreads());
    }

    /** For a child that started while its parent was being closed. */
    @Override
    public void closed() {
        child.userThreads().execute(child::close);
    }
}
