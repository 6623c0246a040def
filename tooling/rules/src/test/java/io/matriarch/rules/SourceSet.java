package io.matriarch.rules;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * The sources of all modules, in groups that are compiled together. Each group is compiled once, on first use, which yields both the lint
 * findings and the classes for the architecture rules. A Maven dependency on a module would delay the rules until that module's tests
 * have passed.
 */
final class SourceSet {
    private static final Path DIST_SOURCES = Repository.sourceDirectory("dist");
    private static final Path JMH_SOURCES = Repository.sourceDirectory("tooling/bench/jmh");

    static final SourceSet MAIN =
            mainCode("main", file -> !file.startsWith(DIST_SOURCES) && !file.startsWith(JMH_SOURCES));

    /** Separate, because it declares ZooKeeper's packages as {@code @NullMarked}, which is not true of ZooKeeper's own classes. */
    private static final SourceSet DIST = mainCode("dist", file -> file.startsWith(DIST_SOURCES), MAIN);

    static final SourceSet TEST = new SourceSet("test", Repository.sources("test"), LintOptions.forTests(), MAIN, DIST);

    /** Separate, because it uses the test fixtures of core. */
    private static final SourceSet JMH = mainCode("jmh", file -> file.startsWith(JMH_SOURCES), MAIN, TEST);

    static final List<SourceSet> ALL = List.of(MAIN, DIST, TEST, JMH);

    private final Path directory;
    private final List<Path> sources;
    private final List<String> checks;
    private final List<SourceSet> dependencies;
    private Compilation compilation;

    private SourceSet(String name, List<Path> sources, List<String> checks, SourceSet... dependencies) {
        this.directory = Path.of("target", "compiled", name);
        this.sources = sources;
        this.checks = checks;
        this.dependencies = List.of(dependencies);
    }

    private static SourceSet mainCode(String name, Predicate<Path> filter, SourceSet... dependencies) {
        List<Path> sources = Repository.sources("main").stream().filter(filter).toList();
        return new SourceSet(name, sources, LintOptions.forMainCode(), dependencies);
    }

    synchronized Compilation compiled() {
        if (compilation == null) {
            compilation = Compilation.run(
                    sources,
                    checks,
                    directory,
                    dependencies.stream().map(SourceSet::compiled).toArray(Compilation[]::new));
        }
        return compilation;
    }
}
