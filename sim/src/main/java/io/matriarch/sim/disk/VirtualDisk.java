package io.matriarch.sim.disk;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated disk, which outlives the server's processes. On a power loss ({@link #losePower}), data that was not fsynced is lost, kept or
 * torn. Creates, renames and deletes become durable, in order, only when their directory is fsynced. A process crash alone loses nothing.
 * Files hold up to 2 GiB.
 */
public final class VirtualDisk {
    /** A directory change that has not been fsynced. */
    private record NameChange(
            String remove, @Nullable String add, @Nullable VirtualFile file) {}

    private final RandomSource randomSource;
    private final TreeMap<String, VirtualFile> seen = new TreeMap<>();
    private final TreeMap<String, VirtualFile> durable = new TreeMap<>();
    private final TreeMap<String, List<NameChange>> pending = new TreeMap<>();

    private int operationsUntilPowerLoss = -1;
    private int operationsUntilError = -1;
    private boolean hasFailed;
    private Consumer<Throwable> faultListener = fault -> {};

    public VirtualDisk(RandomSource random) {
        this.randomSource = random;
    }

    // --- faults ------------------------------------------------------------------------------------------------------

    /** Makes the {@code operations}-th mutating operation from now throw a {@link PowerLoss} while it is in progress. */
    public void armPowerLoss(int operations) {
        operationsUntilPowerLoss = operations;
    }

    /** Makes the {@code operations}-th mutating operation from now throw an IOException. */
    public void armError(int operations) {
        operationsUntilError = operations;
    }

    /** Sets the listener that is called when a scheduled fault occurs. */
    public void onFault(Consumer<Throwable> listener) {
        faultListener = listener;
    }

    /** Cancels the scheduled faults. */
    public void disarm() {
        operationsUntilPowerLoss = -1;
        operationsUntilError = -1;
    }

    /** Whether an operation failed since {@link #forgetFailure}. */
    public boolean hasFailed() {
        return hasFailed;
    }

    public void forgetFailure() {
        hasFailed = false;
    }

    /** Removes everything below {@code directory}, durably. */
    public void wipe(String directory) {
        disarm();
        for (Map<String, ?> files : List.of(pending, seen, durable)) {
            files.keySet().removeIf(path -> path.startsWith(directory));
        }
    }

    /** Replaces the disk with an empty one. */
    public void replace() {
        disarm();
        pending.clear();
        seen.clear();
        durable.clear();
    }

    /** Replaces all files by {@code image}, durably. Returns an action that restores the present state, unsynced writes included. */
    public Runnable mount(SortedMap<String, Bytes> image) {
        Map<String, VirtualFile> seenBefore = new TreeMap<>(seen);
        Map<String, VirtualFile> durableBefore = new TreeMap<>(durable);
        Map<String, List<NameChange>> pendingBefore = new TreeMap<>(pending);
        replace();
        image.forEach(this::overwrite);
        return () -> {
            replace();
            seen.putAll(seenBefore);
            durable.putAll(durableBefore);
            pending.putAll(pendingBefore);
        };
    }

    /** Sets the durable content of a file without going through the file system; null deletes the file. */
    public void overwrite(String path, @Nullable Bytes content) {
        if (content == null) {
            seen.remove(path);
            durable.remove(path);
            return;
        }
        VirtualFile file = seen.computeIfAbsent(path, name -> new VirtualFile());
        file.resize(0);
        file.write(0, content.array(), content.offset(), content.length());
        file.force();
        durable.put(path, file);
    }

    /** Simulates a power loss, which drops some or all of the changes that were not fsynced. */
    public void losePower() {
        disarm();
        for (List<NameChange> changes : pending.values()) {
            surviving(changes).forEach(this::makeDurable);
        }
        pending.clear();
        seen.clear();
        seen.putAll(durable);
        seen.values().forEach(file -> file.crash(randomSource));
    }

    /** Chooses the directory changes that survive. A journaling file system keeps a prefix, and others keep any subset. */
    private List<NameChange> surviving(List<NameChange> changes) {
        if (randomSource.hits(0.6)) {
            return changes.subList(0, randomSource.below(changes.size() + 1));
        }
        List<NameChange> kept = new ArrayList<>();
        for (NameChange change : changes) {
            if (randomSource.hits(0.5)) {
                kept.add(change);
            }
        }
        return kept;
    }

