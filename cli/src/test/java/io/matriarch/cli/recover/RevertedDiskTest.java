package io.matriarch.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.disk.LogCommand;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A disk from an old VM snapshot lets a quorum forget an acknowledged write. The last server that has it keeps a copy (DISK-R23). */
@Timeout(180)
@VerifyTier
class RevertedDiskTest {
    @TempDir
    Path directory;

    @Test
    void theForgottenWriteCanBeReadFromTheCopy() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            site.serve(1, 2, 3);
            site.create(1, "/shared");
            site.kill(1, 2, 3);
            ProcessCommand.shell("cp -R 2 image").in(directory).run().checked();
            site.serve(1, 2);
            site.create(1, "/forgotten");
            long epoch = site.status(1).currentEpoch();
            site.kill(1, 2);
            ProcessCommand.shell("rm -r 2 && mv image 2").in(directory).run().checked();
            site.serve(2, 3);
            while (site.status(2).currentEpoch() <= epoch) {
                site.kill(2, 3);
                site.serve(2, 3);
            }
            site.create(2, "/later");

            site.serve(1);

            assertThat(site.children(1)).containsExactly("later", "shared");
            try (Stream<Path> entries = Files.list(site.logDir(1).resolve("version-2"))) {
                assertThat(entries.filter(Files::isDirectory).map(copy -> Site.run(new LogCommand(), copy)))
                        .anyMatch(run -> run.exit() == 0 && run.text().contains("/forgotten"));
            }
        }
    }
}
