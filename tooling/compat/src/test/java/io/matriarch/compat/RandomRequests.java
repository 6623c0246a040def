package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Sends random pipelined writes on a few paths, so that they overlap and often fail. */
final class RandomRequests {
    private static final int MAX_IN_FLIGHT = 40;
    private static final long TTL_MILLIS = TimeUnit.HOURS.toMillis(1);
    private static final List<String> NAMES = List.of("a", "b", "gr\u00fcn", "\u6728");
    private static final List<CreateMode> MODES = List.of(
            CreateMode.PERSISTENT,
            CreateMode.PERSISTENT,
            CreateMode.PERSISTENT_SEQUENTIAL,
            CreateMode.EPHEMERAL,
            CreateMode.EPHEMERAL_SEQUENTIAL,
            CreateMode.CONTAINER,
            CreateMode.PERSISTENT_WITH_TTL);

    private final Random random;
    private final Semaphore answered = new Semaphore(0);
    private final Map<KeeperException.Code, Integer> results = new ConcurrentHashMap<>();

    RandomRequests(long seed) {
        random = new Random(seed);
    }

    /** Sends {@code count} requests and waits for their results. None may lose its connection. */
    void send(ZooKeeper client, int count) throws InterruptedException {
        results.clear();
        for (int left = count; left > 0; ) {
            int burst = Math.min(left, 1 + random.nextInt(MAX_IN_FLIGHT));
            for (int i = 0; i < burst; i++) {
                sendOne(client);
            }
            assertThat(answered.tryAcquire(burst, 30, TimeUnit.SECONDS))
                    .as("all requests are answered")
                    .isTrue();
            left -= burst;
        }
        assertThat(results)
                .containsKey(KeeperException.Code.OK)
                .doesNotContainKeys(KeeperException.Code.CONNECTIONLOSS, KeeperException.Code.SESSIONEXPIRED);
    }

    private void sendOne(ZooKeeper client) {
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> create(client, path(), data(), MODES.get(random.nextInt(MODES.size())));
            case 3, 4 -> client.delete(path(), -1, (code, at, context) -> answer(code), null);
            case 5 -> client.setData(pathOrRoot(), data(), -1, (code, at, context, stat) -> answer(code), null);
            case 6 -> client.setACL(pathOrRoot(), acl(), -1, (code, at, context, stat) -> answer(code), null);
            case 7 -> changeQuota(client);
            default -> client.multi(operations(), (code, at, context, parts) -> answer(code), null);
        }
    }

    private void create(ZooKeeper client, String path, byte[] data, CreateMode mode) {
        long ttl = mode.isTTL() ? TTL_MILLIS : -1;
        client.create(path, data, acl(), mode, (code, at, context, name, stat) -> answer(code), null, ttl);
    }

    /** One of the steps of setquota and delquota. */
    private void changeQuota(ZooKeeper client) {
        String quota = "/zookeeper/quota/" + name();
        switch (random.nextInt(4)) {
            case 0 -> create(client, quota, null, CreateMode.PERSISTENT);
            case 1 -> create(client, quota + "/zookeeper_limits", utf8("count=5,bytes=-1"), CreateMode.PERSISTENT);
            case 2 -> create(client, quota + "/zookeeper_stats", utf8("count=0,bytes=0"), CreateMode.PERSISTENT);
            default -> client.delete(quota + "/zookeeper_limits", -1, (code, at, context) -> answer(code), null);
        }
    }

    private List<Op> operations() {
        List<Op> operations = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            CreateMode mode = MODES.get(random.nextInt(MODES.size()));
            operations.add(
                    switch (random.nextInt(4)) {
                        case 0 -> Op.create(path(), data(), acl(), mode, mode.isTTL() ? TTL_MILLIS : -1);
                        case 1 -> Op.delete(path(), -1);
                        case 2 -> Op.setData(pathOrRoot(), data(), -1);
                        default -> Op.check(pathOrRoot(), -1);
                    });
        }
        return operations;
    }

    private void answer(int code) {
        results.merge(KeeperException.Code.get(code), 1, Integer::sum);
        answered.release();
    }

    private String pathOrRoot() {
        return random.nextInt(3) == 0 ? "/" : path();
    }

    private String path() {
        return "/" + name() + (random.nextBoolean() ? "" : "/" + name());
    }

    private String name() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    private byte[] data() {
        return random.nextInt(5) == 0 ? null : utf8("v" + random.nextInt(1000));
    }

    /** An ACL that lets everyone do everything, with or without a second entry. */
    private List<ACL> acl() {
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        if (random.nextBoolean()) {
            acl.addAll(ZooDefs.Ids.READ_ACL_UNSAFE);
        }
        return acl;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
