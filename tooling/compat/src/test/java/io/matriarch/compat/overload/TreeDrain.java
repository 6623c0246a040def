package io.matriarch.compat.overload;

import io.matriarch.harness.client.RejectedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.PartialListing;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.List;

/** Deletes the znodes of a trial through listings, as {@code deleteall} does, and checks that ordinary work resumes. */
final class TreeDrain {
    /** Enough to replace ZooKeeper's retained transactions and cached responses, which would burden the next seed. */
    private static final int RESUMED_ZNODES = 500;

    private TreeDrain() {}

    static void run(PipelineClient client) throws IOException {
        for (String group : client.children(Trial.ROOT)) {
            deleteWithChildren(client, Trial.ROOT + "/" + group);
        }
        client.call(Requests.create(Trial.ROOT + "/large", Requests.MAX_DATA_BYTES, Requests.PERSISTENT));
        client.pipeline(3 * RESUMED_ZNODES, i -> {
            String path = Requests.child(Trial.ROOT, i / 3, 1);
            return switch (i % 3) {
                case 0 -> Requests.create(path, 100, Requests.PERSISTENT);
                case 1 -> Requests.get(path);
                default -> new Request.GetChildren(path, false, true);
            };
        });
        deleteWithChildren(client, Trial.ROOT);
    }

    private static void deleteWithChildren(PipelineClient client, String parent) throws IOException {
        while (client.attempt(Requests.delete(parent)) == ErrorCode.NOT_EMPTY) {
            try {
                delete(client, parent, client.children(parent));
            } catch (RejectedException tooLarge) {
                List<String> names;
                do {
                    names = client.children(PartialListing.pathFor(parent));
                    delete(client, parent, names);
                } while (!names.isEmpty());
            }
        }
        if (client.attempt(new Request.Exists(parent, false)) != ErrorCode.NO_NODE) {
            throw new IllegalStateException("cannot delete " + parent);
        }
    }

    private static void delete(PipelineClient client, String parent, List<String> names) throws IOException {
        int nameBytes = names.stream().mapToInt(String::length).max().orElse(0);
        client.batch(names.size(), nameBytes, i -> Requests.delete(parent + "/" + names.get(i)));
    }
}
