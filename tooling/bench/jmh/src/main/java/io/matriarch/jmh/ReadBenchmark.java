package io.matriarch.jmh;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures a getData in the core, from frame to reply, with and without the isolation of 100 applications. It excludes sockets and TLS. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class ReadBenchmark {
    private static final String PATH = "/application42/config/database";
    private static final Bytes FRAME =
            new ClientRequest(1, OpCode.GET_DATA, new Request.GetData(PATH, false).encode()).encode();

    @Param({"ENFORCED", "ISOLATED"})
    public AclChecks checks = AclChecks.ENFORCED;

    private Server server = Server.serving();
    private TestClient client = server.connected();

    /** Connects the owner of one subtree. */
    @Setup
    public void connect() {
        ZnodeConfig config =
                ZnodeConfig.DEFAULT.withAclChecks(checks).withSchemes(AclSchemes.DEFAULT.with("x509", id -> true));
        server = new Server(Server.CONFIG.withAccess(null, config));
        server.hasFastReaders = true;
        server.clientService.serve(server.now(), server);
        client = new TestClient(server, "10.0.0.1", List.of(new Id("x509", "CN=application42")), 0);
        client.connect(10_000);
        // The leader of this fixture does not isolate, so it accepts the policy from any client.
        create(
                IsolationPolicy.PATH,
                IntStream.range(0, 100)
                        .mapToObj(n -> "private /application" + n + " x509:CN=application" + n + "\n")
                        .collect(Collectors.joining()));
        List.of("/application42", "/application42/config", PATH).forEach(path -> create(path, "x".repeat(100)));
    }

    private void create(String path, String data) {
        client.answer(new Request.Create(OpCode.CREATE, path, Bytes.utf8(data), Acl.OPEN, 0, Request.Create.NO_TTL));
    }

    /** Reads 100 bytes. */
    @Benchmark
    public Effect getData() {
        server.effects.clear();
        client.frame(FRAME);
        if (server.outcomesToCome() > 0) {
            server.settle();
        }
        for (Effect effect : server.effects) {
            if (effect instanceof Effect.SendReply sent && sent.reply().err() == ErrorCode.OK) {
                return effect;
            }
        }
        throw new IllegalStateException("the read has failed: " + server.effects);
    }
}
