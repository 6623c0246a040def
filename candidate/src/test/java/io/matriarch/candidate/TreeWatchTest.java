package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is told of a subtree leads to what is there, whatever happens to connection and session; on Apache's real server. */
@Timeout(120)
@VerifyTier
class TreeWatchTest {
    private static final String ROOT = "/tree";
    private static final int CHANGES = 400;

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ElectionSession session;
    private ZooKeeper client;
    private final BlockingQueue<TreeEvent> told = new LinkedBlockingQueue<>();

    /** As told: path and content. */
    private final Map<String, String> view = new TreeMap<>();

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        session = ElectionSession.builder(proxy.connectString()).start();
        client = server.client();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        session.close();
        proxy.close();
        server.close();
    }

    private void make(String path, String content) throws Exception {
        client.create(
                path, content.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Takes the next event into the view, which must allow it. */
    private TreeEvent next() throws InterruptedException {
        TreeEvent event = told.poll(30, TimeUnit.SECONDS);
        assertThat(event).isNotNull();
        String path = event.path();
        if (event instanceof TreeEvent.Added added) {
            assertThat(path.equals(ROOT) || view.containsKey(path.substring(0, path.lastIndexOf('/'))))
                    .as("the one above " + path + " was told")
                    .isTrue();
            assertThat(view.put(path, new String(added.content(), StandardCharsets.UTF_8)))
                    .isNull();
        } else if (event instanceof TreeEvent.Changed changed) {
            assertThat(view.put(path, new String(changed.content(), StandardCharsets.UTF_8)))
                    .isNotNull();
        } else if (event instanceof TreeEvent.Removed) {
            assertThat(view.keySet()).noneMatch(other -> other.startsWith(path + "/"));
            assertThat(view.remove(path)).isNotNull();
        }
        return event;
    }

    private void readTo(Class<? extends TreeEvent> kind, String path) throws InterruptedException {
        TreeEvent event = next();
        while (!kind.isInstance(event) || !event.path().equals(path)) {
            event = next();
        }
    }

    @Test
    @Smoke
    void whatIsThere_isTold_andThenEachChange() throws Exception {
        make(ROOT, "r");
        make(ROOT + "/a", "1");
        TreeWatch watch = session.watchTree(ROOT, told::add);
        readTo(TreeEvent.Complete.class, ROOT);
        assertThat(view).containsOnly(Map.entry(ROOT, "r"), Map.entry(ROOT + "/a", "1"));
        make(ROOT + "/a/b", "2");
        readTo(TreeEvent.Added.class, ROOT + "/a/b");
        client.setData(ROOT + "/a", "3".getBytes(StandardCharsets.UTF_8), -1);
        readTo(TreeEvent.Changed.class, ROOT + "/a");
        client.delete(ROOT + "/a/b", -1);
        client.delete(ROOT + "/a", -1);
        readTo(TreeEvent.Removed.class, ROOT + "/a");
        assertThat(view).containsOnly(Map.entry(ROOT, "r"));
        watch.close();
    }

    @Test
    void changesAtRandomWhileConnectionsAreCutAndSessionsEnd_leadToTheSameTree() throws Exception {
        make(ROOT, "r");
        TreeWatch watch = session.watchTree(ROOT, told::add);
        readTo(TreeEvent.Complete.class, ROOT);
        Random random = new Random(21);
        Map<String, String> tree = new TreeMap<>(Map.of(ROOT, "r"));
        for (int i = 0; i < CHANGES; i++) {
            change(tree, random, Integer.toString(i));
            if (i % 50 == 10) {
                proxy.dropRequest(random.nextBoolean() ? ZooDefs.OpCode.getData : ZooDefs.OpCode.getChildren);
            }
        }
        make(ROOT + "/last", "");
        tree.put(ROOT + "/last", "");
        readTo(TreeEvent.Added.class, ROOT + "/last");
        while (!view.equals(tree)) {
            next();
        }
        assertThat(contents(watch)).isEqualTo(tree);
        watch.close();
    }

    private static Map<String, String> contents(TreeWatch watch) {
        Map<String, String> contents = new TreeMap<>();
        watch.tree().forEach((path, znode) -> contents.put(path, new String(znode.content(), StandardCharsets.UTF_8)));
        return contents;
    }

    @Test
    void treeCanBeRead_onceItIsComplete_andBeforeAListenerHears() throws Exception {
        make(ROOT, "r");
        make(ROOT + "/a", "1");
        BlockingQueue<String> held = new LinkedBlockingQueue<>();
        TreeWatch[] watch = new TreeWatch[1];
        watch[0] = session.watchTree(ROOT, event -> {
            if (event instanceof TreeEvent.Changed) {
                held.add(contents(watch[0]).toString());
            }
        });
        assertThat(watch[0].awaitComplete(Duration.ofSeconds(30))).isTrue();
        assertThat(contents(watch[0])).containsOnly(Map.entry(ROOT, "r"), Map.entry(ROOT + "/a", "1"));
        client.setData(ROOT + "/a", "2".getBytes(StandardCharsets.UTF_8), -1);
        assertThat(held.poll(30, TimeUnit.SECONDS)).isEqualTo("{/tree=r, /tree/a=2}");
        assertThat(watch[0].tree().get(ROOT + "/a").stat().getVersion()).isOne();
        watch[0].close();
    }

    private void change(Map<String, String> tree, Random random, String content) throws Exception {
        List<String> paths = new ArrayList<>(tree.keySet());
        String path = paths.get(random.nextInt(paths.size()));
        boolean isLeaf = tree.keySet().stream().noneMatch(other -> other.startsWith(path + "/"));
        switch (random.nextInt(3)) {
            case 0 -> {
                client.setData(path, content.getBytes(StandardCharsets.UTF_8), -1);
                tree.put(path, content);
            }
            case 1 -> {
                if (isLeaf && !path.equals(ROOT)) {
                    client.delete(path, -1);
                    tree.remove(path);
                }
            }
            default -> {
                String child = path + "/" + random.nextInt(3);
                if (path.length() < 16 && !tree.containsKey(child)) {
                    make(child, content);
                    tree.put(child, content);
                }
            }
        }
    }
}
