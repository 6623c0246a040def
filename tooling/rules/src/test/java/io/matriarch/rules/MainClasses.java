package io.matriarch.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The main classes of the modules. They are compiled here, because a Maven dependency on a module would delay the rules until that
 * module's tests have passed.
 */
final class MainClasses {
    /** These need Spring, or replace classes of ZooKeeper. No other module depends on their classes. */
    private static final List<String> EXCLUDED_MODULES = List.of("spring-boot", "dist");

    static final Path DIRECTORY = Path.of("target", "main-classes");
    static final JavaClasses ALL = compile();

    private MainClasses() {}

    private static JavaClasses compile() {
        List<Path> sources = Repository.sources("main").stream()
                .filter(file ->
                        EXCLUDED_MODULES.stream().noneMatch(Repository.root().relativize(file)::startsWith))
                .toList();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            deleteOldClasses();
            StringWriter errors = new StringWriter();
            List<String> options = List.of("--release", "17", "-proc:none", "-nowarn", "-d", DIRECTORY.toString());
            if (!compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                throw new IllegalStateException(
                        "The main code does not compile. If a library is missing, add it to tooling/rules/pom.xml.\n"
                                + errors);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ClassFileImporter().importPath(DIRECTORY);
    }

    private static void deleteOldClasses() throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(DIRECTORY))) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
