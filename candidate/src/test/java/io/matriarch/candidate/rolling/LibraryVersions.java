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
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Loads the library of commit 2143cacb alongside the current one. The old sources are checked in, because a build cannot rely on git:
 *
 * <pre>
 * git archive --format=zip -9 -o candidate/src/test/resources/rolling/candidate-2143cacb.zip 2143cacb:candidate/src/main
 * </pre>
 */
public final class LibraryVersions implements AutoCloseable {
    private static final Path OLD_SOURCES = Path.of("src/test/resources/rolling/candidate-2143cacb.zip");
    private static final Path DRIVER_SOURCE =
            Path.of("src/test/java/io/matriarch/candidate/rolling/ApplicationDriver.java");

    /** A version of the library. */
    public enum Version {
        OLD,
        NEW;

        public Version other() {
            return this == OLD ? NEW : OLD;
        }
    }

    private final URLClassLoader oldLoader;
    private final URLClassLoader newLoader;

    /** Compiles the old library into {@code directory}, and then the driver against it. */
    public LibraryVersions(Path directory) throws IOException {
        Path library = directory.resolve("library");
        Path driver = directory.resolve("driver");
        String classPath = System.getProperty("java.class.path");
        try (FileSystem archive = FileSystems.newFileSystem(OLD_SOURCES);
                Stream<Path> files = Files.walk(archive.getPath("/java"))) {
            compile(files.filter(file -> file.toString().endsWith(".java")).toList(), classPath, library);
        }
        compile(List.of(DRIVER_SOURCE), library + File.pathSeparator + classPath, driver);
        URL resources =
                URI.create("jar:" + OLD_SOURCES.toUri() + "!/resources/").toURL();
        oldLoader = new ChildFirstLoader(driver.toUri().toURL(), library.toUri().toURL(), resources);
        newLoader = new ChildFirstLoader(driver.toUri().toURL());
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
        return (version == Version.OLD ? oldLoader : newLoader)
                .loadClass(ApplicationDriver.class.getName())
                .asSubclass(Application.class)
                .getConstructor(String.class)
                .newInstance(servers);
    }

    @Override
    public void close() throws IOException {
        oldLoader.close();
        newLoader.close();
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
