package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.disk.NodeRecord;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class NodeDigestTest {
    @Test
    void coversThePathAtEveryLength() {
        NodeDigest digest = new NodeDigest();
        for (int length = 1; length < 5_000; length++) {
            String path = "/" + "n".repeat(length);
            byte[] data = new byte[length % 2 == 0 ? 10 : 3_000];
            CRC32 expected = new CRC32();
            expected.update(Bytes.utf8(path).toByteArray());
            expected.update(data);
            expected.update(new byte[60]);
            NodeRecord node = new NodeRecord(path, Bytes.wrap(data), -1, 0, 0, 0, 0, 0, 0, 0, 0, 0);
            assertThat(digest.of(node)).as("a name of %d bytes", length).isEqualTo(expected.getValue());
        }
    }

    /** Short data are gathered with the rest, and long ones are not. */
    @Test
    void isTheChecksumOfPathDataAndFields_atEveryLength() {
        byte[] data = new byte[5_000];
        new Random(1).nextBytes(data);
        NodeDigest digest = new NodeDigest();
        for (int length = 0; length < data.length; length++) {
            CRC32 expected = new CRC32();
            expected.update(new byte[] {'/', 'a'});
            expected.update(data, 1, length);
            expected.update(new byte[60]);
            NodeRecord node = new NodeRecord("/a", Bytes.wrap(data, 1, length), -1, 0, 0, 0, 0, 0, 0, 0, 0, 0);
            assertThat(digest.of(node)).as("%d bytes", length).isEqualTo(expected.getValue());
        }
    }
}
