package io.matriarch.compat.overload;

import io.matriarch.wire.Acl;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;

/** Clients that each pipeline {@code depth} writes of {@code sizeBytes}. The pace applies to reading the responses. */
record WritePipelines(Kind kind, int sizeBytes, int clients, int depth, Pace pace) implements Workload {
    enum Kind {
        DATA,
        ACL,
        CREATE_AND_DELETE,
        LONG_NAMES,
        MULTI
    }

    static WritePipelines draw(Choices choices) {
        Kind kind = choices.oneIn(4) ? Kind.DATA : choices.of(Kind.values());
        int sizeBytes = choices.size(100, Requests.MAX_DATA_BYTES);
        int megabytes = switch (kind) {
            case DATA, CREATE_AND_DELETE -> choices.size(8, 150);
            case ACL, LONG_NAMES -> choices.size(4, 30);
            case MULTI -> choices.size(2, 10);
        };
        int total = Math.min(10_000, megabytes * 1_000_000 / sizeBytes);
        int clients = choices.size(1, Math.min(total, 150));
        return new WritePipelines(
                kind, sizeBytes, clients, total / clients, choices.oneIn(5) ? Pace.STALLED : Pace.HEALTHY);
    }

    @Override
    public Task prepare(ClientGroup group) throws IOException {
        String parent = group.path();
        List<Acl> acl = kind == Kind.ACL ? Requests.acl(0, sizeBytes) : Acl.OPEN;
        group.open()
                .call(Requests.create(parent + "/value", kind == Kind.DATA ? sizeBytes : 0, Requests.PERSISTENT, acl));
        return () -> {
            List<PipelineClient> writers = group.open(clients, pace);
            for (int number = 0; number < clients; number++) {
                PipelineClient client = writers.get(number);
                IntFunction<Request> requests = requests(parent, number);
                if (pace == Pace.HEALTHY) {
                    group.start(() -> client.pipeline(depth, requests));
                } else {
                    group.startSlowReader(client, pace, depth, requests);
                }
            }
        };
    }

    private IntFunction<Request> requests(String parent, int client) {
        String value = parent + "/value";
        String own = Requests.child(parent, client, kind == Kind.LONG_NAMES ? sizeBytes : 1);
        return i -> switch (kind) {
            case DATA -> Requests.set(value, sizeBytes);
            case ACL -> new Request.SetAcl(value, Requests.acl(client * depth + i, sizeBytes), -1);
            case CREATE_AND_DELETE, LONG_NAMES ->
                i % 2 == 1
                        ? Requests.delete(own)
                        : Requests.create(own, kind == Kind.LONG_NAMES ? 0 : sizeBytes, Requests.PERSISTENT);
            case MULTI ->
                new Request.Multi(Collections.nCopies(sizeBytes / (value.length() + 21), Requests.set(value, 0)));
        };
    }
}
