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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files next to {@code zoo.cfg} that store the committed and the last proposed membership (SURFACE-2).
 *
 * <ul>
 *   <li>{@code zoo.cfg.dynamic.<hex version>}: a committed configuration, sorted and without a version line. A server that has yet to join
 *       appends its own line below a marker comment.
 *   <li>{@code zoo.cfg.dynamic.next}: a newer, proposed configuration, with its version line.
 *   <li>{@code zoo.cfg}: refers to the committed file. Settings that the committed file contains are removed from it.
 *   <li>{@code zoo.cfg.bak}: the last zoo.cfg that listed the members itself.
 *   <li>{@code zoo.cfg.former}: the zoo.cfg from before the last recovery from a lost quorum.
 * </ul>
 *
 * <p>Every file is replaced atomically, and is durable before another file refers to it.
 */
public final class ConfigurationFiles {
    private static final String DYNAMIC = ".dynamic.";
    private static final String NEXT = "next";
    private static final String BACKUP = ".bak";
    private static final String FORMER = ".former";
    private static final String TMP = ".tmp";
    /** A marker in a dynamic configuration file. The lines after it apply only to this server. */
    private static final String TO_JOIN = "# This server is no member yet, and starts with this line:";

    /** The size limit of a configuration file. A thousand members with long hostnames need less. */
    private static final int MAX_BYTES = 1 << 20;

    private final FileSystem files;
    private final String configFile;
    private final ServerId self;
    private final String directory;
    private long writtenVersion = -1;

    /**
     * Creates the accessor for one server's files.
     *
     * @param configFile the path of zoo.cfg, including its directory
     * @param self this server; if its server line has a client port, zoo.cfg must not repeat that port
     */
    public ConfigurationFiles(FileSystem files, String configFile, ServerId self) {
        this.files = new PathReportingFileSystem(files);
        this.configFile = configFile;
        this.self = self;
        this.directory = StoredFile.at(configFile).directory();
    }

    /** Returns the configuration that was proposed but not known to be committed when the server stopped, or null. */
    public @Nullable Configuration readNext() {
        return read(configFile + DYNAMIC + NEXT);
    }

    /** Returns the configuration that zoo.cfg refers to, with the version from its file name, or null if there is none. */
    public @Nullable Configuration readAgreed() {
        try {
            String named = files.exists(configFile)
                    ? StaticConfigFile.of(text(configFile)).dynamicFile()
                    : null;
            Configuration agreed = named == null || !files.exists(named) ? null : parse(named, agreedText(named));
            return agreed == null ? null : agreed.withVersion(versionIn(named));
        } catch (IOException e) {
            throw new StorageException("reading " + configFile + " failed: " + e, e);
        }
    }

    /**
     * Returns a warning if the newest dynamic file is newer than {@code used} and has other voters. Compat: zoo.cfg still decides, because
     * operators edit it to override the membership.
     */
    public Optional<String> ignoredVotersWarning(Configuration used) {
        try {
            String prefix = StoredFile.at(configFile).name() + DYNAMIC;
            long newest = files.list(directory).stream()
                    .filter(name -> name.startsWith(prefix))
                    .mapToLong(ConfigurationFiles::versionIn)
                    .max()
                    .orElse(0);
            boolean isRecovered = used.members().size() == 1 && files.exists(configFile + FORMER);
            if (newest <= used.version() || isRecovered) {
                return Optional.empty();
            }
            String path = configFile + DYNAMIC + Long.toHexString(newest);
            Configuration ignored = Configuration.parse(agreedText(path));
            if (ignored.participants().equals(used.participants())) {
                return Optional.empty();
            }
            return Optional.of(configFile + " has the voters " + used.participants()
                    + ", but the last committed voters are "
                    + ignored.participants() + "; outdated voters can elect a second leader and lose writes."
                    + " Unless this is intended, replace its members with dynamicConfigFile=" + path + " and restart");
        } catch (IOException | MalformedException e) {
            return Optional.empty(); // an unused file must not prevent the start
        }
    }

    /**
     * Rewrites zoo.cfg so that {@code own} is the only member, and discards a proposed configuration. Dynamic configuration files stay, so
     * the copy of zoo.cfg remains usable. Durable on return.
     *
     * @return the path of the copy of zoo.cfg
     */
    public String keepOnly(Member own) throws IOException {
        Bytes before = content(configFile);
        StaticConfigFile zooCfg =
                StaticConfigFile.of(TextFiles.decode(before.toByteArray(), StandardCharsets.ISO_8859_1));
        String after = zooCfg.withOnlyMember("server." + own.sid() + "=" + own.text());
        Bytes rewritten = Bytes.wrap(StaticConfigFile.escaped(after).getBytes(StandardCharsets.ISO_8859_1));
        // After a repeated recovery, the first copy is still the one with the former members.
        if (!files.exists(configFile + FORMER) || !rewritten.equals(before)) {
            keepEarlierCopy(before);
            replace(configFile + FORMER, before);
        }
        files.delete(configFile + DYNAMIC + NEXT);
        files.forceDirectory(directory);
        replace(configFile, rewritten);
        return configFile + FORMER;
    }

    private void keepEarlierCopy(Bytes next) throws IOException {
        if (files.exists(configFile + FORMER) && !content(configFile + FORMER).equals(next)) {
            int number = 1;
            while (files.exists(configFile + FORMER + "." + number)) {
                number++;
            }
            files.rename(configFile + FORMER, configFile + FORMER + "." + number);
            files.forceDirectory(directory);
        }
    }

