package io.matriarch.storage;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files beside a server's configuration file {@code zoo.cfg} that hold the members as they are agreed and as they were
 * proposed last (SURFACE-2):
 *
 * <ul>
 *   <li>{@code zoo.cfg.dynamic.<hex version>}: an agreed configuration, its lines sorted, without a version line; at a server that is
 *       still to become a member its own line too, below a comment that says so
 *   <li>{@code zoo.cfg.dynamic.next}: a newer one that is only proposed, with its version line
 *   <li>{@code zoo.cfg}: names the agreed one; what that holds is taken out of it
 *   <li>{@code zoo.cfg.bak}: zoo.cfg as it was when it held the members itself
 * </ul>
 *
 * <p>Every file is replaced entirely or not at all, and one that another needs is durable before that one names it.
 */
public final class ConfigurationFiles {
    private static final String DYNAMIC = ".dynamic.";
    private static final String NEXT = "next";
    private static final String BACKUP = ".bak";
    private static final String TMP = ".tmp";
    /** What follows it in a file of members is only for the server whose file it is. */
    private static final String TO_JOIN = "# This server is no member yet, and starts with this line:";

    /** A longer file is no configuration: a thousand members with long names need less. */
    private static final int MAX_BYTES = 1 << 20;

    private final FileSystem files;
    private final String configFile;
    private final ServerId self;
    private final String directory;
    private long writtenVersion = -1;

    /**
     * @param configFile path of zoo.cfg, with its directory
     * @param self whose line may hold the client port that zoo.cfg must not repeat
     */
    public ConfigurationFiles(FileSystem files, String configFile, ServerId self) {
        this.files = new NamedFailures(files);
        this.configFile = configFile;
        this.self = self;
        this.directory = configFile.substring(0, Math.max(1, configFile.lastIndexOf('/')));
    }

    /** The configuration that was proposed and not known to be agreed when the server stopped; null if none was. */
    public @Nullable Configuration readNext() {
        return read(configFile + DYNAMIC + NEXT);
    }

    /** The configuration that zoo.cfg names, with the version in that name; null if zoo.cfg names none. */
    public @Nullable Configuration readAgreed() {
        try {
            String named =
                    files.exists(configFile) ? StaticFile.of(text(configFile)).dynamicFile() : null;
            Configuration agreed = named == null || !files.exists(named) ? null : parse(named, agreedText(named));
            return agreed == null ? null : agreed.withVersion(versionIn(named));
        } catch (IOException e) {
            throw new StorageException("reading " + configFile + " failed: " + e, e);
        }
    }

    /** Makes both durable; {@code lastSeen} is newer than {@code committed}, or the same. */
    void store(Configuration committed, Configuration lastSeen) throws IOException {
        boolean isPending = lastSeen.version() > committed.version();
        if (isPending) {
            replace(configFile + DYNAMIC + NEXT, lastSeen.text());
        }
        if (committed.version() > 0 && committed.version() != writtenVersion) {
            storeAgreed(committed);
            writtenVersion = committed.version();
        }
        if (!isPending && files.exists(configFile + DYNAMIC + NEXT)) {
            files.delete(configFile + DYNAMIC + NEXT);
            files.forceDirectory(directory);
        }
    }

    private void storeAgreed(Configuration committed) throws IOException {
        String dynamicFile = configFile + DYNAMIC + Long.toHexString(committed.version());
        Bytes before = files.exists(configFile) ? content(configFile) : Bytes.EMPTY;
        StaticFile zooCfg = StaticFile.of(SavedText.decode(before.toByteArray(), StandardCharsets.ISO_8859_1));
        String ownLine = committed.member(self) == null ? lineToJoinWith(zooCfg) : null;
        boolean listensOnAll = listensOnAll(zooCfg);
        replace(dynamicFile, dynamicText(committed) + (ownLine == null ? "" : "\n" + TO_JOIN + "\n" + ownLine));
        if (zooCfg.hasMembers()) {
            replace(configFile + BACKUP, before, true);
        }
        Member own = committed.member(self);
        boolean holdsClientPort = own != null && own.client() != null;
        String after = zooCfg.naming(dynamicFile, listensOnAll, holdsClientPort);
        replace(configFile, Bytes.wrap(StaticFile.escaped(after).getBytes(StandardCharsets.ISO_8859_1)), true);
    }

