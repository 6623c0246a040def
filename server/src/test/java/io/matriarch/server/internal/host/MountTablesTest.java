package io.matriarch.server.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class MountTablesTest {
    @TempDir
    Path temporary;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    UUID=1 DIR/disk ext4 nofail 0 2   | /dev/a / ext4             | disk/zk    | disk
                    UUID=1 DIR/disk/ ext4 noauto      | /dev/a / ext4             | disk       | disk
                    UUID=1 DIR/disk ext4 defaults     | /dev/a / ext4             | link/zk    | disk
                    UUID=1 DIR/link ext4 defaults     | /dev/a / ext4             | link/zk    | disk
                    UUID=1 DIR/my\\040disk xfs rw     | /dev/a / ext4             | my disk/zk | my disk
                    UUID=1 DIR/disk ext4 defaults     | /dev/b DIR/disk ext4      | disk/zk    |
                    UUID=1 DIR/link ext4 defaults     | /dev/b DIR/disk ext4      | link/zk    |
                    UUID=1 DIR/disk ext4 defaults     | systemd-1 DIR/disk autofs | disk/zk    |
                    UUID=1 DIR/disk ext4 defaults     | /dev/a / ext4             | disk2/zk   |
                    UUID=1 DIR/disk/zk/old ext4 rw    | /dev/a / ext4             | disk/zk    |
                    '#UUID=1 DIR/disk ext4 defaults'  | /dev/a / ext4             | disk/zk    |
                    UUID=1 / ext4 defaults            | proc /proc proc           | disk/zk    |
                    UUID=1 none swap sw               | /dev/a / ext4             | disk/zk    |
                    UUID=1 DIR/disk ext4 defaults     |                           | disk/zk    |
                    """)
    void findsOnlyAMissingFileSystemAboveTheDirectory(String fstab, String mounts, String directory, String expected)
            throws IOException {
        Path dir = temporary.toRealPath();
        Files.createSymbolicLink(dir.resolve("link"), Files.createDirectory(dir.resolve("disk")));
        MountTables tables = new MountTables(dir.resolve("fstab"), List.of(), dir.resolve("mounts"));
        Files.writeString(tables.configured(), fstab.replace("DIR", dir.toString()));
        if (mounts != null) {
            Files.writeString(tables.current(), mounts.replace("DIR", dir.toString()));
        }
        assertThat(tables.unmountedAbove(dir.resolve(directory)))
                .isEqualTo(expected == null ? null : dir.resolve(expected));
    }

    /** A semicolon stands for a line break. The administrator's unit replaces the vendor's, and masks it if it is empty. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    [Mount];Where=DIR/disk;Type=xfs   |                | /dev/a / ext4        | true
                    [Mount]; Where = DIR/disk/ ;      |                | /dev/a / ext4        | true
                                                      | Where=DIR/disk | /dev/a / ext4        | true
                    ''                                | Where=DIR/disk | /dev/a / ext4        | false
                    [Mount];Where=DIR/disk            |                | /dev/b DIR/disk ext4 | false
                    [Mount];Where=DIR/disk;Type=tmpfs |                | /dev/a / ext4        | false
                    [Mount];#Where=DIR/disk           |                | /dev/a / ext4        | false
                    [Mount];Where=DIR/disk2           |                | /dev/a / ext4        | false
                    """)
    void mountUnitCountsLikeALineOfFstab(String own, String vendors, String mounts, boolean isMissing)
            throws IOException {
        Path dir = temporary.toRealPath();
        MountTables tables = new MountTables(
                dir.resolve("fstab"), List.of(dir.resolve("etc"), dir.resolve("lib")), dir.resolve("mounts"));
        Files.writeString(tables.current(), mounts.replace("DIR", dir.toString()));
        String[] units = {own, vendors};
        for (int i = 0; i < units.length; i++) {
            if (units[i] != null) {
                Path unit =
                        Files.createDirectory(tables.unitDirectories().get(i)).resolve("disk.mount");
                Files.writeString(unit, units[i].replace(';', '\n').replace("DIR", dir.toString()));
            }
        }
        assertThat(tables.unmountedAbove(dir.resolve("disk/zk"))).isEqualTo(isMissing ? dir.resolve("disk") : null);
    }
}
