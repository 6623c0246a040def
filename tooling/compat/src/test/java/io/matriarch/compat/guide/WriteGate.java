package io.matriarch.compat.guide;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds the next write of any instance, which identifies the working instance without asking the product. The file {@code armed} has the
 * request. The instance that claims it creates {@code held-INSTANCE}, and waits until that file is deleted.
 */
record WriteGate(Path directory) {
    private static final String HELD = "held-";

    /** Requests that the next write whose entry contains the text is held, and stored with the fault's number. */
    void arm(int number, GuideFault fault, String text) throws IOException {
        String point = fault == GuideFault.PAUSE ? "write" : "commit";
        String request = String.join("\n", "" + number, point, "" + (fault == GuideFault.BUSY_POOL), text);
        Files.move(
                Files.writeString(directory.resolve("arming"), request),
                directory.resolve("armed"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the name of the instance whose write is held. */
    Optional<String> holder() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(HELD))
                    .map(name -> name.substring(HELD.length()))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void release() throws IOException {
        Optional<String> holder = holder();
        if (holder.isPresent()) {
            Files.delete(directory.resolve(HELD + holder.get()));
        }
    }
}
