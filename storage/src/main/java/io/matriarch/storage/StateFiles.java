package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file system that remembers the content of the small state files, such as the epochs and the ensemble ID (DISK-15). A state file is
 * any {@link AtomicFile} in the snapshot directory whose name has only letters, so a new one needs no registration.
 */
final class StateFiles extends ForwardingFileSystem {
    private static final Pattern NAME = Pattern.compile("[A-Za-z]+(\\.tmp)?");
    private static final int MAX_BYTES = 1 << 20;

    private final FileSystem disk;
    private final String prefix;

    /** The paths that storage has looked for. Other files in the directory belong to the operator. */
    private final Set<String> known = new TreeSet<>();

    /** The content by path. It is sorted, so that acceptedEpoch is rewritten before currentEpoch. */
    private final Map<String, Bytes> contents = new TreeMap<>();

    StateFiles(FileSystem disk, String directory) {
        super(disk);
        this.disk = disk;
        this.prefix = directory + "/";
    }

    /** Reads the files as recovery has left them. */
    void load() throws IOException {
        contents.clear();
        for (String path : known) {
            Bytes content = path.endsWith(DataDirLayout.TMP_SUFFIX) ? null : read(path);
            if (content != null) {
                contents.put(path, content);
            }
        }
    }

    /** Returns the paths of the files that are missing or have other content. */
    List<String> changed() throws IOException {
        List<String> paths = new ArrayList<>();
        for (Map.Entry<String, Bytes> file : contents.entrySet()) {
            if (!Objects.equals(file.getValue(), read(file.getKey()))) {
                paths.add(file.getKey());
            }
        }
        return paths;
    }

    /** Rewrites the changed files, and sets aside those that this server has not written. The caller fsyncs the directory. */
    void restore() throws IOException {
        for (String path : changed()) {
            if (disk.exists(path)) {
                FileCopy.whole(disk, path, FileCopy.unusedAsidePath(disk, path));
            }
            new AtomicFile(disk, prefix.substring(0, prefix.length() - 1), path.substring(prefix.length()))
                    .replace(ByteBuffer.wrap(
                            Objects.requireNonNull(contents.get(path)).toByteArray()));
        }
        for (String path : known) {
            if (!contents.containsKey(path)) {
                FileCopy.moveAside(disk, path);
            }
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        if (isStateFile(path)) {
            known.add(path);
        }
        return super.exists(path);
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        WritableFile file = super.openForWriting(path);
        if (!isStateFile(path)) {
            return file;
        }
        return new ForwardingFile(file) {
            /** An {@link AtomicFile} writes its whole content at once. */
            @Override
            public void write(long position, ByteBuffer source) throws IOException {
                byte[] content = new byte[source.remaining()];
                source.duplicate().get(content);
                super.write(position, source);
                contents.put(path, Bytes.wrap(content));
            }
        };
    }

    @Override
    public void rename(String from, String to) throws IOException {
        super.rename(from, to);
        Bytes content = contents.remove(from);
        if (content != null && isStateFile(to)) {
            known.add(to);
            contents.put(to, content);
        }
    }

    @Override
    public void delete(String path) throws IOException {
        super.delete(path);
        contents.remove(path);
    }

    private boolean isStateFile(String path) {
        String name = path.startsWith(prefix) ? path.substring(prefix.length()) : "";
        return NAME.matcher(name).matches() && !name.equals(DurableMarks.NAME);
    }

    private @Nullable Bytes read(String path) throws IOException {
        try (ReadableFile file = disk.openForReading(path)) {
            return FileCopy.read(file, 0, (int) Math.min(MAX_BYTES, file.size()));
        } catch (NoSuchFileException missing) {
            return null;
        }
    }
}
