package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.auth.AuthenticationScheme;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A scheme that somebody wrote: named in zoo.cfg, used by an unmodified client. */
@Timeout(60)
@VerifyTier
class OwnSchemeTest {
    private static final CountDownLatch ASKED = new CountDownLatch(1);
    private static final CountDownLatch ANSWERED = new CountDownLatch(1);

    @TempDir
    private Path dir;

    /** Takes its time with "slow", and lets in who says "token of NAME". */
    public static final class Tokens implements AuthenticationScheme {
        private static final String PREFIX = "token of ";

        @Override
        public String name() {
            return "token";
        }

        @Override
        public @Nullable String identify(byte[] proof, String address) {
            String text = new String(proof, StandardCharsets.UTF_8);
            if (text.equals("needs a library")) {
                throw new NoClassDefFoundError("com/example/Missing");
            }
            if (text.equals(PREFIX + "slow")) {
                ASKED.countDown();
                try {
                    ANSWERED.await(30, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : null;
        }
    }

    private final List<ZooKeeper> clients = new ArrayList<>();

    @AfterEach
    void closeClients() throws InterruptedException {
        for (ZooKeeper client : clients) {
            client.close();
        }
    }

    private ZooKeeper client(MatriarchServer server, String proof) throws IOException {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 20_000, event -> {});
        clients.add(client);
        client.addAuthInfo("token", proof.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private static String create(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        return client.create(path, new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    }

    private MatriarchServer start() throws Exception {
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir
                        + "\nclientPort=0\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\nauthProvider.1="
                        + Tokens.class.getName() + "\n");
        return MatriarchServer.start(ServerConfig.load(file));
    }

    @Test
    void aSchemeThatLacksAClassRejectsTheClient() throws Exception {
        try (MatriarchServer server = start()) {
            ZooKeeper client = client(server, "needs a library");
            assertThatThrownBy(() -> create(client, "/a")).isInstanceOf(KeeperException.AuthFailedException.class);
            closeClients();
        }
    }

    @Test
    void itsUsersOwnTheirZnodes_andASlowAnswerKeepsNobodyElse() throws Exception {
        try (MatriarchServer server = start()) {
            ZooKeeper slow = client(server, "token of slow");
            ZooKeeper ann = client(server, "token of ann");
            ZooKeeper stranger = client(server, "nonsense");
            assertThat(ASKED.await(20, TimeUnit.SECONDS)).isTrue();
            create(ann, "/ann");
            assertThat(ann.getACL("/ann", null)).asString().contains("'token,'ann");
            ANSWERED.countDown();
            assertThat(create(slow, "/slow")).isEqualTo("/slow");
            assertThatThrownBy(() -> slow.getData("/ann", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> create(stranger, "/stranger"))
                    .isInstanceOf(KeeperException.AuthFailedException.class);
            closeClients();
        }
    }
}
