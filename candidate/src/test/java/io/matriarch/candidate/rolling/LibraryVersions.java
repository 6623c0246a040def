package io.matriarch.candidate.rolling;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Loads earlier versions of the library alongside the current one. Their sources are checked in, because a build cannot rely on git:
 *
 * <pre>
 * git archive --format=zip -9 -o candidate/src/test/resources/rolling/candidate-COMMIT.zip COMMIT:candidate/src/main
 * </pre>
 *
 * <p>V4 also needs {@code keys/src/main}, which is archived in the same way. From V5 on, the build copies those sources into the library.
 * Add the content of its {@code target/generated-sources/keys} to the archive, below {@code java/}.
 */
public final class LibraryVersions implements AutoCloseable {
    private static final Path DRIVER_SOURCE =
            Path.of("src/test/java/io/matriarch/candidate/rolling/ApplicationDriver.java");

    /** A version of the library. V4 is release 0.2.0, and V5 is 0.3.0. */
    public enum Version {
        V1,
        V2,
        V3,
        V4,
        V5,
        NEW
    }

    private final Map<Version, URLClassLoader> loaders = new EnumMap<>(Version.class);

    /** Compiles the earlier libraries into {@code directory}, and the driver against the oldest. */
    public LibraryVersions(Path directory) throws IOException {
        Path driver = directory.resolve("driver");
        String classPath = System.getProperty("java.class.path");
        loaders.put(Version.V1, load("2143cacb", directory.resolve("v1"), driver, classPath));
        loaders.put(Version.V2, load("5d536485", directory.resolve("v2"), driver, classPath));
        loaders.put(Version.V3, load("270a3c15", directory.resolve("v3"), driver, classPath));
        Path v4 = directory.resolve("v4");
        compileArchive(archive("keys-065a23c2"), classPath, v4);
        loaders.put(Version.V4, load("065a23c2", v4, driver, v4 + File.pathSeparator + classPath));
        loaders.put(Version.V5, load("4041c716", directory.resolve("v5"), driver, classPath));
        compile(List.of(DRIVER_SOURCE), directory.resolve("v1") + File.pathSeparator + classPath, driver);
        loaders.put(Version.NEW, new ChildFirstLoader(driver.toUri().toURL()));
    }

    private static URLClassLoader load(String commit, Path library, Path driver, String classPath) throws IOException {
        Path sources = archive("candidate-" + commit);
        compileArchive(sources, classPath, library);
        return new ChildFirstLoader(
                Files.createDirectories(driver).toUri().toURL(),
                library.toUri().toURL(),
                URI.create("jar:" + sources.toUri() + "!/resources/").toURL());
    }

    private static Path archive(String name) {
        return Path.of("src/test/resources/rolling/" + name + ".zip");
    }

    private static void compileArchive(Path sources, String classPath, Path output) throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(sources);
                Stream<Path> files = Files.walk(archive.getPath("/java"))) {
            compile(files.filter(file -> file.toString().endsWith(".java")).toList(), classPath, output);
        }
    }

    private static void compile(List<Path> sources, String classPath, Path output) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        List<String> options = List.of(
                "-proc:none",
                "-cp",
                classPath,
                "-d",
                Files.createDirectories(output).toString());
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new AssertionError("Compilation failed:\n" + messages);
            }
        }
    }

    /** Starts an application that uses the given version and connects to {@code servers}. */
    public Application start(Version version, String servers) throws ReflectiveOperationException {
        return loaders.get(version)
                .loadClass(ApplicationDriver.class.getName())
                .asSubclass(Application.class)
                .getConstructor(String.class)
                .newInstance(servers);
    }

    @Override
    public void close() throws IOException {
        for (URLClassLoader loader : loaders.values()) {
            loader.close();
        }
    }

    /** Prefers its own classes and resources to those of the test. ZooKeeper's client and {@link Application} are shared. */
    private static final class ChildFirstLoader extends URLClassLoader {
        ChildFirstLoader(URL... urls) {
            super(urls, LibraryVersions.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (findResource(name.replace('.', '/') + ".class") == null) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        public URL getResource(String name) {
            URL own = findResource(name);
            return own == null ? super.getResource(name) : own;
        }
    }
}
