package io.matriarch.bench.soak.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.Candidacy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;

/** Members of a group that also watch it. Each must see exactly one member for each instance, with its newest content. */
final class GroupFleet extends ViewFleet {
    private final Map<Integer, Candidacy> memberships = new ConcurrentHashMap<>();

    GroupFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        memberships.put(instance.number(), instance.session().group(path).join(new byte[0]));
        instance.session()
                .group(path)
                .watch(members -> sees(
                        instance,
                        members.stream()
                                .map(member -> text(member.content()))
                                .sorted()
                                .toList()));
    }

    @Override
    List<String> unsettled() throws KeeperException, InterruptedException {
        return unlessChildren(path, size());
    }

    @Override
    void write(String value) {
        memberships.forEach((number, membership) -> membership.publish((number + "=" + value).getBytes(UTF_8)));
    }

    @Override
    List<String> unseen(String value) {
        return notSeeing(everyInstanceWith(value));
    }
}
