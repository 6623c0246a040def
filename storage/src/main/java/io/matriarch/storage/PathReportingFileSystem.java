package io.matriarch.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Adds the file path to I/O errors, which the operating system often reports only as "Input/output error". One storage operation may touch
 * two disks, and the operator needs to know which one failed.
 */
final class PathReportingFileSystem extends ForwardingFileSystem {
    PathReportingFileSystem(FileSystem files) {
        super(files);
    }

    @Override
    public ReadableFile openForReading(String path) throws IOException {
        return new Reading(path, super.openForReading(path));
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new Writing(path, super.openForWriting(path));
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        at(directory, () -> super.forceDirectory(directory));
    }

    private static void at(String path, DiskWork work) throws IOException {
        try {
            work.run();
        } catch (IOException e) {
            throw named(path, e);
        }
    }

    private static IOException named(String path, IOException failure) {
        if (failure instanceof UnsupportedVolumeException) {
            return failure;
        }
        return new IOException(path + ": " + (failure.getMessage() == null ? failure : failure.getMessage()), failure);
    }

    private record Reading(String path, ReadableFile file) implements ReadableFile {
        @Override
        public long size() throws IOException {
            try {
                return file.size();
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            try {
                return file.read(position, target);
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void close() throws IOException {
            at(path, file::close);
        }
    }

    private record Writing(String path, WritableFile file) implements WritableFile {
        @Override
        public long size() throws IOException {
            try {
                return file.size();
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            try {
                file.write(position, source);
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void force() throws IOException {
            try {
                file.force();
            } catch (IOException e) {
                throw named(path, e);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            at(path, () -> file.truncate(size));
        }

        @Override
        public void close() throws IOException {
            at(path, file::close);
        }
    }
}
