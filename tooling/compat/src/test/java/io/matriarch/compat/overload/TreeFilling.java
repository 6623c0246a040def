package io.matriarch.compat.overload;

import io.matriarch.harness.client.RejectedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.function.IntFunction;

/**
 * The data of another application: up to {@code znodes} znodes of one shape, and then znodes of {@code ballastBytes} up to a total of
 * {@code megabytes}. The ballast fills a heap with less CPU than small znodes do.
 */
record TreeFilling(int megabytes, Shape shape, int sizeBytes, int znodes, int ballastBytes) {
    enum Shape {
        TINY,
        LARGE,
        EPHEMERAL,
        LONG_NAMES,
        ACLS
    }

    /** More than the heap. The producer writes until it is rejected, and keeps retrying during the load. */
    static final int FULL = 300;

    private static final int OVERHEAD_BYTES = 150;
    private static final int ROUND_BYTES = 3_000_000;

    static TreeFilling draw(Choices choices) {
        int megabytes = switch (choices.below(6)) {
            case 0 -> 0;
            case 1 -> 1 + choices.below(30);
            case 2, 3 -> 30 + choices.below(56);
            default -> FULL;
        };
        Shape shape = choices.of(Shape.values());
        int sizeBytes = switch (shape) {
            case TINY, EPHEMERAL -> choices.size(1, 100);
            case LARGE -> choices.size(10_000, Requests.MAX_DATA_BYTES);
            case LONG_NAMES, ACLS -> choices.size(100, 100_000);
        };
        int znodes = shape == Shape.LARGE || choices.oneIn(shape == Shape.TINY ? 4 : 8)
                ? Integer.MAX_VALUE
                : Math.min(15_000, 10_000_000 / sizeBytes);
        int ballastBytes = megabytes == FULL ? choices.size(10_000, 300_000) : 10_000;
        return new TreeFilling(megabytes, shape, sizeBytes, znodes, ballastBytes);
    }

    boolean isFull() {
        return megabytes == FULL;
    }

    /** Returns a filling of exactly {@code count} znodes of this shape. The room that remains is too small for ballast. */
    TreeFilling withZnodes(int count) {
        return new TreeFilling(
                1 + count * (sizeBytes + OVERHEAD_BYTES) / 1_000_000, shape, sizeBytes, count, 1_000_000);
    }

    void fill(ClientGroup group) throws IOException {
        PipelineClient client = group.open();
        String parent = group.path();
        int totalBytes = megabytes * 1_000_000;
        int shaped = Math.min(znodes, totalBytes / (sizeBytes + OVERHEAD_BYTES));
        int ballast = (totalBytes - shaped * (sizeBytes + OVERHEAD_BYTES)) / (ballastBytes + OVERHEAD_BYTES);
        if (shape == Shape.EPHEMERAL && shaped > 0 && ballast == 0) {
            group.trial().closeLast(client);
        }
        try {
            createAll(client, shaped, sizeBytes, i -> shaped(parent, i));
            createAll(
                    client,
                    ballast,
                    ballastBytes,
                    i -> Requests.create(parent + "/b" + i, ballastBytes, Requests.PERSISTENT));
        } catch (RejectedException e) {
            group.trial().count("tree full");
            if (!isFull()) {
                throw e;
            }
            topUp(client, parent);
            group.trial()
                    .startBackground(() -> group.run(() -> {
                        while (group.trial().isLoadedAfter(20)) {
                            topUp(client, parent);
                        }
                    }));
        }
    }

    /** Takes all the room that is left. */
    private void topUp(PipelineClient client, String parent) throws IOException {
        int flags = Requests.SEQUENTIAL | (shape == Shape.EPHEMERAL ? Requests.EPHEMERAL : Requests.PERSISTENT);
        for (int dataBytes : new int[] {50_000, 2000, 100, 0}) {
            while (client.attempt(Requests.create(parent + "/job-", dataBytes, flags)) == ErrorCode.OK) {
                // Continue until the server rejects this size.
            }
        }
    }

    private Request shaped(String parent, int number) {
        // The names of Curator's recipes have about 55 bytes.
        String path = Requests.child(parent, number, shape == Shape.LONG_NAMES ? sizeBytes : 55);
        return switch (shape) {
            case TINY, LARGE -> Requests.create(path, sizeBytes, Requests.PERSISTENT);
            case EPHEMERAL -> Requests.create(path, sizeBytes, Requests.EPHEMERAL);
            case LONG_NAMES -> Requests.create(path, 0, Requests.PERSISTENT);
            case ACLS -> Requests.create(path, 0, Requests.PERSISTENT, Requests.acl(number, sizeBytes));
        };
    }

    private static void createAll(PipelineClient client, int count, int payloadBytes, IntFunction<Request> creates)
            throws IOException {
        int round = ROUND_BYTES / (payloadBytes + OVERHEAD_BYTES);
        for (int at = 0; at < count; at += round) {
            int first = at;
            client.batch(Math.min(round, count - at), payloadBytes, i -> creates.apply(first + i));
        }
    }
}
