package io.matriarch.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads directories that ZooKeeper 3.9.5 wrote. */
class ZooKeeperArchiveTest {
    @ParameterizedTest
    @ValueSource(strings = {"gz", "plain", "snappy"})
    void loadsEveryStateThatAScanPasses(String kind, @TempDir Path directory) throws IOException {
        ApacheDirectory.copy(kind, directory);
        Archive archive = Archive.open(directory);
        Map<Zxid, Long> digests = new LinkedHashMap<>();
        archive.scan(new Archive.Visitor() {
            @Override
            public boolean visit(Txn txn, DataTree before) {
                return true;
            }

            @Override
            public void applied(Txn txn, DataTree after) {
                digests.put(txn.header().zxid(), after.digest());
            }
        });

        assertThat(archive.ranges()).singleElement().satisfies(range -> {
            assertThat(range.problem()).isNull();
            assertThat(digests).isNotEmpty().hasSize((int) range.transactions());
        });
        for (Map.Entry<Zxid, Long> state : digests.entrySet()) {
            assertThat(archive.resolve(new Moment.AtZxid(state.getKey()), true).zxid())
                    .isEqualTo(state.getKey());
            assertThat(archive.load(state.getKey()).digest()).isEqualTo(state.getValue());
        }
    }
}
