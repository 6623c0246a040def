package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoundingWaitTest {
    /** A restored data directory has the marker of the epoch before its ensemble's first. An online restore has a later one. */
    @ParameterizedTest
    @CsvSource({"7, 1, 40000", "7, 90000, 90000", "7, 0, 0", "8, 4000, 4000", "9, 4000, 4000"})
    void extendsOnlyTheWaitOfARestoredDataDirectory(long markerEpoch, int storedMillis, int expectedMillis) {
        DataTree tree = new DataTree();
        LeaseWait.begin(tree, storedMillis);
        Zxid zxid = Zxid.ofRestored(markerEpoch);
        RestoredTree.mark(tree, zxid, 0);
        Recovered plain = new Recovered(tree, zxid, zxid, 0, 0, List.of(), zxid, 9, 9, true);

        FoundingWait.extend(
                new Recovered(
                        tree,
                        zxid,
                        zxid,
                        0,
                        0,
                        List.of(),
                        zxid,
                        9,
                        9,
                        true,
                        EnsembleId.ofRecovery(8, 1),
                        null,
                        plain.keeperMembers(),
                        plain.sessionSecret(),
                        plain.origin()),
                40_000);

        assertThat(LeaseWait.millis(tree)).isEqualTo(expectedMillis);
    }
}
