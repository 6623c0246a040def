package io.matriarch.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A run of javac in this JVM, with the libraries of this module on the class path.
 *
 * @param directory the location of the class files
 */
record Compilation(Path directory, List<Finding> findings) {
    /** A warning or an error. A finding about the compiler's options or class path is attributed to this module's POM. */
    record Finding(Path file, long line, String message) {
        private static Finding of(Diagnostic<? extends JavaFileObject> diagnostic) {
            JavaFileObject source = diagnostic.getSource();
            Path file = Path.of(source == null ? "pom.xml" : source.getName());
            return new Finding(file.toAbsolutePath(), diagnostic.getLineNumber(), diagnostic.getMessage(Locale.ROOT));
        }

        static String format(List<Finding> findings) {
            return findings.stream().map(Finding::toString).collect(joining("\n"));
        }

        @Override
        public String toString() {
            return Repository.root().relativize(file) + ":" + line + ": " + message;
        }
    }

    /** Replaces the contents of the directory. Throws {@link IllegalStateException} if the sources do not compile. */
    static Compilation run(List<Path> sources, List<String> checks, Path directory, Compilation... dependencies) {
        // The libraries come last, because dist replaces classes of ZooKeeper.
        String libraries = System.getProperty("java.class.path");
        String classPath = Stream.of(dependencies)
                        .map(other -> other.directory() + File.pathSeparator)
                        .collect(joining())
                + libraries;
        List<String> options = new ArrayList<>(checks);
        options.addAll(List.of("--release", "25", "-parameters", "-proc:none", "-d", directory.toString()));
        options.addAll(List.of("-classpath", classPath, "-processorpath", libraries));

        List<Finding> findings = new ArrayList<>();
        StringWriter output = new StringWriter();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            clear(directory);
            JavaCompiler.CompilationTask task = compiler.getTask(
                    output,
                    files,
                    diagnostic -> {
                        if (diagnostic.getKind() != Diagnostic.Kind.NOTE) {
                            findings.add(Finding.of(diagnostic));
                        }
                    },
                    options,
                    null,
                    read(sources));
            if (!task.call()) {
                throw new IllegalStateException(
                        "The code does not compile. If a library is missing, add it to tooling/rules/pom.xml.\n"
                                + Finding.format(findings) + "\n" + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Compilation(directory, List.copyOf(findings));
    }

    JavaClasses importClasses() {
        return new ClassFileImporter().importPath(directory);
    }

    /** Error Prone requests the source text very often. javac's own file objects would check the file for changes each time. */
    private static List<JavaFileObject> read(List<Path> sources) throws IOException {
        List<JavaFileObject> files = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            files.add(new SimpleJavaFileObject(source.toUri(), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return text;
                }
            });
        }
        return files;
    }

    private static void clear(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(directory))) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
