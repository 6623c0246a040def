package io.matriarch.candidate;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who is there: each member has an ephemeral znode under one path, which is made again when it was lost. Everybody who
 * watches is woken by every change, which is what a group is for.
 */
public final class Group {
    private final ElectionSession session;
    private final String path;

    Group(ElectionSession session, String path) {
        this.session = session;
        this.path = path;
    }

    /**
     * Joins, for as long as the returned candidacy is open.
     *
     * @param content what others should know of this member
     */
    public Candidacy join(byte[] content) {
        return session.candidacy(path)
                .layout(Layout.MEMBER)
                .aim(Aim.BE_THERE, name -> false)
                .content(content)
                .start();
    }

    /**
     * Tells the members, first comer first, now and after each change; changes that follow quickly are told as one.
     *
     * <p>While the members cannot be asked for, nothing is told; {@link ElectionSession.Builder#troubled} hears of a missing
     * permission.
     *
     * @param listener runs on a thread of its own, one call at a time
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
