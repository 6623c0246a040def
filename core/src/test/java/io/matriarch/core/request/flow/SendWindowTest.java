package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers wait for clients that have much to read, and for nobody else (CLIENT-16). */
class SendWindowTest {
    private static final int KILO = 1024;

    private final Server server = new Server(
            Server.CONFIG.withBounds(new ClientQueueLimits(1000, 1 << 20, 1000, 1 << 20, 200 * KILO, 500 * KILO)));

    private TestClient withData() {
        server.clientService.serve(server.now(), server);
        TestClient client = server.connected();
        client.answer(new Request.Create(
                OpCode.CREATE, "/big", Bytes.wrap(new byte[100 * KILO]), Acl.OPEN, 0, Request.Create.NO_TTL));
        client.received();
        return client;
    }

    private void read(TestClient client, int times) {
        for (int i = 0; i < times; i++) {
            client.send(new Request.GetData("/big", false));
        }
    }

    private static int answers(TestClient client) {
        return (int)
                client.received().stream().filter(word -> word.startsWith("#")).count();
    }

    private void taken(TestClient client) {
        server.clientService.linkWritable(server.now(), client.link);
    }

    @Test
    void responsesBeyondTheWindowWaitUntilTheClientHasRead() {
        TestClient client = withData();
        read(client, 5);
        assertThat(answers(client)).isEqualTo(2);
        taken(client);
        assertThat(answers(client)).isEqualTo(1);
        taken(client);
        taken(client);
        assertThat(answers(client)).isEqualTo(2);
    }

    @Test
    void orderHoldsAcrossReadsWritesAndPingsThatWait() {
        TestClient client = withData();
        read(client, 3);
        int write = client.create("/a");
        int last = client.send(new Request.Exists("/a", false));
        server.settle();
        List<String> received = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            client.received().forEach(word -> received.add(word.substring(0, word.indexOf(' '))));
            taken(client);
            server.settle();
        }
        assertThat(received)
                .containsExactly("#" + (write - 3), "#" + (write - 2), "#" + (write - 1), "#" + write, "#" + last);
    }

    @Test
    void anEventFollowsQueuedResponsesAndPrecedesTheNewState() {
        TestClient client = withData();
        client.send(new Request.Exists("/a", true));
        read(client, 3);
        int last = client.send(new Request.Exists("/a", false));
        client.received();
        server.connected().answer(TestClient.create(OpCode.CREATE, "/a", 0));
        assertThat(client.received()).isEmpty();
        taken(client);
        assertThat(client.received()).hasSize(1);
        taken(client);
        assertThat(client.received()).containsExactly("Created /a", "#" + last + " 0");
    }

    /** The simulator found it: the reply to a write waited, and the event of a later one did not. */
    @Test
    void noLaterEventOvertakesTheReplyToAWrite() {
        TestClient client = withData();
        client.send(new Request.Exists("/later", true));
        read(client, 2);
        client.create("/mine");
        read(client, 1);
        int second = client.create("/second");
        server.settle();
        server.connected().answer(TestClient.create(OpCode.CREATE, "/later", 0));
        client.received();
        taken(client);
        taken(client);
        assertThat(client.received()).endsWith("#" + second + " 0 /second", "Created /later");
    }

    @Test
    void aReadAheadOfAWriteOfItsOwnClientSeesNothingOfItHoweverLateItIsSent() {
        TestClient client = withData();
        client.answer(TestClient.create(OpCode.CREATE, "/a", 0));
        read(client, 2);
        client.create("/first");
        client.send(new Request.GetData("/a", false));
        client.send(TestClient.set("/a", 0));
        server.settle();
        client.received();
        taken(client);
        taken(client);
        assertThat(client.received()).anyMatch(word -> word.endsWith(" 0 x"));
    }

    /** Else a client could have a server keep thousands of answers. */
    @Test
    void readsAfterAWriteRunWhenTheyCanBeSent() {
        TestClient client = withData();
        client.create("/first");
        read(client, 10);
        server.settle();
        assertThat(answers(client)).isEqualTo(3);
        server.connected().answer(TestClient.set("/big", 0));
        taken(client);
        taken(client);
        assertThat(client.received()).hasSize(8).endsWith("#12 0 new");
    }

    @Test
    void aWriteWaitsWhileMuchIsToBeReadAheadOfIt() {
        TestClient client = withData();
        client.create("/first");
        read(client, 3);
        int second = client.create("/second");
        assertThat(server.outcomesToCome()).isEqualTo(1);
        server.settle();
        assertThat(answers(client)).isEqualTo(3);
        taken(client);
        taken(client);
        server.settle();
        assertThat(client.received()).endsWith("#" + second + " 0 /second");
    }

    @Test
    void windowsShrinkWhenManySlowReadersHoldCopiesOfSmallZnodes() {
        TestClient first = withData();
        first.answer(new Request.Create(
                OpCode.CREATE, "/small", Bytes.wrap(new byte[15 * KILO]), Acl.OPEN, 0, Request.Create.NO_TTL));
        int sum = 0;
        for (int i = 0; i < 50; i++) {
            TestClient slow = server.connected();
            for (int j = 0; j < 14; j++) {
                slow.send(new Request.GetData("/small", false));
            }
            sum += answers(slow);
        }
        assertThat(sum).isBetween(200, 340);
    }

    @Test
    void aSlowReaderCountsAsActive() {
        TestClient client = withData();
        read(client, 10);
        server.clientService.touches();
        for (int i = 0; i < 7; i++) {
            server.pass(4000);
            taken(client);
            assertThat(server.clientService.touches()).hasSize(1);
        }
        assertThat(client.received()).doesNotContain("closed");
    }

    @Test
    void anOversizedMultiReadIsRefused() {
        TestClient client = withData();
        List<Request> ops = Collections.nCopies(1000, new Request.GetData("/big", false));
        assertThat(client.err(new Request.MultiRead(ops))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(server.effects.stream().filter(Effect.CloseLink.class::isInstance))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-1, " + ErrorCode.BAD_ARGUMENTS, "0, " + ErrorCode.OK, "1, " + ErrorCode.OK})
    void theDataOfAMultiReadMayReachTheConfiguredLimit_andARefusalNamesIt(int spareBytes, int error) {
        int limitBytes = 3 * KILO + spareBytes;
        Server limited = new Server(
                Server.CONFIG.withBounds(ClientQueueLimits.DEFAULT.withMultiRead(MultiReadLimits.of(0, limitBytes))));
        limited.clientService.serve(limited.now(), limited);
        TestClient client = limited.connected();
        client.answer(new Request.SetData("/", Bytes.wrap(new byte[KILO]), -1));

        assertThat(client.err(new Request.MultiRead(Collections.nCopies(3, new Request.GetData("/", false)))))
                .isEqualTo(error);
        assertThat(limited.effects)
                .filteredOn(effect -> effect instanceof Effect.Trace trace
                        && trace.event() instanceof TraceEvent.Warning warning
                        && warning.text().contains("multiRead.maxResponseBytes=" + limitBytes))
                .hasSize(error == ErrorCode.OK ? 0 : 1);
    }
}
