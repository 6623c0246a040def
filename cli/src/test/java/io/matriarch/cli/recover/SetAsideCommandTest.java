package io.matriarch.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.disk.LogCommand;
import io.matriarch.cli.recover.Site.Run;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@VerifyTier
class SetAsideCommandTest {
    @TempDir
    Path directory;

    private static Run setAside(int exit, Object... arguments) {
        Run run = Site.run(new SetAsideCommand(), arguments);
        assertThat(run.exit()).as(run.text()).isEqualTo(exit);
        return run;
    }

    @Test
    void aServerWithOtherDataJoinsAndThePrintedCommandsUndoThat() throws Exception {
        try (Site site = new Site(directory.resolve("it's here"), 3, 0)) {
            Path link = Files.createSymbolicLink(
                    Files.createDirectory(site.logDir(1)).resolve("version-2"),
                    Files.createDirectory(directory.resolve("volume")));
            site.serve(1, 2);
            site.create(1, "/old");
            assertThat(setAside(1, site.zooCfg(1)).text()).contains("is running", "Nothing was changed");
            site.kill(1, 2);
            site.wipe(2);
            site.serve(2, 3);
            site.create(2, "/new");
            Map<Path, String> before = site.files(1);
            assertThat(setAside(0, site.zooCfg(1), "--dry-run").text()).contains("Would move", "former.1");
            assertThat(site.files(1)).isEqualTo(before);

            Run run = setAside(0, site.zooCfg(1));

            assertThat(run.text()).contains(link.resolve("former.1").toString());
            assertThat(setAside(0, site.zooCfg(1)).text()).contains("already empty");
            assertThat(link).isSymbolicLink();
            site.serve(1);
            assertThat(site.children(1)).containsExactly("new");

            site.kill(1, 2, 3);
            setAside(0, site.zooCfg(1));
            run.lines().stream()
                    .filter(line -> line.startsWith("find "))
                    .forEach(line -> ProcessCommand.shell(line).run().checked());
            before.keySet().removeIf(path -> !path.startsWith(site.dataDir(1).resolve("version-2")));
            assertThat(site.files(1)).containsAllEntriesOf(before);
            assertThat(Site.run(new LogCommand(), link).text()).contains("/old").doesNotContain("/new");
        }
    }

    @Test
    void aMissingDiskAndAServerWithoutPeersAreRefused() throws Exception {
        try (Site site = new Site(directory, 3, 0)) {
            assertThat(setAside(1, site.zooCfg(1)).text()).contains("mounted", "Nothing was changed");
            site.configure(1, site.members().subList(0, 1));
            assertThat(setAside(2, site.zooCfg(1)).text()).contains("no other server");
            assertThat(setAside(2, directory.resolve("none.cfg")).text()).contains("none.cfg");
        }
    }
}
