package io.matriarch.backup.agent;

import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The real file system without fsync. A hook runs before each change, and in the middle of each write, and may fail it. */
public final class TestDisk extends ForwardingFileSystem {
    public interface Hook {
        void before(boolean needsSpace) throws IOException;
    }

    private final Hook hook;

    public TestDisk(Hook hook) {
        super(new RealFileSystem());
        this.hook = hook;
    }

    public static TestDisk healthy() {
        return new TestDisk(needsSpace -> {});
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new ForwardingFile(super.openForWriting(path)) {
            @Override
            public void write(long position, ByteBuffer source) throws IOException {
                hook.before(true);
                int head = (int) (SECTOR_BYTES - position % SECTOR_BYTES);
                if (head < source.remaining()) {
                    super.write(position, source.slice(source.position(), head));
                    hook.before(true);
                }
                super.write(position, source);
            }

            @Override
            public void force() {}
        };
    }

    @Override
    public void rename(String from, String to) throws IOException {
        hook.before(false);
        super.rename(from, to);
    }

    @Override
    public void delete(String path) throws IOException {
        hook.before(false);
        super.delete(path);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        hook.before(false);
    }

    /** Returns a hash of each file below {@code directory}. */
    public static Map<Path, Integer> contentOf(Path directory) throws IOException {
        Map<Path, Integer> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                content.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return content;
    }
}