    // --- for the checks ----------------------------------------------------------------------------------------------

    /** Returns the fsynced content of {@code path}, or null if the file is not durable. */
    public @Nullable Bytes durableContent(String path) {
        VirtualFile file = durable.get(path);
        return file == null ? null : Bytes.wrap(file.durableContent());
    }

    /** Returns the content of {@code path} that a process would read now, or null if the file does not exist. */
    public @Nullable Bytes seenContent(String path) {
        VirtualFile file = seen.get(path);
        if (file == null) {
            return null;
        }
        byte[] content = new byte[file.size()];
        file.read(0, content, 0, content.length);
        return Bytes.wrap(content);
    }

    /** Returns the fsynced content of every durable file, by path. */
    public SortedMap<String, Bytes> durableImage() {
        TreeMap<String, Bytes> image = new TreeMap<>();
        for (Map.Entry<String, VirtualFile> entry : durable.entrySet()) {
            image.put(entry.getKey(), Bytes.wrap(entry.getValue().durableContent()));
        }
        return image;
    }

    // --- operations --------------------------------------------------------------------------------------------------

    @Nullable
    VirtualFile file(String path) {
        return seen.get(path);
    }

    /** The file at {@code path}, created if it does not exist. */
    VirtualFile open(String path) throws IOException {
        VirtualFile file = seen.get(path);
        if (file == null) {
            operation("create " + path);
            file = new VirtualFile();
            change(path, new NameChange(path, path, file));
            seen.put(path, file);
        }
        return file;
    }

    void write(String path, VirtualFile file, int at, byte[] from, int offset, int length) throws IOException {
        try {
            operation("write " + path);
        } catch (PowerLoss | IOException e) {
            // The failed write may have been partially applied.
            file.write(at, from, offset, file.wholeSectors(at, randomSource.below(length + 1)));
            throw e;
        }
        file.write(at, from, offset, length);
    }

    void resize(String path, VirtualFile file, int size) throws IOException {
        operation("resize " + path);
        file.resize(size);
    }

    void force(String path, VirtualFile file) throws IOException {
        operation("force " + path);
        file.force();
    }

    void rename(String from, String to) throws IOException {
        operation("rename " + from);
        VirtualFile file = seen.remove(from);
        if (file == null) {
            throw new IOException("no such file: " + from);
        }
        seen.put(to, file);
        change(to, new NameChange(from, to, file));
    }

    boolean delete(String path) throws IOException {
        if (!seen.containsKey(path)) {
            return false;
        }
        operation("delete " + path);
        seen.remove(path);
        change(path, new NameChange(path, null, null));
        return true;
    }

    void forceDirectory(String directory) throws IOException {
        operation("force " + directory);
        List<NameChange> changes = pending.remove(directory);
        if (changes != null) {
            changes.forEach(this::makeDurable);
        }
    }

    /** Names directly in {@code directory}, ascending. */
    List<String> list(String directory) {
        String prefix = directory + "/";
        List<String> names = new ArrayList<>();
        for (String path : seen.tailMap(prefix).keySet()) {
            if (!path.startsWith(prefix)) {
                break;
            }
            if (path.indexOf('/', prefix.length()) < 0) {
                names.add(path.substring(prefix.length()));
            }
        }
        return names;
    }

    List<String> listDirectories(String directory, String prefix) {
        int start = directory.length() + 1;
        return seen.keySet().stream()
                .filter(path -> path.startsWith(directory + "/" + prefix) && path.indexOf('/', start) > 0)
                .map(path -> path.substring(start, path.indexOf('/', start)))
                .distinct()
                .toList();
    }

    private void change(String path, NameChange change) {
        String directory = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        pending.computeIfAbsent(directory, key -> new ArrayList<>()).add(change);
    }

    private void makeDurable(NameChange change) {
        durable.remove(change.remove);
        if (change.add != null && change.file != null) {
            durable.put(change.add, change.file);
        }
    }

    private void operation(String what) throws IOException {
        if (operationsUntilPowerLoss > 0 && --operationsUntilPowerLoss == 0) {
            throw reported(new PowerLoss(what));
        }
        if (operationsUntilError > 0 && --operationsUntilError == 0) {
            hasFailed = true;
            throw reported(new IOException("simulated disk error during " + what));
        }
    }

    private <T extends Throwable> T reported(T fault) {
        faultListener.accept(fault);
        return fault;
    }
}
