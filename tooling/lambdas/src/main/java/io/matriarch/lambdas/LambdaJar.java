package io.matriarch.lambdas;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Copies a jar, replaces Matriarch's lambdas with generated classes, and adapts the bundled ZooKeeper classes. */
public final class LambdaJar {
    private static final String MATRIARCH_PREFIX = "io/matriarch/";
    private static final String CLASS = ".class";

    private LambdaJar() {}

    /** Usage: {@code LambdaJar FROM.jar TO.jar}. The output jar is not compressed. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            throw new IllegalArgumentException("usage: LambdaJar FROM.jar TO.jar");
        }
        Map<String, byte[]> entries = read(Path.of(arguments[0]));
        ZkCliHooks.apply(entries);
        List<byte[]> matriarchClasses = entries.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(MATRIARCH_PREFIX)
                        && entry.getKey().endsWith(CLASS))
                .map(Map.Entry::getValue)
                .toList();
        LambdaClasses.of(matriarchClasses).forEach((name, classFile) -> entries.put(name + CLASS, classFile));
        BundledServerGuard.apply(entries);
        EnvironmentLogGuard.apply(entries);
        ServletMethods.remove(entries);
        BouncyCastleSubset.apply(entries);
        PicocliUpgrade.apply(entries);
        write(CommonsCliRelocation.relocated(entries), Path.of(arguments[1]));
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
                entry.setSize(content.getValue().length);
                entry.setCrc(checksum.getValue());
                out.putNextEntry(entry);
                out.write(content.getValue());
            }
        }
    }
}
