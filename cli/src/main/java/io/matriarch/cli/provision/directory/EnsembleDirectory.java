package io.matriarch.cli.provision.directory;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.cli.provision.directory.Inventory.Role;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.storage.RealFileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.data.Id;

/**
 * An open and locked ensemble directory. A change stores the {@link Inventory} first, and then derives the other files from it. Opening
 * the directory derives them too, which completes an interrupted change.
 */
public final class EnsembleDirectory implements Closeable {
    private static final String INVENTORY = "ensemble.json";

    private final Path root;
    private final FileChannel lock;
    private Inventory inventory;

    private EnsembleDirectory(Path root, FileChannel lock, Inventory inventory) {
        this.root = root;
        this.lock = lock;
        this.inventory = inventory;
    }

    public static boolean existsAt(Path root) {
        return Files.exists(root.resolve(INVENTORY));
    }

    /** Creates the whole directory or nothing. {@code root} must not exist. Returns warnings about the settings. */
    public static List<String> create(Path root, Inventory inventory) throws IOException {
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
        try (EnsembleDirectory draft = new EnsembleDirectory(temporary, lock(temporary), inventory)) {
            PrivateFiles.write(
                    temporary.resolve(".gitignore"), "# This directory has private keys and passwords.\n*\n");
            if (inventory.blueprint().tls()) {
                new Certificates(draft).createAuthorities(inventory.generation());
            }
            PrivateFiles.write(temporary.resolve(HostFiles.SECRETS), PrivateFiles.randomHex(32) + "\n");
            draft.save(inventory);
            Server first = inventory.members().get(0);
            List<String> warnings = new HostFiles(inventory, first).checkSettings(draft.of(first));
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
            EnsembleDirectory directory = new EnsembleDirectory(root, lock, read(root.resolve(INVENTORY)));
            directory.derive();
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

    private static Inventory read(Path file) throws IOException {
        JsonMapper mapper = JsonMapper.builder()
                .enable(
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        try {
            JsonNode tree = mapper.readTree(PrivateFiles.read(file));
            if (tree.path("format").asInt() == 1) {
                upgrade((ObjectNode) tree, mapper);
            } else if (tree.path("format").asInt() != Inventory.FORMAT) {
                throw new IOException(file + " does not have format 1 or " + Inventory.FORMAT
                        + ". Restore it, or use the release that wrote it.");
            }
            return mapper.treeToValue(tree, Inventory.class);
        } catch (JacksonException e) {
            String problem = e.getCause() instanceof IllegalArgumentException invalid
                    ? invalid.getMessage()
                    : e.getOriginalMessage();
            throw new IOException(file + " is invalid: " + problem + ". Correct or restore it.", e);
        }
    }

    /** Adds the fields that format 1 lacks. The settings stay as they are. */
    private static void upgrade(ObjectNode tree, JsonMapper mapper) {
        tree.put("format", Inventory.FORMAT).put("policyRevision", 0);
        for (JsonNode each : tree.path("apps")) {
            if (each instanceof ObjectNode app) {
                app.put("role", App.Kind.APP.name()).put("revoked", false).putArray("rules");
                app.set("share", mapper.valueToTree(App.Share.UNLIMITED));
            }
        }
    }

    public void save(Inventory changed) throws IOException {
        PrivateFiles.write(
                root.resolve(INVENTORY),
                new JsonMapper().writerWithDefaultPrettyPrinter().writeValueAsString(changed) + "\n");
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
            new HostFiles(inventory, server).write(of(server), adminIdentity().getId());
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
        lock.close();
    }
}
