package io.matriarch.candidate;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins and watches a group. A member is a candidate that never leads. Thread-safe. */
final class GroupMembership {
    private final Session session;
    private final String path;

    GroupMembership(Session session, String path) {
        this.session = session;
        this.path = Limits.recipePath(path);
    }

    /** Joins the group until the returned candidacy is closed. */
    Candidate join(byte[] content) {
        return new CandidateOptions(path)
                .naming(ZnodeNaming.MEMBER)
                .privatePath()
                .aim(CampaignGoal.BE_THERE, name -> false)
                .content(content)
                .start(session);
    }

    /** Reports the members in the order in which they joined, initially and after each change. */
    MemberCache watch(Consumer<List<Member>> listener) {
        Objects.requireNonNull(listener, "listener");
        AtomicReference<@Nullable MemberCache> made = new AtomicReference<>();
        LatestValue<List<Member>> latest = new LatestValue<>(session.userThreads(), members -> {
            MemberCache mine = made.get();
            if (mine != null && !mine.isClosed()) {
                listener.accept(members);
            }
        });
        MemberCache watch = new MemberCache(session, path, (members, others) -> latest.offer(members));
        made.set(watch);
        watch.start();
        return watch;
    }
}
