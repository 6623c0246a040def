package io.matriarch.bench.soak.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Leadership;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Followers of an election with one candidate, which has a session of its own. All must see the content that it publishes. */
final class FollowerFleet extends ViewFleet {
    private final Instance leader;
    private final Candidacy candidacy;

    FollowerFleet(Context context) {
        super(context);
        // Followers have no tokens, so they must work after a loss of data. That needs a candidate that rejoins.
        leader = new Instance(0, context.servers(), context.timeout(), true, context.log());
        candidacy = leader.session().candidacy(path).content("v0").start();
    }

    @Override
    void start(Instance instance) {
        instance.session()
                .follow(path)
                .listener(first -> sees(
                        instance,
                        first.map(member -> member.path() + "=" + text(member.content()))
                                .orElse("no leader")))
                .start();
    }

    @Override
    List<String> unsettled() throws KeeperException, InterruptedException {
        Optional<String> znode = candidacy.leadership().map(Leadership::path);
        return znode.isEmpty()
                ? List.of("the candidate does not lead")
                : unseen(context.operator().content(znode.get()).orElse("a deleted znode"));
    }

    @Override
    void write(String value) {
        candidacy.publish(value.getBytes(UTF_8));
    }

    @Override
    List<String> unseen(String value) {
        return notSeeing(candidacy.leadership().map(Leadership::path).orElse("a leader") + "=" + value);
    }

    @Override
    public void close() {
        super.close();
        leader.close();
    }
}
