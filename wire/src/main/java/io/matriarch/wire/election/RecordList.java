package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/** Encodes a list of nonempty buffers, which may be longer than {@code jute.maxbuffer}: a count, and then each with its length. */
final class RecordList {
    private RecordList() {}

    static void encode(List<Bytes> records, JuteWriter out) {
        out.writeInt(records.size());
        records.forEach(out::writeBuffer);
    }

    static List<Bytes> decode(JuteReader in) {
        List<Bytes> records = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            int length = in.readInt();
            if (length < 1 || length > in.remaining()) {
                throw new MalformedException("invalid record length: " + length + " bytes", in.position());
            }
            records.add(in.readRaw(length));
        }
        return records;
    }
}
