package io.matriarch.provision.host;

import io.matriarch.admin.context.CallerEnvironment;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The software for the hosts: the file of {@code --package}, or else the tarball from which this command runs.
 *
 * @param source a tarball, a Debian package, or an unpacked tarball
 */
public record Software(Path source) {
    private static final long INSPECTION_SECONDS = 120;

    /** Returns null if there is nothing to send. */
    static @Nullable Software of(Inventory.Transport transport) {
        Path source = transport.software() == null ? ownTarball() : Path.of(transport.software());
        return source != null && Files.isReadable(source) ? new Software(source) : null;
    }

    /** Returns the unpacked tarball from which this command runs; null in a clone or the Debian package. */
    public static @Nullable Path ownTarball() {
        try {
            Path jar = Path.of(Software.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path home = jar.resolveSibling("..").normalize();
            return Files.exists(home.resolve("systemd/matriarch.service")) ? home : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    boolean isDebianPackage() {
        return source.toString().endsWith(".deb");
    }

    /** Returns a shell command that puts the software into the directory {@code $work}. */
    String packing() {
        if (!Files.isDirectory(source)) {
            return "cp " + ShellWords.quoted(source) + " \"$work\"/matriarch"
                    + (isDebianPackage() ? ".deb" : ".tar.gz");
        }
        // Leaves out this machine's configuration, data and class archives.
        List<String> names = Stream.of(
                        "bin", "lib/matriarch.jar", "libexec", "systemd", "docs", "monitoring", "licenses", "LICENSE")
                .filter(name -> Files.exists(source.resolve(name)))
                .map(name -> "./" + name)
                .toList();
        return "(cd " + ShellWords.quoted(source) + " && tar -czf - " + ShellWords.line(names)
                + ") > \"$work\"/matriarch.tar.gz";
    }

    /** Asks the software for its version. Returns null if this machine cannot unpack or run it. */
    @Nullable
    Build build() throws IOException, InterruptedException {
        String file = ShellWords.quoted(source);
        String run = Files.isDirectory(source)
                ? file + "/bin/matriarch"
                : isDebianPackage()
                        ? "dpkg-deb -x " + file + " . && sh usr/share/matriarch/bin/matriarch"
                        : "tar -xzf - --strip-components=1 < " + file + " && sh bin/matriarch";
        Path work = Files.createTempDirectory("matriarch-package");
        Path output = work.resolve("version.out");
        ProcessBuilder builder = CallerEnvironment.restore(new ProcessBuilder("sh", "-c", run + " version"))
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("MATRIARCH_CLASSES", "none");
        Process process = builder.start();
        try {
            Build build = process.waitFor(INSPECTION_SECONDS, TimeUnit.SECONDS)
                    ? Build.parse(PrivateFiles.read(output))
                    : null;
            Path home =
                    Files.isDirectory(source) ? source : isDebianPackage() ? work.resolve("usr/share/matriarch") : work;
            return build == null ? null : build.withDigest(digestOf(home.resolve("lib/matriarch.jar")));
        } finally {
            process.destroy();
            PrivateFiles.deleteTree(work);
        }
    }

    private static String digestOf(Path jar) throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(jar), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
