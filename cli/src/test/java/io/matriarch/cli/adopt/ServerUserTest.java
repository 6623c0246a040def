package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerUserTest {
    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({
        "version-2, rwxr-xr-x, rwxrwx---",
        "version-2/log.1, rw-------, r--r-----",
        "matriarch.lock, rw-r--r--, rw-rw----",
        "myid, rw-------, r--r-----"
    })
    void missingPermission_isNamed(String name, String denied, String granted) throws IOException {
        chmod(data, "rwxrwxrwx");
        chmod(Files.createDirectory(data.resolve("version-2")), "rwxrwxrwx");
        Path path = data.resolve(name);
        if (Files.notExists(path)) {
            Files.createFile(path);
        }
        String group =
                Files.readAttributes(path, PosixFileAttributes.class).group().getName();
        ServerUser member = new ServerUser("another-user", Set.of(group));

        chmod(path, denied);
        assertThat(member.deniedIn(data)).anyMatch(line -> line.endsWith(path.toString()));
        chmod(path, granted);
        assertThat(member.deniedIn(data)).noneMatch(line -> line.contains(data.toString()));
        assertThat(new ServerUser("another-user", Set.of()).deniedIn(data))
                .anyMatch(line -> line.endsWith(path.toString()));
    }

    private static void chmod(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }
}
