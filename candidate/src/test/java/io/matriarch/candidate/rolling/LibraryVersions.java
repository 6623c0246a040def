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
 * Loads the previous release of the library alongside the current one. Its sources are checked in, because a build cannot rely on git:
 *
 * <pre>
 * git archive --format=zip -9 -o candidate/src/test/resources/rolling/candidate-COMMIT.zip COMMIT:candidate/src/main
 * </pre>
 *
 * <p>Before you replace the archive, make sure that {@link ZnodeRecorder} has recorded its release. The archive of 0.3.0 also contains that
 * release's copy of {@code keys}.
 */
public final class LibraryVersions implements AutoCloseable {
    private static final Path DRIVER_SOURCE =
            Path.of("src/test/java/io/matriarch/candidate/rolling/ApplicationDriver.java");

    private static final Path PREVIOUS_SOURCES = Path.of("src/test/resources/rolling/candidate-4041c716.zip");

    /** A version of the library. The previous release is 0.3.0. */
    public enum Version {
        PREVIOUS,
        NEW
    }

    private final Map<Version, URLClassLoader> loaders = new EnumMap<>(Version.class);

    /** Compiles the previous library into {@code directory}, and the driver against it. */
    public LibraryVersions(Path directory) throws IOException {
        Path library = directory.resolve("library");
        Path driver = directory.resolve("driver");
        String classPath = System.getProperty("java.class.path");
        compileArchive(PREVIOUS_SOURCES, classPath, library);
        compile(List.of(DRIVER_SOURCE), library + File.pathSeparator + classPath, driver);
        URL resources =
                URI.create("jar:" + PREVIOUS_SOURCES.toUri() + "!/resources/").toURL();
        loaders.put(
                Version.PREVIOUS,
                new ChildFirstLoader(driver.toUri().toURL(), library.toUri().toURL(), resources));
        loaders.put(Version.NEW, new ChildFirstLoader(driver.toUri().toURL()));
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
