package io.matriarch.backup.subtree;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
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

/**
 * Writes a subtree file with one znode on each line. The file is readable by its owner only, and appears under its name only in
 * {@link #commit}, complete and fsynced. {@link #close} without a commit discards it.
 */
public final class SubtreeWriter implements Closeable {
    static final String FORMAT = "matriarch-subtree";
    static final int VERSION = 1;

    private final Path file;
    private final Path temporary;
    private final FileChannel channel;
    private final JsonGenerator json;

    private SubtreeWriter(Path file, Path temporary, FileChannel channel, String root) throws IOException {
        this.file = file;
        this.temporary = temporary;
        this.channel = channel;
        json = new JsonFactory().createGenerator(Channels.newOutputStream(channel));
        json.setPrettyPrinter(new LinePerZnode());
        json.writeStartObject();
        json.writeStringField("format", FORMAT);
        json.writeNumberField("version", VERSION);
        json.writeStringField("root", root);
        json.writeArrayFieldStart("znodes");
    }

    /** Starts a file for znodes at or below {@code root}. The commit replaces an existing file. */
    public static SubtreeWriter create(Path file, String root) throws IOException {
        Path target = file.toAbsolutePath();
        // The JDK creates a temporary file with permissions for its owner only.
        Path temporary = Files.createTempFile(target.getParent(), ".subtree", ".tmp");
        try {
            return new SubtreeWriter(target, temporary, FileChannel.open(temporary, StandardOpenOption.WRITE), root);
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** Appends a znode. A parent that the file contains must come before its children. */
    public void write(SavedZnode znode) throws IOException {
        json.writeStartObject();
        json.writeStringField("path", znode.path());
        writeData(znode.data());
        json.writeArrayFieldStart("acl");
        for (ACL entry : znode.acl()) {
            json.writeStartObject();
            json.writeStringField("scheme", entry.getId().getScheme());
            json.writeStringField("id", entry.getId().getId());
            json.writeStringField("perms", Permission.letters(entry.getPerms()));
            json.writeEndObject();
        }
        json.writeEndArray();
        if (znode.mode().isContainer()) {
            json.writeBooleanField("container", true);
        } else if (znode.mode().isTTL()) {
            json.writeNumberField("ttlMillis", znode.ttlMillis());
        }
        json.writeEndObject();
    }

    private void writeData(byte @Nullable [] data) throws IOException {
        if (data == null) {
            json.writeNullField("data");
            return;
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data))
                    .toString();
            json.writeStringField("data", text);
        } catch (CharacterCodingException e) {
            json.writeStringField("base64", Base64.getEncoder().encodeToString(data));
        }
    }

    /** Completes the file, fsyncs it and gives it its name. */
    public void commit() throws IOException {
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
        json.flush();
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

    /** Starts a line for each element of the outer array, so that grep and diff work on the file. */
    private static final class LinePerZnode extends MinimalPrettyPrinter {
        private static final long serialVersionUID = 1L;
        private static final int ZNODES_DEPTH = 2;

        @Override
        public void beforeArrayValues(JsonGenerator json) throws IOException {
            breakLine(json);
        }

        @Override
        public void writeArrayValueSeparator(JsonGenerator json) throws IOException {
            json.writeRaw(',');
            breakLine(json);
        }

        @Override
        public void writeEndArray(JsonGenerator json, int values) throws IOException {
            breakLine(json);
            json.writeRaw(']');
        }

        private static void breakLine(JsonGenerator json) throws IOException {
            if (json.getOutputContext().getNestingDepth() == ZNODES_DEPTH) {
                json.writeRaw('\n');
            }
        }
    }
}
