package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.Inventory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadedCertificatesTest {
    @Test
    void responseThatIsNotJson_isAReason(@TempDir Path parent) throws IOException {
        Blueprint blueprint = new Blueprint(
                "id", false, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null,
                1 << 30);
        Path root = parent.resolve("ensemble");
        EnsembleDirectory.create(root, Inventory.of(blueprint, List.of("127.0.0.1")));
        Network network = new Network(null, 100, ClientAccess.plain(), (server, word) -> "starting");

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            assertThat(new LoadedCertificates(directory, network)
                            .whyOutdated(directory.inventory().members().getFirst()))
                    .contains("127.0.0.1", "starting");
        }
    }
}