    /** Whether this server's own line, here or in the file that is named here, has a wildcard, which the agreed one has not. */
    private boolean listensOnAll(StaticFile zooCfg) throws IOException {
        String named = zooCfg.dynamicFile();
        return zooCfg.listensOnAll(self.toString())
                || (named != null
                        && files.exists(named)
                        && StaticFile.of(text(named)).listensOnAll(self.toString()));
    }

    /**
     * The line of this server where it is still to become a member; null if it was one, and is none any more.
     *
     * <p>Deviation: Apache's server that is to join loses its line, and cannot start again until somebody gives it one.
     */
    private @Nullable String lineToJoinWith(StaticFile zooCfg) throws IOException {
        String named = zooCfg.dynamicFile();
        if (named == null) {
            return zooCfg.lineOf(self.toString());
        }
        if (!files.exists(named)) {
            return null;
        }
        String members = text(named);
        boolean isToJoin = versionIn(named) == 0 || members.contains(TO_JOIN);
        return isToJoin ? StaticFile.of(members).lineOf(self.toString()) : null;
    }

    /** What the members agreed to, without the line of a server that is none yet. */
    private String agreedText(String path) throws IOException {
        String text = text(path);
        int end = text.indexOf(TO_JOIN);
        return end < 0 ? text : text.substring(0, end);
    }

    /** Compat: lines sorted, none for the version, which the name of the file holds. */
    private static String dynamicText(Configuration configuration) {
        List<String> lines = new ArrayList<>(configuration.text().lines().toList());
        lines.removeIf(line -> line.startsWith("version="));
        lines.sort(null);
        return String.join("\n", lines);
    }

    private static long versionIn(String path) {
        int dot = path.lastIndexOf('.');
        try {
            return path.contains(DYNAMIC) ? Long.parseLong(path.substring(dot + 1), 16) : 0;
        } catch (NumberFormatException e) {
            throw new StorageException(path + ": the file name must end with the version in hexadecimal", e);
        }
    }

    // --- files -------------------------------------------------------------------------------------------------------

    private @Nullable Configuration read(String path) {
        try {
            return files.exists(path) ? parse(path, text(path)) : null;
        } catch (IOException e) {
            throw new StorageException("reading " + path + " failed: " + e, e);
        }
    }

    private static Configuration parse(String path, String text) {
        try {
            return Configuration.parse(text);
        } catch (MalformedException e) {
            throw new StorageException(
                    path + " is not a valid configuration: " + e.getMessage()
                            + "; restore it, or copy the configuration from a running server",
                    e);
        }
    }

    private String text(String path) throws IOException {
        return SavedText.decode(content(path).toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private Bytes content(String path) throws IOException {
        try (FileSystem.ReadableFile file = files.openForReading(path)) {
            if (file.size() > MAX_BYTES) {
                throw new IOException(path + " has " + file.size() + " bytes; the limit is " + MAX_BYTES);
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {
                // Until the end.
            }
            return Bytes.wrap(bytes.array());
        }
    }

    private void replace(String path, String text) throws IOException {
        replace(path, Bytes.utf8(text), false);
    }

    /** @param isCopy whether it holds what stands in zoo.cfg, so that nobody else may read it */
    private void replace(String path, Bytes content, boolean isCopy) throws IOException {
        try (FileSystem.WritableFile tmp = files.openForWriting(path + TMP)) {
            tmp.truncate(0);
            // Before anything is in it: passwords may stand there.
            if (isCopy) {
                files.copyPermissions(configFile, path + TMP);
            }
            tmp.write(0, ByteBuffer.wrap(content.array(), content.offset(), content.length()));
            tmp.force();
        }
        files.rename(path + TMP, path);
        files.forceDirectory(directory);
    }
}
