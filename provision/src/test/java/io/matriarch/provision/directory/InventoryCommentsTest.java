package io.matriarch.provision.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryCommentsTest {
    private static final String HEAP = "\"heap\" : \"2g\", // für \"peaks\" }";

    @TempDir
    Path parent;

    private Path root;
    private Path file;

    @BeforeEach
    void createAndEdit() throws IOException {
        root = parent.resolve("ensemble");
        file = root.resolve(InventoryFile.NAME);
        Blueprint blueprint = new Blueprint(
                "id", false, 1, 2, 3, 4, null, null, List.of(), List.of(), Map.of(), null, List.of(), false, null,
                1 << 30);
        EnsembleDirectory.create(root, Inventory.of(blueprint, List.of("zk1")));
        Files.writeString(
                file,
                Files.readString(file)
                                .replace("\"heap\" : null,", HEAP)
                                .replace("\"jvmOptions\" : [ ]", "\"jvmOptions\" : [ \"-Durl=http://a/*\", ]")
                                .replace("\"host\" : \"zk1\"", "/* rack\n 7 */ \"host\" : \"zk1\"")
                        + "// the end");
    }

    @Test
    void aRewrite_keepsTheBlueprintsText_andMovesOtherCommentsToTheTop() throws IOException {
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            assertThat(directory.inventory().blueprint().jvmOptions()).containsExactly("-Durl=http://a/*");
            directory.save(directory.inventory().withHost("zk2"));
        }
        String text = Files.readString(file);
        assertThat(text).startsWith("/* rack\n 7 */\n// the end\n{").contains(HEAP, "zk2");

        EnsembleDirectory.open(root).close();
        assertThat(file).hasContent(text);
    }

    @Test
    void aChangedBlueprint_movesAllCommentsToTheTop() throws IOException {
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            directory.save(directory
                    .inventory()
                    .with(directory.inventory().blueprint().with(List.of(), Map.of(), "4g", List.of())));
        }

        assertThat(Files.readString(file)).startsWith("/* rack\n 7 */\n// the end\n// für \"peaks\" }\n{");
        assertThat(EnsembleDirectory.openToRead(root).inventory().blueprint().heap())
                .isEqualTo("4g");
    }

    @Test
    void anEditDuringACommand_isNotOverwritten() throws IOException {
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            String edited = Files.readString(file).replace("2g", "3g");
            Files.writeString(file, edited);

            assertThatThrownBy(() -> directory.save(directory.inventory()))
                    .hasMessageContainingAll("ensemble.json", "edited");
            assertThat(file).hasContent(edited);
        }
    }

    @Test
    void aComment_isNoRevision() throws IOException {
        Revisions before;
        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            before = directory.revisions();
        }
        Files.writeString(file, Files.readString(file).replace("peaks", "Mondays"));

        try (EnsembleDirectory directory = EnsembleDirectory.open(root)) {
            assertThat(directory.revisions()).isEqualTo(before);
        }
    }
}
