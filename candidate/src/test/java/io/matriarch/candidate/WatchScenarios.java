package io.matriarch.candidate;

import static io.matriarch.candidate.FaultTrial.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.jspecify.annotations.Nullable;

/** Fault scenarios for the recipes that report changes. Each must converge on what the server has. */
final class WatchScenarios {
    private WatchScenarios() {}

    /** Remembers what a listener was last called with. */
    private static final class Latest<T> implements Consumer<T> {
        private final FaultTrial trial;
        private volatile @Nullable T value;

        Latest(FaultTrial trial) {
            this.trial = trial;
        }

        @Override
        public void accept(T next) {
            value = next;
            trial.callback();
        }

        void await(String what, Predicate<T> condition) throws Exception {
            trial.until(what, () -> value != null && condition.test(value));
        }
    }

    private static void create(FaultTrial trial, String below, String content) throws Exception {
        trial.observer.create(
                trial.root + below, content.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static List<String> contents(List<Member> members) {
        return members.stream()
                .map(member -> new String(member.content(), UTF_8))
                .sorted()
                .toList();
    }

    static void group(FaultTrial trial) throws Exception {
        Latest<List<Member>> seen = new Latest<>(trial);
        GroupWatch watch = trial.victim.group(trial.root).watch(seen);
        seen.await("no members", List::isEmpty);
        Candidacy victim = trial.victim.group(trial.root).join("victim".getBytes(UTF_8));
        Candidacy rival = trial.rival.group(trial.root).join("rival".getBytes(UTF_8));
        seen.await("both members", members -> contents(members).equals(List.of("rival", "victim")));
        victim.publish("busy".getBytes(UTF_8));
        rival.close();
        seen.await("one busy member", members -> contents(members).equals(List.of("busy")));
        trial.close(watch);
        trial.close(victim);
    }

    static void follower(FaultTrial trial) throws Exception {
        Latest<Optional<Member>> seen = new Latest<>(trial);
        ElectionFollower follower =
                trial.victim.follow(trial.root).listener(seen).start();
        seen.await("no leader", Optional::isEmpty);
        for (String name : List.of("first", "second")) {
            try (Candidacy leader =
                    trial.rival.candidacy(trial.root).content(name).start()) {
                seen.await(
                        name + " leads " + leader.path(),
                        first -> contents(first.stream().toList()).equals(List.of(name)));
            }
        }
        seen.await("no leader again", Optional::isEmpty);
        trial.close(follower);
    }

    static void contentWatch(FaultTrial trial) throws Exception {
        Latest<Optional<byte[]>> seen = new Latest<>(trial);
        ContentWatch watch = trial.victim.watchContent(trial.root, seen);
        seen.await("no znode", Optional::isEmpty);
        create(trial, "", "1");
        seen.await("the first content", Optional::isPresent);
        trial.observer.setData(trial.root, new byte[2], -1);
        seen.await("the second content", content -> content.orElseThrow().length == 2);
        trial.observer.delete(trial.root, -1);
        seen.await("no znode again", Optional::isEmpty);
        trial.close(watch);
    }

    static void treeWatch(FaultTrial trial) throws Exception {
        for (String below : List.of("", "/a", "/a/x", "/b")) {
            create(trial, below, "1");
        }
        Set<String> reported = ConcurrentHashMap.newKeySet();
        TreeWatch watch = trial.victim.watchTree(trial.root, event -> {
            String path = event.path();
            if (event instanceof TreeEvent.Added) {
                trial.check(
                        path.equals(trial.root) || reported.contains(path.substring(0, path.lastIndexOf('/'))),
                        "parents come first");
                trial.check(reported.add(path), "a znode is added once");
            } else if (event instanceof TreeEvent.Removed) {
                trial.check(reported.remove(path), "only a known znode is removed");
                trial.check(
                        reported.stream().noneMatch(other -> other.startsWith(path + "/")),
                        "children are removed first");
            }
            trial.callback();
        });
        ContentWatch sameRoot = trial.victim.watchContent(trial.root, content -> {});
        trial.observer.setData(trial.root + "/a/x", new byte[2], -1);
        assertThat(trial.retry(() -> watch.awaitComplete(TIMEOUT))).isTrue();
        trial.close(sameRoot);
        create(trial, "/b/y", "1");
        ZKUtil.deleteRecursive(trial.observer, trial.root + "/a");
        trial.observer.setData(trial.root + "/b/y", new byte[3], -1);
        trial.eventually("the cache equals the tree", () -> {
            // AssertJ cannot format a sorted map that shrinks meanwhile.
            var tree = Map.copyOf(watch.tree());
            assertThat(tree).containsOnlyKeys(trial.root, trial.root + "/b", trial.root + "/b/y");
            assertThat(tree.get(trial.root + "/b/y").content()).hasSize(3);
        });
        trial.close(watch);
    }

    static void services(FaultTrial trial) throws Exception {
        Latest<List<ServiceInstance>> seen = new Latest<>(trial);
        TreeWatch watch = trial.victim.services(trial.root).watch("billing", seen);
        KeptZnode victim = trial.victim.services(trial.root).register(ServiceInstance.of("billing", "victim", 1));
        KeptZnode rival = trial.rival.services(trial.root).register(ServiceInstance.of("billing", "rival", 2));
        seen.await("both instances", instances -> instances.size() == 2);
        trial.close(victim);
        seen.await(
                "the rival only",
                instances ->
                        instances.stream().map(ServiceInstance::port).toList().equals(List.of(2)));
        trial.close(watch);
        rival.close();
    }
}
