package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A file system that keeps all changes in memory, on top of a file system that it only reads. This allows a dry run of the real recovery
 * code. Suitable only for a few small changes.
 */
public final class OverlayFileSystem implements FileSystem {
    private final FileSystem below;
    /** The modified files by path. A null value marks a deleted file; an absent path is unchanged. */
    private final Map<String, @Nullable Content> changed = new HashMap<>();

    /** Creates an overlay on {@code below}, which is never modified. */
    public OverlayFileSystem(FileSystem below) {
        this.below = below;
    }

    /** The content of a modified file: a prefix of the underlying file, with writes applied on top. */
    private static final class Content {
        private final @Nullable String origin;
        private final List<Write> writes = new ArrayList<>();
        private long originSize;
        private long size;

        Content(@Nullable String origin, long size) {
            this.origin = origin;
            this.originSize = size;
            this.size = size;
        }

        Content copy() {
            Content copy = new Content(origin, originSize);
            copy.writes.addAll(writes);
            copy.size = size;
            return copy;
        }

        private record Write(long position, Bytes bytes) {}

        void write(long position, ByteBuffer source) {
            byte[] bytes = new byte[source.remaining()];
            source.get(bytes);
            writes.add(new Write(position, Bytes.wrap(bytes)));
            size = Math.max(size, position + bytes.length);
        }

        void truncate(long length) {
            if (length >= size) {
                return;
            }
            size = length;
            originSize = Math.min(originSize, length);
            // The truncated part must read as zeros if the file grows again.
            writes.replaceAll(write -> new Write(write.position, upTo(write, length)));
        }

        private static Bytes upTo(Write write, long end) {
            return write.bytes.slice(0, (int) Math.max(0, Math.min(write.bytes.length(), end - write.position)));
        }

        /** Reads like {@link ReadableFile#read}. {@code file} is the open {@link #origin} file. */
        int read(@Nullable ReadableFile file, long position, ByteBuffer target) throws IOException {
            int length = (int) Math.max(0, Math.min(target.remaining(), size - position));
            byte[] bytes = new byte[length];
            int fromBelow = (int) Math.max(0, Math.min(length, originSize - position));
            if (file != null) {
                ByteBuffer old = ByteBuffer.wrap(bytes, 0, fromBelow);
                while (old.hasRemaining() && file.read(position + old.position(), old) > 0) {
                    // Read until the range is complete or the underlying file ends.
                }
            }
            for (Write write : writes) {
                long from = Math.max(position, write.position);
                long to = Math.min(position + length, write.position + write.bytes.length());
                if (from < to) {
                    int offset = write.bytes.offset() + (int) (from - write.position);
                    System.arraycopy(write.bytes.array(), offset, bytes, (int) (from - position), (int) (to - from));
                }
            }
            target.put(bytes);
            return length;
        }
    }

    @Override
    public void createDirectories(String directory) {
        // Not needed: a missing directory lists as empty and accepts new files.
    }

    @Override
    public List<String> list(String directory) throws IOException {
        TreeSet<String> names = new TreeSet<>(below.list(directory));
        String prefix = directory + "/";
        changed.forEach((path, content) -> {
            if (path.startsWith(prefix) && path.indexOf('/', prefix.length()) < 0) {
                String name = path.substring(prefix.length());
                if (content == null) {
                    names.remove(name);
                } else {
                    names.add(name);
                }
            }
        });
        return List.copyOf(names);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return changed.containsKey(path) ? changed.get(path) != null : below.exists(path);
    }

    @Override
    public ReadableFile openForReading(String path) throws IOException {
        if (!changed.containsKey(path)) {
            return below.openForReading(path);
        }
        Content content = changed.get(path);
        if (content == null) {
            throw new FileNotFoundException(path);
        }
        return new ReadableFile() {
            private final @Nullable ReadableFile old =
                    content.origin == null ? null : below.openForReading(content.origin);

            @Override
            public long size() {
                return content.size;
            }

            @Override
            public int read(long position, ByteBuffer target) throws IOException {
                return content.read(old, position, target);
            }

            @Override
            public void close() throws IOException {
                if (old != null) {
                    old.close();
                }
            }
        };
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        Content content = contentOf(path);
        changed.put(path, content);
        return new WritableFile() {
            @Override
            public long size() {
                return content.size;
            }

            @Override
            public void write(long position, ByteBuffer source) {
                content.write(position, source);
            }

            @Override
            public void truncate(long size) {
                content.truncate(size);
            }

            @Override
            public void force() {
                // The overlay is never durable.
            }

            @Override
            public void close() {
                // There is no resource to release.
            }
        };
    }

    private Content contentOf(String path) throws IOException {
        Content content = changed.get(path);
        if (content != null) {
            return content;
        }
        if (changed.containsKey(path) || !below.exists(path)) {
            return new Content(null, 0);
        }
        try (ReadableFile file = below.openForReading(path)) {
            return new Content(path, file.size());
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (!exists(from)) {
            throw new FileNotFoundException(from);
        }
        Content content = contentOf(from);
        changed.put(from, null);
        changed.put(to, content);
    }

    @Override
    public boolean cloneFile(String from, String to) throws IOException {
        if (!exists(from)) {
            throw new FileNotFoundException(from);
        }
        changed.put(to, contentOf(from).copy());
        return true;
    }

    @Override
    public boolean isSameDirectory(String first, String second) {
        return below.isSameDirectory(first, second);
    }

    @Override
    public void delete(String path) {
        changed.put(path, null);
    }

    @Override
    public void forceDirectory(String directory) {
        // The overlay is never durable.
    }
}
