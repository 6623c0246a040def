package io.matriarch.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A data directory that an Apache ZooKeeper 3.9.5 server wrote, to look at and to damage; see storage's tests. */
public record ApacheDirectory(Path version2) {
    private static final Path GOLDEN = Path.of("../storage/src/test/resources/apache-3.9.5");

    /** Puts what a ZooKeeper 3.9.5 server wrote into {@code target}. */
    public static ApacheDirectory copy(String kind, Path target) {
        Path version2 = target.resolve("version-2");
        try (Stream<Path> packed = Files.list(GOLDEN.resolve(kind))) {
            Files.createDirectories(version2);
            for (Path file : packed.toList()) {
                String name = file.getFileName().toString();
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    Files.copy(in, version2.resolve(name.substring(0, name.length() - ".gz".length())));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ApacheDirectory(version2);
    }

    public Path file(String name) {
        return version2.resolve(name);
    }

    public byte[] bytes(String name) throws IOException {
        return Files.readAllBytes(file(name));
    }

    public void flip(String name, int at) throws IOException {
        byte[] bytes = bytes(name);
        bytes[at] ^= 1;
        Files.write(file(name), bytes);
    }
}
