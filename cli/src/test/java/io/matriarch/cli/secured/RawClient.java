package io.matriarch.cli.secured;

import java.io.IOException;
import java.util.List;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.proto.RequestHeader;

/** ZooKeeper's client, which can also send any opcode. */
final class RawClient extends ZooKeeper {
    RawClient(String servers, ZKClientConfig config) throws IOException {
        super(servers, 60_000, event -> {}, config);
    }

    /** Sends a request whose body consists of the fields, and returns the code of the response. */
    KeeperException.Code send(int opcode, List<Object> fields) throws InterruptedException {
        Record body = new Record() {
            @Override
            public void serialize(OutputArchive out, String tag) throws IOException {
                for (Object field : fields) {
                    write(out, field);
                }
            }

            @Override
            public void deserialize(InputArchive in, String tag) {
                throw new UnsupportedOperationException();
            }
        };
        return KeeperException.Code.get(cnxn.submitRequest(new RequestHeader(0, opcode), body, null, null)
                .getErr());
    }

    private static void write(OutputArchive out, Object field) throws IOException {
        if (field instanceof String text) {
            out.writeString(text, "");
        } else if (field instanceof Integer number) {
            out.writeInt(number, "");
        } else if (field instanceof Long number) {
            out.writeLong(number, "");
        } else if (field instanceof Boolean flag) {
            out.writeBool(flag, "");
        } else {
            out.writeRecord((Record) field, "");
        }
    }

    @Override
    public synchronized void close() {
        try {
            super.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
