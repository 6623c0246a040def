package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.ensemble.PolicyDraft.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyUpdateTest {
    /** Release 0.3.0 recorded no certificates. The directory of {@code init --from} has a new one, and can lack the revocation. */
    @ParameterizedTest
    @CsvSource({"100, false, UNKNOWN", "100, true, ACTIVE", "99999999999, false, REVOKED"})
    void aCertificateFromAfterARevocation_countsOnlyIfTheDirectoryKnewOfIt(
            long upToSeconds, boolean isRecorded, Validity expected, @TempDir Path parent) throws IOException {
        Blueprint blueprint = new Blueprint(
                "id", true, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null,
                1 << 30);
        String revocation = "revoked " + upToSeconds + " x509:CN=reports";
        List<String> recorded = isRecorded ? List.of(revocation) : List.of();
        App app = new App("reports", App.Kind.APP, "/reports", null, false, recorded, App.Share.UNLIMITED);
        Path root = parent.resolve("ensemble");
        EnsembleDirectory.create(root, Inventory.of(blueprint, List.of("zk1")).with(app));
        PolicyZnode stored = new PolicyZnode("private /reports x509:CN=reports\n" + revocation, new Stat());

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            assertThat(PolicyUpdate.draftOf(stored, directory).validityOf("reports"))
                    .isEqualTo(expected);
        }
    }
}
