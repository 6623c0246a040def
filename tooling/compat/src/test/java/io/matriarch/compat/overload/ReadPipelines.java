package io.matriarch.compat.overload;

import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;

/** Clients that each pipeline {@code depth} reads. A response has {@code items} values of {@code itemBytes}. */
record ReadPipelines(Kind kind, int items, int itemBytes, int clients, int depth, boolean betweenWrites, Pace pace)
        implements Workload {
    enum Kind {
        DATA,
        ACL,
        CHILDREN,
        EPHEMERALS,
        MULTI_DATA,
        MULTI_CHILDREN
    }

    private static final int LISTINGS_PER_MULTI = 4;

    static ReadPipelines draw(Choices choices, Pace pace) {
        Kind kind = choices.oneIn(4) ? Kind.DATA : choices.of(Kind.values());
        int itemBytes = switch (kind) {
            case DATA, ACL, MULTI_DATA -> choices.size(1000, Requests.MAX_DATA_BYTES);
            default -> choices.size(16, 1500);
        };
        int items = switch (kind) {
            case DATA, ACL -> 1;
            case MULTI_DATA -> choices.size(2, 12_000_000 / itemBytes);
            default -> choices.size(500, Math.min(20_000, (choices.oneIn(4) ? 12_000_000 : 3_000_000) / itemBytes));
        };
        int total = Math.min(20_000, choices.size(40, 400) * 1_000_000 / (items * (itemBytes + 20)));
        int clients = kind == Kind.EPHEMERALS
                ? 1
                : pace == Pace.HEALTHY ? choices.size(1, Math.min(total, 100)) : choices.size(8, 100);
        // A slow client must request more than the kernel buffers.
        int minDepth = pace == Pace.HEALTHY ? 1 : Math.min(2000, 2 + 5_000_000 / (items * itemBytes));
        return new ReadPipelines(
                kind, items, itemBytes, clients, Math.max(minDepth, total / clients), choices.oneIn(2), pace);
    }

    @Override
    public Task prepare(ClientGroup group) throws IOException {
        PipelineClient owner = group.open(kind == Kind.EPHEMERALS ? pace : Pace.HEALTHY);
        Request read = createTarget(owner, group.path());
        Request edge = betweenWrites ? Requests.set(group.path(), 0) : new Request.Exists(group.path(), false);
        IntFunction<Request> requests = i -> i == 0 || i > depth ? edge : read;
        return () -> {
            for (PipelineClient client : kind == Kind.EPHEMERALS ? List.of(owner) : group.open(clients, pace)) {
                if (pace == Pace.HEALTHY) {
                    group.start(() -> readAll(client, requests));
                } else {
                    group.startSlowReader(client, pace, depth + 2, requests);
                }
            }
        };
    }

    private void readAll(PipelineClient client, IntFunction<Request> requests) throws IOException {
        long before = client.responseBytes();
        client.pipeline(depth + 2, requests);
        long received = client.responseBytes() - before;
        if (received < 0.99 * depth * items * itemBytes) {
            throw new IllegalStateException("the responses are incomplete: " + received + " bytes");
        }
    }

    private Request createTarget(PipelineClient owner, String parent) throws IOException {
        String value = parent + "/value";
        switch (kind) {
            case DATA, MULTI_DATA -> owner.call(Requests.create(value, itemBytes, Requests.PERSISTENT));
            case ACL -> owner.call(Requests.create(value, 0, Requests.PERSISTENT, Requests.acl(0, itemBytes)));
            default -> {
                int flags = kind == Kind.EPHEMERALS ? Requests.EPHEMERAL : Requests.PERSISTENT;
                int count = kind == Kind.MULTI_CHILDREN ? items / LISTINGS_PER_MULTI + 1 : items;
                owner.batch(count, itemBytes, i -> Requests.create(Requests.child(parent, i, itemBytes), 0, flags));
            }
        }
        return switch (kind) {
            case DATA -> Requests.get(value);
            case ACL -> new Request.GetAcl(value);
            case CHILDREN -> new Request.GetChildren(parent, false, depth % 2 == 0);
            case EPHEMERALS -> new Request.GetEphemerals(parent);
            case MULTI_DATA -> new Request.MultiRead(Collections.nCopies(items, Requests.get(value)));
            case MULTI_CHILDREN ->
                new Request.MultiRead(Collections.nCopies(LISTINGS_PER_MULTI, Requests.list(parent)));
        };
    }
}
