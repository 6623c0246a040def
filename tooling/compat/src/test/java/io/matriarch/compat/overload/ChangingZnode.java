package io.matriarch.compat.overload;

import io.matriarch.wire.client.Request;
import java.io.IOException;

/** A large znode with a new reader for each version, so that waiting responses retain different versions. */
record ChangingZnode(int sizeBytes, int versions, Pace pace) implements Workload {
    static ChangingZnode draw(Choices choices) {
        return new ChangingZnode(
                choices.size(100_000, Requests.MAX_DATA_BYTES),
                choices.size(20, choices.oneIn(4) ? 300 : 150),
                choices.of(Pace.values()));
    }

    @Override
    public Task prepare(ClientGroup group) throws IOException {
        PipelineClient writer = group.open();
        Request write = Requests.set(group.path(), sizeBytes);
        Request read = Requests.get(group.path());
        writer.call(write);
        return () -> {
            for (PipelineClient reader : group.open(versions, pace)) {
                writer.call(write);
                if (pace == Pace.HEALTHY) {
                    group.start(() -> reader.call(read));
                } else {
                    group.startSlowReader(reader, pace, 1 + 5_000_000 / sizeBytes, i -> read);
                }
            }
        };
    }
}
