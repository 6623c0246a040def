package io.matriarch.bundle;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Copies a merged jar, and adapts the libraries in it. */
public final class BundleJar {
    /** A fixed time that does not depend on the time zone keeps the build reproducible. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private BundleJar() {}

    /** Usage: {@code BundleJar FROM.jar TO.jar}. The output jar is not compressed, so that classes load faster. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            throw new IllegalArgumentException("usage: BundleJar FROM.jar TO.jar");
        }
        Map<String, byte[]> entries = read(Path.of(arguments[0]));
        ZkCliHooks.apply(entries);
        BundledServerGuard.apply(entries);
        EnvironmentLogGuard.apply(entries);
        ServletMethods.remove(entries);
        PicocliUpgrade.apply(entries);
        write(entries, Path.of(arguments[1]));
    }

    /** Reads the entries in their original order, so that the manifest stays first. */
    private static Map<String, byte[]> read(Path jar) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream in = zip.getInputStream(entry)) {
                    entries.put(entry.getName(), in.readAllBytes());
                }
            }
        }
        return entries;
    }

    private static void write(Map<String, byte[]> entries, Path jar) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            out.setMethod(ZipOutputStream.STORED);
            for (Map.Entry<String, byte[]> content : entries.entrySet()) {
                CRC32 checksum = new CRC32();
                checksum.update(content.getValue());
                ZipEntry entry = new ZipEntry(content.getKey());
                entry.setTimeLocal(ENTRY_TIME);
                entry.setSize(content.getValue().length);
                entry.setCrc(checksum.getValue());
                out.putNextEntry(entry);
                out.write(content.getValue());
            }
        }
    }
}
