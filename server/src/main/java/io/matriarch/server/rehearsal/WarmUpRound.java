package io.matriarch.server.rehearsal;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One round of the {@link JitWarmUp}: a temporary ensemble serves common requests and loses its leader. Compiled code omits the branches
 * that never ran, and is discarded when it needs one. Each round therefore includes the failover.
 */
final class WarmUpRound {
    private static final int WRITES_PER_BATCH = 50;
    private static final int BATCHES = 33;
    private static final int PIPELINED = 8;
    private static final int MAX_DATA_BYTES = 1024;
    private static final int EPHEMERAL = 1;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final String PARENT = "/warm-up";
    private static final String PATH = PARENT + "/data";

    private WarmUpRound() {}

    /** Runs one round, and releases all of its resources. Ends early if {@code mayContinue} returns false. */
    static void run(LoopbackEnsemble.@Nullable Tls tls, BooleanSupplier mayContinue)
            throws IOException, InterruptedException {
        try (LoopbackEnsemble ensemble = new LoopbackEnsemble(tls)) {
            int leader = ensemble.start();
            List<WarmUpClient> clients = new ArrayList<>();
            for (int i = 0; i < LoopbackEnsemble.SERVERS; i++) {
                clients.add(ensemble.connect((leader + i) % LoopbackEnsemble.SERVERS));
            }

            clients.get(0).call(create(PARENT, 0), create(PATH, 0));
            for (int batch = 0; batch < BATCHES; batch++) {
                if (!mayContinue.getAsBoolean()) {
                    return;
                }
                sendBatch(clients.get(batch % clients.size()));
            }
            ensemble.sendWords(leader);
            ensemble.kill(leader);
            for (WarmUpClient survivor : clients.subList(1, clients.size())) {
                survivor.call(new Request.SetData(PATH, Bytes.EMPTY, -1));
                survivor.call(new Request.CloseSession());
            }
        }
    }

    private static void sendBatch(WarmUpClient client) throws IOException {
        Request read = new Request.GetData(PATH, false);
        for (int i = 0; i < WRITES_PER_BATCH; i++) {
            client.call(new Request.SetData(PATH, Bytes.wrap(new byte[MAX_DATA_BYTES >> (i % 8)]), -1));
            client.call(read);
        }
        client.call(new Request.Ping());
        client.call(
                new Request.Sync(PATH), new Request.Exists(PATH, true), new Request.GetChildren(PARENT, true, false));
        client.call(create(PARENT + "/candidate-", EPHEMERAL_SEQUENTIAL));
        client.call(create(PARENT + "/lock", EPHEMERAL), new Request.Delete(PARENT + "/lock", -1));
        Request write = new Request.SetData(PATH, Bytes.EMPTY, -1);
        client.call(new Request.Multi(List.of(new Request.Check(PATH, -1), write)), new Request.GetData(PATH, true));
        client.call(Collections.nCopies(PIPELINED, write).toArray(Request[]::new));
    }

    private static Request create(String path, int flags) {
        return new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, flags, Request.Create.NO_TTL);
    }
}
