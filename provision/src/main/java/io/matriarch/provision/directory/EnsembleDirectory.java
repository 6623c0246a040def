package io.matriarch.provision.directory;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.provision.directory.Inventory.Role;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/**
 * An open and locked ensemble directory. A change stores the {@link Inventory} first, and then derives the other files from it. Opening
 * the directory derives them too, which completes an interrupted change.
 */
public final class EnsembleDirectory implements Closeable {
    private static final String POLICY = "isolation-policy";

    private static final Set<String> OWN_FILES = Set.of(
            POLICY,
            InventoryFile.NAME,
            Revisions.NAME,
            HostFiles.SECRETS,
            "authority",
            "restoring",
            "hosts",
            BackupFiles.DIRECTORY,
            "apps",
            ClientFiles.ADMIN,
            ClientFiles.BACKUP);

    private final Path root;

    /** Null if the directory is only read. */
    private final @Nullable FileChannel lock;

    /** The text of ensemble.json as it was last read or written, with the user's comments. Empty in a new directory. */
    private String storedText;

    private Inventory inventory;

    private EnsembleDirectory(Path root, @Nullable FileChannel lock, Inventory inventory, String storedText) {
        this.storedText = storedText;
        this.root = root;
        this.lock = lock;
        this.inventory = inventory;
    }

    public static boolean existsAt(Path root) {
        return Files.exists(root.resolve(InventoryFile.NAME));
    }

    /** Creates the whole directory or nothing. {@code root} must not exist. Returns warnings about the settings. */
    public static List<String> create(Path root, Inventory inventory) throws IOException {
        return create(root, inventory, Map.of(HostFiles.SECRETS, PrivateFiles.randomHex(32) + "\n"));
    }

