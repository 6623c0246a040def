package io.matriarch.harness.load;

import java.util.ArrayList;
import java.util.List;

/** Generates the request frames for the clients of a {@link Swarm}. */
public interface RequestGenerator {
    /**
     * Returns a complete frame. The caller fills in the xid.
     * @param client the index of the client
     * @param number the index of the request for this client, from 0
     */
    byte[] frame(int client, long number);

    /** Returns the number of requests that are always sent together. */
    default int together() {
        return 1;
    }

    /** Writes one znode. */
    static RequestGenerator write(String path, int payloadBytes) {
        byte[] frame = Frames.setData(path, new byte[payloadBytes]);
        return (client, number) -> frame;
    }

    /** Reads one znode. */
    static RequestGenerator read(String path) {
        byte[] frame = Frames.getData(path);
        return (client, number) -> frame;
    }

    /**
     * Reads and writes the children {@code c0}, {@code c1}, … of one znode.
     * @param writesInTen the number of writes per ten requests
     */
    static RequestGenerator mix(String parent, int children, int payloadBytes, int writesInTen) {
        byte[][] reads = new byte[children][];
        byte[][] writes = new byte[children][];
        for (int i = 0; i < children; i++) {
            reads[i] = Frames.getData(parent + "/c" + i);
            writes[i] = Frames.setData(parent + "/c" + i, new byte[payloadBytes]);
        }
        return (client, number) -> {
            int child = (int) ((client * 31L + number) % children);
            return (number + client) % 10 < writesInTen ? writes[child] : reads[child];
        };
    }

    /** Creates one znode. */
    static RequestGenerator create(String path, int payloadBytes) {
        byte[] frame = Frames.create(path, new byte[payloadBytes]);
        return (client, number) -> frame;
    }

    /** Creates a znode for each client. */
    static RequestGenerator createEach(String path) {
        return (client, number) -> Frames.create(path + client, new byte[0]);
    }

    /** Sets a watch on one znode. */
    static RequestGenerator watch(String path) {
        byte[] frame = Frames.watch(path);
        return (client, number) -> frame;
    }

    /** Sets watches on the children {@code c0}, {@code c1}, … of one znode. */
    static RequestGenerator watchChildren(String parent) {
        return (client, number) -> Frames.watch(parent + "/c" + number);
    }

    /** Creates an ephemeral child of {@code parent} for each client, and then sets a watch on that child. */
    static RequestGenerator join(String parent) {
        return (client, number) ->
                number == 0 ? Frames.createEphemeral(parent + "/" + client) : Frames.watch(parent + "/" + client);
    }

    /** Sends a sync, immediately followed by a read. */
    static RequestGenerator syncAndRead(String path) {
        byte[] sync = Frames.sync(path);
        byte[] read = Frames.getData(path);
        return new RequestGenerator() {
            @Override
            public byte[] frame(int client, long number) {
                return number % 2 == 0 ? sync : read;
            }

            @Override
            public int together() {
                return 2;
            }
        };
    }

    /** Enables linearizable reads for the client. Matriarch only. */
    static RequestGenerator linearizableReads() {
        return (client, number) -> Frames.auth("matriarch", "reads=linearizable");
    }

    /**
     * Creates the children {@code c0}, {@code c1}, … of one znode per client, with many creates per multi.
     * @param parent the parent's path, to which the client's index is appended
     * @param each the number of znodes per request
     * @param payloadBytes data size of each znode
     */
    static RequestGenerator createChildren(String parent, int each, int payloadBytes) {
        byte[] data = new byte[payloadBytes];
        return (client, number) -> {
            List<String> paths = new ArrayList<>();
            for (long i = number * each; i < (number + 1) * each; i++) {
                paths.add(parent + client + "/c" + i);
            }
            return Frames.createAll(paths, data);
        };
    }
}
