package io.matriarch.core.zab.identity;

import io.matriarch.wire.Admissions;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes states without loss, apart from the numbering of the servers. Equal keys prove that two states are symmetric. A few symmetric
 * states get different keys, which only repeats work.
 */
final class StateKeys {
    private final byte[] buffer = new byte[2048];
    private int length;

    String of(ModelState state) {
        long[] ranked = new long[state.size()];
        Arrays.setAll(ranked, i -> (rank(state, state.server(i)) << 3) | i);
        Arrays.sort(ranked);
        int[] order = new int[ranked.length];
        Arrays.setAll(order, i -> (int) (ranked[i] & 7));
        length = 0;
        put(state.budget);
        put(state.createdIds);
        put((state.hasLostRecord ? 1 : 0) | (state.isMixed ? 2 : 0) | (state.hasAdoptedId ? 4 : 0));
        putHalves(state.electedAt.value());
        put(state.missedInGap);
        put(state.userWrites);
        put(state.zxids.length);
        for (long zxid : state.zxids) {
            putHalves(zxid);
        }
        put(state.acknowledged.length);
        for (int writes : state.acknowledged) {
            put(writes);
        }
        for (int i : order) {
            putServer(state, state.server(i));
            for (int other : order) {
                put(relation(state.server(i), other));
            }
        }
        return new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
    }

    /** A hash that does not depend on the numbering. */
    private long rank(ModelState state, ModelServer server) {
        length = 0;
        putServer(state, server);
        long hash = 0;
        for (int i = 0; i < length; i++) {
            hash = 131 * hash + buffer[i];
        }
        for (int i = 0; i < state.size(); i++) {
            long pair = 8191 * relation(server, i) + relation(state.server(i), server.index);
            hash += pair * pair * (1 + state.server(i).currentEpoch);
        }
        return hash;
    }

    private static long relation(ModelServer server, int other) {
        Admissions admissions = server.provenance.admissions();
        long directory = admissions.directories().getOrDefault(ServerSets.id(other), -1L) + 1;
        int isRecorded = admissions.voters().contains(ServerSets.id(other)) ? 2 : 0;
        int hasServed = ServerSets.has(server.servedVoters, other) ? 4 : 0;
        long counter = admissions
                        .directories()
                        .getOrDefault(new ServerId(ServerSets.id(other).value() ^ Long.MIN_VALUE), -1L)
                + 1;
        return 128 * (256 * directory + 16 * counter + server.departuresOf(other))
                + 8L * server.knownDisksOf(other)
                + hasServed
                + isRecorded
                + ((server.voters >> other) & 1);
    }

    private void putServer(ModelState state, ModelServer server) {
        Provenance provenance = server.provenance;
        put((state.leader == server.index ? 1 : 0)
                | (ServerSets.has(state.serving, server.index) ? 2 : 0)
                | (server.isWiped ? 4 : 0)
                | (provenance.admissions().isComplete() ? 8 : 0));
        put((server.hasCopyMark ? 1 : 0)
                | (server.isProvisional ? 2 : 0)
                | (server.isUnshared ? 4 : 0)
                | (server.wasRemoved ? 8 : 0)
                | (server.hasStaleRecord ? 16 : 0)
                | (ServerSets.has(state.lastVoters, server.index) ? 32 : 0)
                | (ServerSets.has(state.awaitingHolder, server.index) ? 64 : 0));
        put((server.wasAdmittedAsLost ? 32 : 0) + 8L * server.software.ordinal() + server.state.ordinal());
        put(server.directory);
        put(server.acceptedEpoch);
        put(server.currentEpoch);
        put(server.log);
        put(server.configVersion);
        put(server.history);
        put(server.parent);
        put(server.disk);
        put(server.heardDisks >> (4 * server.index));
        put(server.readmittedDisks);
        put(server.forgotten);
        putHalves(provenance.ensemble().value());
        putHalves(provenance.parent().value());
        putHalves(provenance.sharedUpTo().value());
        putHalves(provenance.start().value());
        put(server.mark.epoch() + 1);
        if (server.mark.epoch() >= 0) {
            putHalves(server.mark.sharedUpTo().value());
            put(server.mark.sharedEpoch());
            put(server.mark.kind().ordinal());
        }
    }

    private void putHalves(long value) {
        put(value >>> Integer.SIZE);
        put(value & 0xFFFF_FFFFL);
    }

    private void put(long value) {
        long rest = value;
        while ((rest >>> 7) != 0) {
            buffer[length++] = (byte) (rest | 128);
            rest >>>= 7;
        }
        buffer[length++] = (byte) rest;
    }
}
