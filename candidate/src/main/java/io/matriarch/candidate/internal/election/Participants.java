package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/** Reads the candidates of an election once, without a watch. */
final class Participants {
    private Participants() {}

    /** Returns the first {@code limit} candidates. Each request may take a session timeout. */
    static List<Member> read(Session session, String path, int limit) throws InterruptedException {
        session.requireOpen();
        List<Member> members = new ArrayList<>();
        try {
            List<String> names = requests(session)
                    .<List<String>>ifPresent(
                            path,
                            (client, reply) ->
                                    session.services().childLists().listCandidates(client, path, null, reply))
                    .orElse(List.of());
            for (String name : Contenders.of(names).names()) {
                String child = path + "/" + name;
                requests(session)
                        .read(child)
                        .ifPresent(znode -> members.add(Contenders.memberOf(child, znode.content(), znode.stat())));
                if (members.size() == limit) {
                    break;
                }
            }
        } catch (KeeperException e) {
            throw new IllegalStateException("reading the candidates of " + path + ": " + ResultCodes.text(e.code()), e);
        }
        return List.copyOf(members);
    }

    private static BlockingRequests requests(Session session) {
        return new BlockingRequests(session)
                .within(new TimeLimit(session, Duration.ofMillis(session.requestedTimeoutMillis())));
    }
}
