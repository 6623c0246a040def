package io.matriarch.candidate;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A membership list. Each member has an ephemeral znode under one path, which is recreated if it is lost. Every change notifies every
 * watcher. Thread-safe.
 */
public final class Group {
    private final ElectionSession session;
    private final String path;

    Group(ElectionSession session, String path) {
        this.session = session;
        this.path = path;
    }

    /**
     * Joins the group until the returned candidacy is closed.
     *
     * @param content the data that other members see
     */
    public Candidacy join(byte[] content) {
        return session.candidacy(path)
                .layout(Layout.MEMBER)
                .privatePath()
                .aim(CampaignGoal.BE_THERE, name -> false)
                .content(content)
                .start();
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
        Objects.requireNonNull(listener, "listener");
        AtomicReference<@Nullable GroupWatch> made = new AtomicReference<>();
        LatestValue<List<Member>> latest = new LatestValue<>(session.userThreads(), members -> {
            GroupWatch mine = made.get();
            if (mine != null && !mine.isClosed()) {
                listener.accept(members);
            }
        });
        GroupWatch watch = new GroupWatch(session, path, (members, others) -> latest.offer(members));
        made.set(watch);
        watch.start();
        return watch;
    }
}
