package io.matriarch.compat.overload;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** Clients that pipeline a random sequence of ZooKeeper's operations on a few shared znodes. */
record MixedOperations(int seed, int clients, int depth, int maxBytes, Pace pace) implements Workload {
    private static final int CONTAINER = 4;
    private static final int WITH_TTL = 5;
    private static final int ANY_WATCH = 3;
    private static final Set<Integer> ORDINARY_ERRORS =
            Set.of(ErrorCode.NO_NODE, ErrorCode.NODE_EXISTS, ErrorCode.NO_WATCHER);

    static MixedOperations draw(Choices choices) {
        int clients = choices.size(1, 40);
        int maxBytes = choices.size(100, Requests.MAX_DATA_BYTES);
        int total = Math.min(8000, 500_000_000 / maxBytes);
        return new MixedOperations(
                choices.below(1_000_000),
                clients,
                total / clients,
                maxBytes,
                choices.oneIn(4) ? Pace.SLOW : Pace.HEALTHY);
    }

    @Override
    public Task prepare(ClientGroup group) {
        return () -> {
            long next = seed;
            for (PipelineClient client : group.open(clients, pace)) {
                Choices choices = new Choices(next++);
                IntFunction<Request> requests = i -> request(choices, group.path());
                if (pace == Pace.HEALTHY) {
                    group.start(() -> client.pipeline(depth, requests, ORDINARY_ERRORS::contains));
                } else {
                    group.startSlowReader(client, pace, depth, requests);
                }
            }
        };
    }

    private Request request(Choices choices, String parent) {
        String path = Requests.child(parent, choices.below(8), 1);
        int size = choices.size(1, maxBytes);
        Bytes data = Requests.data(size);
        boolean watch = choices.oneIn(2);
        List<String> paths = List.of(path);
        return switch (choices.below(24)) {
            case 0 -> Requests.create(path, size, choices.below(2));
            case 1 -> Requests.create(path, size % 1000, Requests.SEQUENTIAL + choices.below(2));
            case 2 -> new Request.Create(OpCode.CREATE2, path, data, Acl.OPEN, 0, Request.Create.NO_TTL);
            case 3 ->
                new Request.Create(OpCode.CREATE_CONTAINER, path, data, Acl.OPEN, CONTAINER, Request.Create.NO_TTL);
            case 4 -> new Request.Create(OpCode.CREATE_TTL, path, data, Acl.OPEN, WITH_TTL, 3_600_000);
            case 5 -> Requests.delete(path);
            case 6 -> Requests.set(path, size);
            case 7 -> new Request.SetAcl(path, Requests.acl(size, size), -1);
            case 8 ->
                new Request.Multi(List.of(
                        new Request.Check(path, -1),
                        Requests.delete(path),
                        Requests.create(path, size, Requests.PERSISTENT)));
            case 9 -> new Request.MultiRead(List.of(Requests.get(path), Requests.list(parent), Requests.get(path)));
            case 10 -> new Request.Exists(path, watch);
            case 11 -> new Request.Exists(Requests.child(parent, 0, size), watch);
            case 12 -> new Request.GetChildren(parent, watch, choices.oneIn(2));
            case 13 -> new Request.GetAcl(path);
            case 14 -> new Request.GetEphemerals(parent);
            case 15 -> new Request.GetAllChildrenNumber(parent);
            case 16 -> new Request.AddWatch(watch ? parent : path, choices.below(2));
            case 17 -> new Request.CheckWatches(path, ANY_WATCH);
            case 18 -> new Request.RemoveWatches(path, ANY_WATCH);
            case 19 -> new Request.SetWatches(0, paths, paths, paths, paths, paths, true);
            case 20 -> new Request.WhoAmI();
            case 21 -> Requests.SYNC;
            default -> new Request.GetData(path, watch);
        };
    }
}
