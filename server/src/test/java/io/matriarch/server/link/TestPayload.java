package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** So many bytes that no socket takes them all at once, and that show what is lost or out of order. */
final class TestPayload {
    private static final int COUNT = 4_000_000;
    private static final int BATCH = 50_000;

    private TestPayload() {}

    /** On the event loop. */
    static void send(Outbox outbox) {
        for (int i = 0; i < COUNT; i++) {
            outbox.append(ByteBuffer.allocate(Integer.BYTES).putInt(i).array(), 0, Integer.BYTES);
            // Every other flush follows three batches, which exceed two chunks of the outbox.
            if (i % BATCH == BATCH - 1 && i / BATCH % 4 >= 2) {
                outbox.flush();
            }
        }
    }

    static void assertArriving(InputStream in) throws IOException {
        for (int batch = 0; batch < COUNT; batch += BATCH) {
            ByteBuffer numbers = ByteBuffer.wrap(in.readNBytes(BATCH * Integer.BYTES));
            for (int i = batch; i < batch + BATCH; i++) {
                assertThat(numbers.getInt() == i).as("number %d", i).isTrue();
            }
        }
    }
}
