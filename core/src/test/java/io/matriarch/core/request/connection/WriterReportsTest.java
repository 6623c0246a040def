package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.SessionWriter;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriterReportsTest {
    private final Server server = new Server(Server.CONFIG.withWriterReports(true));

    @BeforeEach
    void serve() {
        server.clientService.serve(server.now(), server);
    }

    private List<SessionWriter> reports() {
        server.settle();
        return server.effects.stream()
                .filter(Effect.RecordWriter.class::isInstance)
                .map(effect -> ((Effect.RecordWriter) effect).writer())
                .toList();
    }

    @Test
    void aSessionThatOnlyReadsIsNotReported() {
        TestClient client = server.connected();
        client.send(new Request.Exists("/", false));
        client.send(new Request.Sync("/"));
        client.send(OpCode.CLOSE_SESSION, Bytes.EMPTY);

        assertThat(reports()).isEmpty();
    }

    @Test
    void reportsTheFirstWriteAndTheFirstAfterAuthentication_withoutTheHash() {
        TestClient client = server.connected();
        int first = client.create("/a");
        client.create("/b");
        client.auth("digest", "ann:secret");
        int authenticated = client.create("/c");
        client.create("/d");

        assertThat(reports()).extracting(SessionWriter::xid).containsExactly(first, authenticated);
        assertThat(reports().get(1).identities()).contains(new Id("digest", "ann"));
    }

    @Test
    void repeatsAConnectionThatKeepsWriting() {
        TestClient client = server.connected();
        for (int second = 0; second < 70; second++) {
            client.create("/a");
            server.settle();
            server.pass(1000);
        }

        assertThat(reports()).extracting(SessionWriter::isRepeat).containsExactly(false, true);
    }
}
