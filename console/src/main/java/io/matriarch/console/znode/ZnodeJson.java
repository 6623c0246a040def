package io.matriarch.console.znode;

import io.matriarch.wire.text.Hex;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Converts znodes to the API's JSON fields. Zxids and session ids are strings because many JSON parsers lack 64-bit integers. */
public final class ZnodeJson {
    private static final long CONTAINER = Long.MIN_VALUE;
    private static final int TTL = 0xff;

    private ZnodeJson() {}

    static void stat(ObjectNode node, Stat stat) {
        long owner = stat.getEphemeralOwner();
        String kind = owner == 0
                ? "persistent"
                : owner == CONTAINER ? "container" : owner >>> 56 == TTL ? "ttl" : "ephemeral";
        node.put("kind", kind)
                .put("session", kind.equals("ephemeral") ? Hex.of(owner) : null)
                .put("version", stat.getVersion())
                .put("size", stat.getDataLength())
                .put("children", stat.getNumChildren())
                .put("createdMillis", stat.getCtime())
                .put("changedMillis", stat.getMtime())
                .put("czxid", Hex.of(stat.getCzxid()))
                .put("mzxid", Hex.of(stat.getMzxid()))
                .put("pzxid", Hex.of(stat.getPzxid()))
                .put("childrenVersion", stat.getCversion())
                .put("aclVersion", stat.getAversion());
    }

    /** Adds the data as UTF-8 text if it is valid, otherwise as base64, and sets {@code encoding} accordingly. */
    public static void data(ObjectNode node, byte @Nullable [] data) {
        byte[] bytes = data == null ? new byte[0] : data;
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            node.put("data", text).put("encoding", "utf-8");
        } catch (CharacterCodingException e) {
            node.put("data", Base64.getEncoder().encodeToString(bytes)).put("encoding", "base64");
        }
    }
}
