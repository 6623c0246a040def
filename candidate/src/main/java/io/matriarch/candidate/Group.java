package io.matriarch.candidate;

import io.matriarch.candidate.internal.group.GroupMembership;
import java.util.List;
import java.util.function.Consumer;

/**
 * A membership list. Each member has an ephemeral znode under one path, which is recreated if it is lost. Every change notifies every
 * watcher. Thread-safe.
 */
public final class Group {
    private final ElectionSession session;
    private final GroupMembership membership;

    Group(ElectionSession session, GroupMembership membership) {
        this.session = session;
        this.membership = membership;
    }

    /**
     * Joins the group until the returned candidacy is closed.
     *
     * @param content the data that other members see
     */
    public Candidacy join(byte[] content) {
        return new Candidacy(session, membership.join(content));
    }

    /**
     * Reports the members in the order in which they joined, initially and after each change. Quick changes may be reported as one.
     *
     * <p>Nothing is reported while the members cannot be read. A missing permission goes to {@link ElectionSession.Builder#onWarning}.
     *
     * @param listener runs on its own thread, one call at a time
     * @throws IllegalStateException if the session is closed
     */
    public GroupWatch watch(Consumer<List<Member>> listener) {
        return new GroupWatch(membership.watch(listener));
    }
}
