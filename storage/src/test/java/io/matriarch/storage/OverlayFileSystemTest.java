package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverlayFileSystemTest {
    private static final List<String> PATHS = List.of("/d/a", "/d/b", "/d/c", "/e/a");
    private static final int MAX_BYTES = 40;

    private static MemoryFileSystem filled() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        Random random = new Random(1);
        for (String path : PATHS.subList(0, 3)) {
            byte[] content = new byte[MAX_BYTES];
            random.nextBytes(content);
            files.put(path, content);
        }
        return files;
    }

    private static Map<String, List<Byte>> all(FileSystem files) throws IOException {
        Map<String, List<Byte>> found = new TreeMap<>();
        for (String directory : List.of("/d", "/e")) {
            for (String name : files.list(directory)) {
                found.put(directory + "/" + name, bytes(files, directory + "/" + name));
            }
        }
        return found;
    }

    private static List<Byte> bytes(FileSystem files, String path) throws IOException {
        List<Byte> bytes = new ArrayList<>();
        try (FileSystem.ReadableFile file = files.openForReading(path)) {
            ByteBuffer some = ByteBuffer.allocate(7);
            while (file.read(bytes.size(), some) > 0) {
                some.flip();
                while (some.hasRemaining()) {
                    bytes.add(some.get());
                }
                some.clear();
            }
            assertThat(file.size()).isEqualTo(bytes.size());
        }
        return bytes;
    }

    private static void change(FileSystem files, Random random) throws IOException {
        String path = PATHS.get(random.nextInt(PATHS.size()));
        int action = random.nextInt(6);
        if (action == 0) {
            files.delete(path);
        } else if (action == 1 && files.exists(path)) {
            files.rename(path, path.substring(0, 3) + "abc".charAt(random.nextInt(3)));
        } else {
            try (FileSystem.WritableFile file = files.openForWriting(path)) {
                if (action == 2) {
                    file.truncate(random.nextInt(MAX_BYTES));
                }
                byte[] written = new byte[1 + random.nextInt(9)];
                random.nextBytes(written);
                file.write(random.nextInt(MAX_BYTES), ByteBuffer.wrap(written));
            }
        }
    }

    @Test
    void changesShowAsIfTheyWereMade_andNothingBelowIsTouched() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            MemoryFileSystem below = filled();
            FileSystem overlay = new OverlayFileSystem(below);
            FileSystem changed = filled();
            Random first = new Random(seed);
            Random second = new Random(seed);
            for (int i = 0; i < 20; i++) {
                change(overlay, first);
                change(changed, second);
                assertThat(all(overlay)).as("seed %d, change %d", seed, i).isEqualTo(all(changed));
            }
            assertThat(all(below)).isEqualTo(all(filled()));
        }
    }

    @Test
    void copyKeptAside_isNotReadIntoMemory() throws IOException {
        MemoryFileSystem below = new MemoryFileSystem();
        below.put("/d/version-2/log.1", new byte[] {1, 2, 3});
        FileSystem files = new PathReportingFileSystem(new OverlayFileSystem(below));
        var log = new DataDirLayout(files, StorageOptions.in("/d")).logs().get(0);

        String aside = FileCopy.keepAside(files, log);
        try (FileSystem.WritableFile original = files.openForWriting(log.path())) {
            original.truncate(1);
            original.write(0, ByteBuffer.allocate(1));
        }
        // Only a copy that still reads from the disk shows this change.
        below.put(log.path(), new byte[] {1, 2, 4});

        assertThat(bytes(files, aside)).containsExactly((byte) 1, (byte) 2, (byte) 4);
    }
}
