package io.matriarch.compat.overload;

import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Clients that send {@code sentPercent} of a large write at once, and the rest slowly or never. */
record SlowSenders(int clients, int sizeBytes, int sentPercent, Pace pace) implements Workload {
    static SlowSenders draw(Choices choices) {
        return new SlowSenders(
                choices.size(5, 200),
                choices.size(20_000, Requests.MAX_DATA_BYTES),
                choices.size(1, 99),
                choices.oneIn(2) ? Pace.SLOW : Pace.STALLED);
    }

    @Override
    public Task prepare(ClientGroup group) throws IOException {
        Request write = Requests.set(group.path(), sizeBytes);
        group.open().call(write);
        byte[] content =
                new ClientRequest(1, write.opcode(), write.encode()).encode().toByteArray();
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + content.length)
                .putInt(content.length)
                .put(content)
                .array();
        return () -> {
            for (PipelineClient client : group.open(clients, pace)) {
                group.startSlow(() -> send(group.trial(), client, frame));
            }
        };
    }

    private void send(Trial trial, PipelineClient client, byte[] frame) throws IOException, InterruptedException {
        try {
            OutputStream out = client.socket().getOutputStream();
            int sent = frame.length * sentPercent / 100;
            out.write(frame, 0, sent);
            while (trial.isLoadedAfter(Pace.STEP_MILLIS)) {
                int step = pace == Pace.SLOW ? Math.min(Pace.STEP_BYTES, frame.length - sent) : 0;
                out.write(frame, sent, step);
                sent += step;
            }
        } finally {
            client.disconnect();
        }
    }
}