    /**
     * Stores both configurations durably. {@code lastSeen} must be at least as new as {@code committed}. The log waits meanwhile, so files
     * share the fsync of their directory where the order allows it.
     */
    void store(Configuration committed, Configuration lastSeen) throws IOException {
        boolean isPending = lastSeen.version() > committed.version();
        if (isPending) {
            put(configFile + DYNAMIC + NEXT, Bytes.utf8(lastSeen.text()));
        }
        boolean isNew = committed.version() > 0 && committed.version() != writtenVersion;
        if (isNew) {
            storeAgreed(committed);
            writtenVersion = committed.version();
        }
        if (isPending || isNew) {
            files.forceDirectory(directory);
        }
        Configuration obsolete = isPending ? null : readNext();
        if (obsolete != null) {
            files.delete(configFile + DYNAMIC + NEXT);
            // If the file returns after a crash, it counts only if it is newer than the committed one.
            if (obsolete.version() > committed.version()) {
                files.forceDirectory(directory);
            }
        }
    }

    /** The caller fsyncs the directory. */
    private void storeAgreed(Configuration committed) throws IOException {
        String dynamicFile = configFile + DYNAMIC + Long.toHexString(committed.version());
        Bytes before = files.exists(configFile) ? content(configFile) : Bytes.EMPTY;
        StaticConfigFile zooCfg =
                StaticConfigFile.of(TextFiles.decode(before.toByteArray(), StandardCharsets.ISO_8859_1));
        String ownLine = committed.member(self) == null ? lineToJoinWith(zooCfg) : null;
        boolean listensOnAll = listensOnAll(zooCfg);
        String members = dynamicText(committed) + (ownLine == null ? "" : "\n" + TO_JOIN + "\n" + ownLine);
        if (!files.exists(dynamicFile) || !content(dynamicFile).equals(Bytes.utf8(members))) {
            put(dynamicFile, Bytes.utf8(members));
        }
        if (zooCfg.hasMembers()) {
            put(configFile + BACKUP, before);
        }
        Member own = committed.member(self);
        boolean holdsClientPort = own != null && own.client() != null;
        boolean holdsSecurePort = own != null && own.secureClient() != null;
        String text = zooCfg.withDynamicFile(dynamicFile, listensOnAll, holdsClientPort, holdsSecurePort);
        Bytes after = Bytes.wrap(StaticConfigFile.escaped(text).getBytes(StandardCharsets.ISO_8859_1));
        if (!after.equals(before)) {
            files.forceDirectory(directory);
            put(configFile, after);
        }
    }

    /** Whether this server's own line, in zoo.cfg or its dynamic file, has a wildcard address. The committed line never has one. */
    private boolean listensOnAll(StaticConfigFile zooCfg) throws IOException {
        String named = zooCfg.dynamicFile();
        return zooCfg.listensOnAll(self.toString())
                || (named != null
                        && files.exists(named)
                        && StaticConfigFile.of(text(named)).listensOnAll(self.toString()));
    }

    /**
     * Returns this server's line if it has yet to join the ensemble, or null if it was a member and has been removed.
     *
     * <p>Deviation: a joining ZooKeeper server loses its line, and cannot restart until an operator adds the line again.
     */
    private @Nullable String lineToJoinWith(StaticConfigFile zooCfg) throws IOException {
        String named = zooCfg.dynamicFile();
        if (named == null) {
            return zooCfg.lineOf(self.toString());
        }
        if (!files.exists(named)) {
            return null;
        }
        String members = text(named);
        boolean isToJoin = versionIn(named) == 0 || members.contains(TO_JOIN);
        return isToJoin ? StaticConfigFile.of(members).lineOf(self.toString()) : null;
    }

    /** Returns the committed configuration, without the line of a server that has yet to join. */
    private String agreedText(String path) throws IOException {
        String text = text(path);
        int end = text.indexOf(TO_JOIN);
        // Compat: in a handwritten file, the last line with a key counts, and a group may end with a colon.
        Map<String, String> lines = new TreeMap<>();
        for (String line : (end < 0 ? text : text.substring(0, end)).lines().toList()) {
            String key = line.split("=", 2)[0].strip();
            lines.put(key, key.startsWith("group.") ? line.replaceFirst(":+\\s*$", "") : line);
        }
        return String.join("\n", lines.values());
    }

    /** Compat: the lines are sorted, and the version is in the file name instead of a line. */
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
            return 0; // Compat: ZooKeeper accepts any file name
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
        return TextFiles.decode(content(path).toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private Bytes content(String path) throws IOException {
        try (FileSystem.ReadableFile file = files.openForReading(path)) {
            if (file.size() > MAX_BYTES) {
                throw new IOException(path + " has " + file.size() + " bytes; the limit is " + MAX_BYTES);
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {
                // Read until the end of the file.
            }
            return Bytes.wrap(bytes.array());
        }
    }

    /** Like {@link #put}, but durable on return. */
    private void replace(String path, Bytes content) throws IOException {
        put(path, content);
        files.forceDirectory(directory);
    }

    /**
     * Replaces a file atomically. The change is durable after the next fsync of the directory.
     * The file gets the permissions of zoo.cfg, because the same users need to read it.
     */
    private void put(String path, Bytes content) throws IOException {
        try (FileSystem.WritableFile tmp = files.openForWriting(path + TMP)) {
            tmp.truncate(0);
            // Set the permissions before writing, because the content may include passwords.
            files.copyPermissions(configFile, path + TMP);
            tmp.write(0, ByteBuffer.wrap(content.array(), content.offset(), content.length()));
            tmp.force();
        }
        files.rename(path + TMP, path);
    }
}
