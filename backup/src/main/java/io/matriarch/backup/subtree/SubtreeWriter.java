package io.matriarch.backup.subtree;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.Permission;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.MinimalPrettyPrinter;

/**
 * Writes a subtree file with one znode on each line. The file is readable by its owner only, and appears under its name only in
 * {@link #commit}, complete and fsynced. {@link #close} without a commit discards it.
 */
public final class SubtreeWriter implements Closeable {
    static final String FORMAT = "matriarch-subtree";
    static final int VERSION = 1;

    /** Adds the {@link Privacy}. Only a file that needs it has this version, which a release that would ignore it refuses. */
    static final int PRIVATE_VERSION = 2;

    private final Path file;
    private final Path temporary;
    private final FileChannel channel;
    private final JsonGenerator json;

    private SubtreeWriter(Path file, Path temporary, FileChannel channel, String root, @Nullable Privacy privacy)
            throws IOException {
        this.file = file;
        this.temporary = temporary;
        this.channel = channel;
        try {
            json = JsonFactory.builderWithJackson2Defaults()
                    .build()
                    .createGenerator(new LinePerZnodeContext(), Channels.newOutputStream(channel));
            json.writeStartObject();
            json.writeStringProperty("format", FORMAT);
            json.writeNumberProperty("version", privacy == null ? VERSION : PRIVATE_VERSION);
            json.writeStringProperty("root", root);
            if (privacy != null) {
                json.writeStringProperty("absoluteRoot", privacy.root());
                json.writeStringProperty("isolation", privacy.rules());
                json.writeStringProperty("origin", privacy.origin());
            }
            json.writeArrayPropertyStart("znodes");
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    /** Starts a file for znodes at or below {@code root}. The commit replaces an existing file. */
    public static SubtreeWriter create(Path file, String root) throws IOException {
        return create(file, root, new Privacy(root, IsolationPolicy.EMPTY));
    }

    /** Like {@link #create(Path, String)}, for znodes that may be private. */
    public static SubtreeWriter create(Path file, String root, Privacy privacy) throws IOException {
        Path target = file.toAbsolutePath();
        // The JDK creates a temporary file with permissions for its owner only.
        Path temporary = Files.createTempFile(target.getParent(), ".subtree", ".tmp");
        try {
            return new SubtreeWriter(
                    target,
                    temporary,
                    FileChannel.open(temporary, StandardOpenOption.WRITE),
                    root,
                    privacy.isRestricted() ? privacy : null);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** Appends a znode. A parent that the file contains must come before its children. */
    public void write(SavedZnode znode) throws IOException {
        try {
            writeZnode(znode);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private void writeZnode(SavedZnode znode) {
        json.writeStartObject();
        json.writeStringProperty("path", znode.path());
        writeData(znode.data());
        json.writeArrayPropertyStart("acl");
        for (ACL entry : znode.acl()) {
            json.writeStartObject();
            json.writeStringProperty("scheme", entry.getId().getScheme());
            json.writeStringProperty("id", entry.getId().getId());
            json.writeStringProperty("perms", Permission.letters(entry.getPerms()));
            json.writeEndObject();
        }
        json.writeEndArray();
        if (znode.mode().isContainer()) {
            json.writeBooleanProperty("container", true);
        } else if (znode.mode().isTTL()) {
            json.writeNumberProperty("ttlMillis", znode.ttlMillis());
        }
        json.writeEndObject();
    }

    private void writeData(byte @Nullable [] data) {
        if (data == null) {
            json.writeNullProperty("data");
            return;
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data))
                    .toString();
            json.writeStringProperty("data", text);
        } catch (CharacterCodingException e) {
            json.writeStringProperty("base64", Base64.getEncoder().encodeToString(data));
        }
    }

    /** Completes the file, fsyncs it and gives it its name. */
    public void commit() throws IOException {
        try {
            json.writeEndArray();
            json.writeEndObject();
            json.writeRaw('\n');
            json.flush();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
        channel.force(true);
        channel.close();
        // No warning: the file is complete, also on a volume that lacks an optional operation.
        FileSystem files = new TolerantFileSystem(new RealFileSystem(), warning -> {});
        files.rename(temporary.toString(), file.toString());
        files.forceDirectory(String.valueOf(file.getParent()));
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(temporary);
        }
    }

    /** Supplies the pretty printer, which a generator accepts only from its context. */
    private static final class LinePerZnodeContext extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new LinePerZnode();
        }
    }

    /** Starts a line for each element of the outer array, so that grep and diff work on the file. */
    private static final class LinePerZnode extends MinimalPrettyPrinter {
        private static final long serialVersionUID = 1L;
        private static final int ZNODES_DEPTH = 2;

        @Override
        public void beforeArrayValues(JsonGenerator json) {
            breakLine(json);
        }

        @Override
        public void writeArrayValueSeparator(JsonGenerator json) {
            json.writeRaw(',');
            breakLine(json);
        }

        @Override
        public void writeEndArray(JsonGenerator json, int values) {
            breakLine(json);
            json.writeRaw(']');
        }

        private static void breakLine(JsonGenerator json) {
            if (json.streamWriteContext().getNestingDepth() == ZNODES_DEPTH) {
                json.writeRaw('\n');
            }
        }
    }
}
