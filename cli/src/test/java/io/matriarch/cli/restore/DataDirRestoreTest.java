package io.matriarch.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.cli.archive.LimitedVolume;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.core.tree.DataTree;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores into directories that one rename cannot fill. */
class DataDirRestoreTest {
    private final StringWriter text = new StringWriter();

    @TempDir
    private Path home;

    @Test
    void limitedVolume_warnsOnceButRealErrorsFail() throws IOException, InterruptedException {
        assertThatThrownBy(() -> restore(new LimitedVolume(LimitedVolume.BROKEN)))
                .hasMessage(LimitedVolume.BROKEN);
        restore(new LimitedVolume(LimitedVolume.UNSUPPORTED));
        assertThat(text.toString()).containsOnlyOnce("fsync of a directory").containsOnlyOnce("renaming a directory");
    }

    @Test
    void linkToAnEmptyDisk_staysALink() throws IOException, InterruptedException {
        Files.createDirectories(home.resolve("disk/lost+found"));
        Path link = Files.createSymbolicLink(home.resolve("version-2"), home.resolve("disk"));
        restore(new RealFileSystem());
        assertThat(link).isSymbolicLink();
    }

    private void restore(FileSystem volume) throws IOException, InterruptedException {
        PrintWriter out = new PrintWriter(text);
        new DataDirRestore(
                        volume,
                        home,
                        new RestoreOutput(out, new ProgressLine(out, false), new InterruptNotice("test", out), false))
                .run(new DataTree(), 5);
        assertThat(volume.list(home + "/version-2"))
                .containsExactly("acceptedEpoch", "currentEpoch", "ensembleId", "snapshot.500000000");
        assertThat(home.resolve("restore.tmp")).doesNotExist();
    }
}
