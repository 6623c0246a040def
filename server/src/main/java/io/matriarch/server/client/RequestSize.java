package io.matriarch.server.client;

import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.client.OpCode;

/** Estimates the heap use of a request from its header, before the rest is read. */
record RequestSize(int frameBytes, int opcode) {
    /** The objects of one request, and the frame itself if that is at most {@link #TINY_BYTES} long. */
    static final int BASE_BYTES = 400;

    private static final int TINY_BYTES = 128;

    /** The use while the frame arrives. */
    long encodedBytes() {
        return BASE_BYTES + (frameBytes <= TINY_BYTES ? 0 : HeapEstimate.ofArray(frameBytes));
    }

    /** The use from decoding to the response. An operation of 40 bytes in a multi takes about 500, and a path of 14 in a list 70. */
    long decodedBytes() {
        long factor =
                switch (opcode) {
                    case OpCode.MULTI -> 12;
                    case OpCode.MULTI_READ, OpCode.SET_WATCHES, OpCode.SET_WATCHES2, OpCode.SET_ACL -> 5;
                    default -> 0;
                };
        return encodedBytes() + factor * frameBytes;
    }
}
