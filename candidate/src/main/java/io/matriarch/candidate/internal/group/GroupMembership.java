package io.matriarch.candidate.internal.group;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.cache.MemberCache;
import io.matriarch.candidate.internal.concurrent.LatestValue;
import io.matriarch.candidate.internal.election.CampaignGoal;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins and watches a group. A member is a candidate that never leads. Thread-safe. */
public final class GroupMembership {
    private final Session session;
    private final String path;

    public GroupMembership(Session session, String path) {
        this.session = session;
        this.path = Limits.recipePath(path);
    }

    /** Joins the group until the returned candidacy is closed. */
    public Candidate join(byte[] content) {
        return options(content).start(session);
    }

    /** Joins with {@code id} as the content, and in the name of the first znode. */
    Candidate joinAs(UUID id) {
        return options(id.toString().getBytes(StandardCharsets.US_ASCII))
                .firstId(id)
                .start(session);
    }

    private CandidateOptions options(byte[] content) {
        return new CandidateOptions(path)
                .naming(ZnodeNaming.MEMBER)
                .privatePath()
                .goal(CampaignGoal.MEMBERSHIP, name -> false)
                .content(content);
    }

    /** Reports the members in the order in which they joined, initially and after each change. */
    public MemberCache watch(Consumer<List<Member>> listener) {
        Objects.requireNonNull(listener, "listener");
        AtomicReference<@Nullable MemberCache> created = new AtomicReference<>();
        LatestValue<List<Member>> latest = new LatestValue<>(session.userThreads(), members -> {
            MemberCache current = created.get();
            if (current != null && !current.isClosed()) {
                listener.accept(members);
            }
        });
        MemberCache watch = new MemberCache(session, path, (members, others) -> latest.offer(members));
        created.set(watch);
        watch.start();
        return watch;
    }
}
