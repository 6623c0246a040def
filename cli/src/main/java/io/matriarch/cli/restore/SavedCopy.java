package io.matriarch.cli.restore;

import io.matriarch.cli.subtree.PlanPolicy;
import io.matriarch.cli.subtree.SavedZnode;
import io.matriarch.cli.subtree.SubtreeWriter;
import io.matriarch.storage.TextFileDecoder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file with the znodes that a subtree restore overwrites or deletes. It is created only if there are any. */
final class SavedCopy implements PlanPolicy.Copy, Closeable {
    private final Path file;
    private final String root;
    private @Nullable SubtreeWriter writer;

    SavedCopy(Path directory, String root) {
        this.file = RestoreOutput.unusedName(directory, ".json");
        this.root = root;
    }

    @Override
    public void save(SavedZnode znode) throws RestoreException {
        try {
            if (writer == null) {
                Files.createDirectories(file.getParent());
                writer = SubtreeWriter.create(file, root);
            }
            writer.write(znode);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Makes the file durable and returns it; null if nothing was saved. */
    @Nullable
    Path commit() throws RestoreException {
        if (writer == null) {
            return null;
        }
        try {
            writer.commit();
            return file;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private RestoreException failure(IOException e) {
        return new RestoreException(
                "Nothing was changed, because " + file + " cannot be written: " + TextFileDecoder.describeReadError(e)
                        + ". Choose a writable directory with free space as --save-dir.",
                e);
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }
}
