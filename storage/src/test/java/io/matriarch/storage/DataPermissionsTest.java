package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DataPermissionsTest {
    private static final int SETGID = octal("2000");

    @TempDir
    private Path root;

    private final List<String> warnings = new ArrayList<>();

    private static int octal(String digits) {
        return Integer.parseInt(digits, 8);
    }

    private static int modeOf(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode") & octal("7777");
    }

    private static Path withMode(Path path, int mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", mode);
    }

    @Test
    void newData_getsWhatTheUmaskAllowsExceptForOthers() throws IOException {
        int usualDirectory = modeOf(Files.createDirectory(root.resolve("usual")));
        int usualFile = modeOf(Files.createFile(root.resolve("usual/file")));
        for (FileSystem files : List.of(new RealFileSystem(), InheritedOwner.on(new RealFileSystem()))) {
            Path parent = Files.createTempDirectory(root, "").resolve("parent");
            files.createDirectories(parent + "/version-2");
            files.openForWriting(parent + "/version-2/log.1").close();

            assertThat(modeOf(parent)).isEqualTo(usualDirectory);
            assertThat(modeOf(parent.resolve("version-2"))).isEqualTo(usualDirectory & ~7);
            assertThat(modeOf(parent.resolve("version-2/log.1"))).isEqualTo(usualFile & ~7);
        }
    }

    @Test
    void existingData_losesOnlyTheAccessOfOthers() throws IOException {
        Random random = new Random(1);
        Map<Path, Integer> before = new HashMap<>();
        for (String name : List.of("version-2", "version-2/former.1", "aside.version-2", "removed.20260101T000000")) {
            Path directory = Files.createDirectory(root.resolve(name));
            before.put(directory, modeOf(withMode(directory, SETGID | octal("705") | random.nextInt(64))));
            for (int i = 0; i < 20; i++) {
                Path file = Files.createFile(directory.resolve("log." + i));
                before.put(file, modeOf(withMode(file, octal("400") | random.nextInt(512))));
            }
        }

        DataPermissions.restrictExisting(root, warnings::add);

        for (Map.Entry<Path, Integer> entry : before.entrySet()) {
            assertThat(modeOf(entry.getKey())).as("%s", entry.getKey()).isEqualTo(entry.getValue() & ~7);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void filesThatAreNotData_keepTheirModes() throws IOException {
        int open = octal("755");
        Path disk = withMode(Files.createDirectory(root.resolve("disk")), open);
        Path dataDir = Files.createDirectory(root.resolve("data"));
        Files.createSymbolicLink(dataDir.resolve("version-2"), disk);
        Path foreign = Files.createFile(root.resolve("foreign"));
        Files.createSymbolicLink(disk.resolve("link"), foreign);
        List<Path> others = List.of(
                dataDir,
                foreign,
                Files.createFile(dataDir.resolve("myid")),
                Files.createFile(disk.resolve("matriarch.lock")));
        for (Path path : others) {
            withMode(path, open);
        }

        DataPermissions.restrictExisting(dataDir, warnings::add);

        assertThat(modeOf(disk)).isEqualTo(octal("750"));
        assertThat(others).allSatisfy(path -> assertThat(modeOf(path)).isEqualTo(open));
    }
}
