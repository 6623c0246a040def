package io.matriarch.admin.batch;

import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.MultiHeader;

/** The bodies of the batch operations (KEEPER-3), as records that ZooKeeper's client can send and receive. */
final class BatchRecords {
    private static final byte ALL_CHILDREN = 0;

    private BatchRecords() {}

    /** A record that is only written. */
    interface RequestBody extends Record {
        @Override
        default void deserialize(InputArchive in, String tag) {
            throw new UnsupportedOperationException("a client does not read requests");
        }
    }

    /** A record that is only read. */
    interface ResponseBody extends Record {
        @Override
        default void serialize(OutputArchive out, String tag) {
            throw new UnsupportedOperationException("a client does not write responses");
        }
    }

    /** The request of listRecursive and of removeRecursive. */
    static RequestBody recursive(String path, int limit) {
        return (out, tag) -> {
            out.writeString(path, "path");
            out.writeInt(limit, "limit");
        };
    }

    /** A multi of a version check and a removeRecursive. */
    static RequestBody checkedRemoval(String path, int version, int limit) {
        return (out, tag) -> {
            new MultiHeader(OpCode.CHECK, false, -1).serialize(out, tag);
            new CheckVersionRequest(path, version).serialize(out, tag);
            new MultiHeader(OpCode.REMOVE_RECURSIVE, false, -1).serialize(out, tag);
            recursive(path, limit).serialize(out, tag);
            new MultiHeader(-1, true, -1).serialize(out, tag);
        };
    }

    static RequestBody listWithData(String path, boolean withData) {
        return (out, tag) -> {
            out.writeString(path, "path");
            out.writeBool(false, "watch");
            out.writeByte(ALL_CHILDREN, "filter");
            out.writeBool(true, "withStat");
            out.writeBool(withData, "withData");
        };
    }

    /** The response to {@link #checkedRemoval}. */
    static final class FirstError implements ResponseBody {
        int code;

        @Override
        public void deserialize(InputArchive in, String tag) throws IOException {
            MultiHeader part = new MultiHeader();
            for (part.deserialize(in, tag); !part.getDone(); part.deserialize(in, tag)) {
                int error = part.getType() == -1 ? in.readInt("err") : 0;
                code = code == 0 ? error : code;
            }
        }
    }

    /** The response to listRecursive. */
    static final class Descendants implements ResponseBody {
        List<String> paths = List.of();

        @Override
        public void deserialize(InputArchive in, String tag) throws IOException {
            paths = strings(in);
        }
    }

    /** The response to {@link #listWithData}. */
    static final class Children implements ResponseBody {
        final Map<String, BatchClient.Child> byName = new HashMap<>();

        @Override
        public void deserialize(InputArchive in, String tag) throws IOException {
            List<String> names = strings(in);
            new Stat().deserialize(in, "parent");
            List<Stat> stats = new ArrayList<>();
            for (int left = in.readInt("stats"); left > 0; left--) {
                Stat stat = new Stat();
                stat.deserialize(in, "stat");
                stats.add(stat);
            }
            boolean hasData = in.readInt("data") > 0;
            for (int i = 0; i < names.size(); i++) {
                byName.put(names.get(i), new BatchClient.Child(stats.get(i), hasData ? in.readBuffer("data") : null));
            }
        }
    }

    private static List<String> strings(InputArchive in) throws IOException {
        List<String> strings = new ArrayList<>();
        for (int left = in.readInt("count"); left > 0; left--) {
            strings.add(in.readString("string"));
        }
        return strings;
    }
}