    /** The directory starts with {@code files}, by relative path. */
    static List<String> create(Path root, Inventory inventory, Map<String, String> files) throws IOException {
        Path target = root.toAbsolutePath().normalize();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(root + " already exists, and init never overwrites files. "
                    + (existsAt(root) ? "Continue with 'matriarch deploy', or name" : "Name")
                    + " a new directory with --dir.");
        }
        Path parent = Objects.requireNonNull(target.getParent());
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        Path temporary = Files.createTempDirectory(parent, ".matriarch-init-");
        try (EnsembleDirectory draft = new EnsembleDirectory(temporary, lock(temporary), inventory, "")) {
            PrivateFiles.write(
                    temporary.resolve(".gitignore"), "# This directory has private keys and passwords.\n*\n");
            for (Map.Entry<String, String> file : files.entrySet()) {
                PrivateFiles.write(temporary.resolve(file.getKey()), file.getValue());
            }
            if (inventory.blueprint().tls() && !inventory.blueprint().companyCa()) {
                new Certificates(draft)
                        .createAuthorities(
                                inventory.generation() + (inventory.rotation() == Inventory.Rotation.NONE ? 0 : 1));
            }
            draft.save(inventory);
            Server first = inventory.members().get(0);
            List<String> warnings =
                    inventory.founded() ? List.of() : new HostFiles(inventory, first).checkSettings(draft.of(first));
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            new RealFileSystem().forceDirectory(parent.toString());
            return warnings;
        } finally {
            PrivateFiles.deleteTree(temporary);
        }
    }

    public static EnsembleDirectory open(Path root) throws IOException {
        FileChannel lock = lock(root);
        try {
            EnsembleDirectory directory = read(root, lock);
            directory.save(directory.inventory);
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static FileChannel lock(Path root) throws IOException {
        FileChannel channel =
                FileChannel.open(root.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw new IOException("another command is using " + root + "; wait until it has finished");
        }
        return channel;
    }

    private static EnsembleDirectory read(Path root, @Nullable FileChannel lock) throws IOException {
        String text = PrivateFiles.read(root.resolve(InventoryFile.NAME));
        EnsembleDirectory directory = new EnsembleDirectory(root, lock, parse(root, text), text);
        directory.inventory = Format1Migration.addOwners(directory);
        return directory;
    }

    private static Inventory parse(Path root, String text) throws IOException {
        return InventoryFile.parse(text, root.resolve(InventoryFile.NAME), Format1Migration::addFields);
    }

    /** Opens the directory for a command that only reports. Its {@link #save} changes no file. */
    public static EnsembleDirectory openToRead(Path root) throws IOException {
        return read(root, null);
    }

    /** Copies the directory into the empty directory {@code target}, without the data of local servers, and opens the copy. */
    public static EnsembleDirectory openCopy(Path root, Path target) throws IOException {
        parse(root, PrivateFiles.read(root.resolve(InventoryFile.NAME))); // an error must name the original
        Path source = root.toRealPath();
        try (Stream<Path> entries = Files.list(source)) {
            for (Path entry : entries.filter(each -> OWN_FILES.contains(String.valueOf(each.getFileName())))
                    .toList()) {
                try (Stream<Path> files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
                    for (Path file : files.toList()) {
                        Files.copy(file, target.resolve(source.relativize(file)));
                    }
                }
            }
        }
        return open(target);
    }

    /** Stores the inventory, and derives the other files. Throws instead of overwriting an edit of ensemble.json. */
    public void save(Inventory changed) throws IOException {
        if (lock == null) {
            inventory = changed;
            return;
        }
        Path file = root.resolve(InventoryFile.NAME);
        if (Files.exists(file) && !PrivateFiles.read(file).equals(storedText)) {
            throw new IOException(
                    file + " was edited while this command was running. Run the command again to continue.");
        }
        String text = InventoryFile.rewrite(storedText, changed.blueprint().equals(inventory.blueprint()), changed);
        PrivateFiles.write(file, text);
        storedText = text;
        inventory = changed;
        derive();
    }

    private void derive() throws IOException {
        if (inventory.blueprint().tls()) {
            new Certificates(this).write(false);
        }
        ClientFiles clients = new ClientFiles(inventory);
        clients.writeAdmin(admin());
        clients.writeBackup(backup());
        for (App app : inventory.activeApps()) {
            clients.writeApp(of(app), app);
        }
        for (Server server : hosted()) {
            clients.writeLocal(of(server));
            HostFiles.copySecrets(root, of(server));
        }
        Revisions revisions = revisions().withState(state());
        PrivateFiles.write(root.resolve(Revisions.NAME), revisions.text());
        for (Server server : hosted()) {
            new HostFiles(inventory, server)
                    .write(
                            of(server),
                            adminIdentity().getId(),
                            new CompanyCertificates(this).backupSubjects(),
                            revisions);
        }
    }

    /** Returns everything that a host must not get from an old copy of the directory. */
    private String state() throws IOException {
        StringBuilder state = new StringBuilder(InventoryFile.format(inventory.blueprint()))
                .append(inventory.stage())
                .append(adminIdentity().getId())
                .append(PrivateFiles.readIfPresent(root.resolve(HostFiles.SECRETS)));
        for (Server server : hosted()) {
            for (String name : HostFiles.CERTIFICATES) {
                state.append(PrivateFiles.readIfPresent(of(server).resolve(name)));
            }
        }
        return state.toString();
    }

    public Revisions revisions() throws IOException {
        return Revisions.parse(PrivateFiles.readIfPresent(root.resolve(Revisions.NAME)));
    }

    /** Returns the policy as a command last saw it. Unlike {@link App#rules}, it also has the rules that belong to no application. */
    public IsolationPolicy lastPolicy() throws IOException {
        return IsolationPolicy.parse(
                Bytes.utf8(Objects.requireNonNullElse(PrivateFiles.readIfPresent(root.resolve(POLICY)), "")));
    }

    /** Stores the {@link #lastPolicy}. */
    public void savePolicy(IsolationPolicy policy) throws IOException {
        if (!isReadOnly()) {
            PrivateFiles.write(root.resolve(POLICY), policy.encode().asUtf8());
        }
    }

    /** Deletes the files of a removed server. */
    public void delete(Server removed) throws IOException {
        PrivateFiles.deleteTree(of(removed));
    }

    List<Server> hosted() {
        return inventory.servers().stream()
                .filter(server -> server.role() != Role.REMOVED)
                .toList();
    }

    public boolean isReadOnly() {
        return lock == null;
    }

    public Inventory inventory() {
        return inventory;
    }

    public Path root() {
        return root;
    }

    public Path admin() {
        return root.resolve(ClientFiles.ADMIN);
    }

    public Path backup() {
        return root.resolve(ClientFiles.BACKUP);
    }

    public Path of(Server server) {
        return root.resolve("hosts").resolve(server.host());
    }

    public Path of(App app) {
        return root.resolve("apps").resolve(app.name());
    }

    public Id adminIdentity() throws IOException {
        return new ClientFiles(inventory).identity(admin(), ClientFiles.ADMIN);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
