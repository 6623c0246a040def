package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The HTTP API on a server with Keeper's operations. */
@Timeout(180)
@VerifyTier
class ConsoleBatchTest {
    private static TestEnsemble ensemble;
    private static RunningConsole console;
    private static ZooKeeper client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(
                1,
                settings ->
                        settings.znodes(ZnodeConfig.DEFAULT.withKeeper(true)).fourLetterWords(List.of("*")));
        console = new RunningConsole(ensemble.connectString(), null, true);
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        console.close();
        ensemble.close();
    }

    private static void create(String path, byte[] data) throws Exception {
        client.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static long lists() throws Exception {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), ensemble.server(1).clientPort())) {
            socket.getOutputStream().write("mntr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains("keeper_list_with_data_requests"))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('\t') + 1)))
                    .sum();
        }
    }

    @Test
    void aPageIsTheSameWhenAnUnreadableChildPreventsTheBatch() throws Exception {
        create("/page", null);
        create("/page/a", null);
        create("/page/b", new byte[] {-1});
        create("/page/c", new byte[] {'c'});
        long before = lists();
        JsonNode batched = console.get("znodes?path=/page&data=true&limit=2");
        assertThat(lists() - before).isEqualTo(2);
        assertThat(batched.at("/znodes/1/data").asString()).isEqualTo("/w==");

        client.setACL("/page/c", new ArrayList<>(List.of(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE))), -1);
        assertThat(console.get("znodes?path=/page&data=true&limit=2").toString())
                .isEqualTo(batched.toString());
        assertThat(console.get("znodes?path=/page").at("/znodes/2/name").asString())
                .isEqualTo("c");
    }

    @Test
    void aPageStaysBoundedInBytes() throws Exception {
        create("/big", null);
        for (int i = 0; i < 3; i++) {
            create("/big/" + i, new byte[400_000]);
        }
        JsonNode page = console.get("znodes?path=/big&data=true");
        assertThat(page.path("znodes").size()).isEqualTo(2);
        assertThat(page.path("next").asString()).isEqualTo("1");
    }

    @Test
    void aRecursiveDeleteOfMoreThanOneMultiIsOneTransaction() throws Exception {
        create("/tree", null);
        List<Op> ops = new ArrayList<>();
        for (int i = 0; i < 1500; i++) {
            ops.add(Op.create("/tree/" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        client.multi(ops.subList(0, 750));
        client.multi(ops.subList(750, 1500));
        console.get("znode?path=/tree"); // opens the console's session, which takes a zxid
        long before = client.setData("/tree", null, 0).getMzxid();
        assertThat(console.send("DELETE", "/api/v1/znode?path=/tree&recursive=true&version=1", "")
                        .body())
                .contains("\"deleted\":1501");
        assertThat(client.exists("/", false).getPzxid()).isEqualTo(before + 1);
    }
}
