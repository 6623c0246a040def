package io.matriarch.compat.overload;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import java.io.IOException;

/** Many sessions with an identity and a watch each, which may all reconnect. */
record ManyConnections(int sessions, int identityBytes, boolean reconnects) implements Workload {
    private static final int THREADS = 20;

    static ManyConnections draw(Choices choices) {
        int sessions = choices.size(200, choices.oneIn(4) ? 6000 : 1500);
        return new ManyConnections(sessions, choices.size(8, 10_000_000 / sessions), choices.oneIn(2));
    }

    @Override
    public Task prepare(ClientGroup group) {
        return () -> {
            for (int i = 0; i < THREADS; i++) {
                group.start(() -> connect(group));
            }
        };
    }

    private void connect(ClientGroup group) throws IOException {
        Request login = new Request.Auth(0, "digest", Bytes.utf8("u".repeat(identityBytes) + ":password"));
        for (PipelineClient client : group.open(sessions / THREADS, Pace.HEALTHY)) {
            if (reconnects && !client.connect(Pace.HEALTHY)) {
                throw new IllegalStateException("an idle session was closed");
            }
            client.call(login);
            client.call(new Request.Exists(group.path(), true));
        }
    }
}
