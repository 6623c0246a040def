package io.matriarch.mutation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.classpath.CodeSource;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;
import org.pitest.mutationtest.incremental.NullHistory;

/** Generates the mutants of elections, Zab, the roles, request processing and storage recovery, with PIT's default mutators and filters. */
final class Mutants {
    private static final Path CLASSES = Path.of("classes");
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern TARGETS = Pattern.compile("io/matriarch/(core/(election|zab|peer|request)/.*|storage/("
            + "ContiguityMarker|DurableMarks|EmptyDatabase|EnsembleIdFile|EpochFile|HistoryArchiver|LogHole|LogReader|LogRepair"
            + "|LogReplay|NewDataDirectory|PendingChange|RecordRemnant|Recovery|RepairSource|SingleByteCorruption|SnapshotReader"
            + "|CopyRotation|HistoryCopy|Truncation)(\\$.*)?)");

    private final ClassByteArraySource bytes = ClassloaderByteArraySource.fromContext();
    private final Mutater mutater = new GregorMutater(bytes, method -> true, Mutator.newDefaults());

    /** A mutant. Its name quotes the source line instead of numbering it, so that it stays valid when other lines change. */
    record Mutant(String name, MutationDetails details) {
        String className() {
            return details.getClassName().asJavaName();
        }
    }

    /** Returns all mutants in a random order that depends only on {@code seed} and their names. */
    List<Mutant> shuffled(long seed) throws IOException {
        List<String> names = targetClasses();
        MutationInterceptor filters = filters(names);
        List<Mutant> all = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (String name : names) {
            List<String> lines = Files.readAllLines(sourceOf(name));
            filters.begin(ClassTree.fromBytes(original(name)));
            for (MutationDetails details :
                    filters.intercept(mutater.findMutations(ClassName.fromString(name)), mutater)) {
                String text = name.replaceFirst("io/matriarch/(core/)?", "").replace('/', '.') + "."
                        + details.getMethod().replaceAll("lambda\\$|\\$\\d+", "") + ": "
                        + details.getDescription().replaceAll(" for io/.*|[a-z/]+/", "") + " in `"
                        + lines.get(Math.max(0, details.getLineNumber() - 1)).strip() + "`";
                all.add(new Mutant(text + " #" + counts.merge(text, 1, Integer::sum), details));
            }
            filters.end();
        }
        all.sort(Comparator.comparing(
                mutant -> UUID.nameUUIDFromBytes((seed + " " + mutant.name()).getBytes(StandardCharsets.UTF_8))));
        return all;
    }

    byte[] original(String className) {
        return bytes.getBytes(className).orElseThrow();
    }

    byte[] mutated(Mutant mutant) {
        return mutater.getMutation(mutant.details().getId()).getBytes();
    }

    private static List<String> targetClasses() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> CLASSES.relativize(file).toString().replace(".class", ""))
                    .filter(name -> TARGETS.matcher(name).matches() && Files.exists(sourceOf(name)))
                    .sorted()
                    .toList();
        }
    }

    private static Path sourceOf(String className) {
        return SOURCES.resolve(className.replaceFirst("\\$.*", "") + ".java");
    }

    /** The filters remove mutants of compiler-generated code and of static initializers. */
    private MutationInterceptor filters(List<String> classNames) {
        ReportOptions options = new ReportOptions();
        options.setTargetClasses(
                classNames.stream().map(name -> name.replace('/', '.')).toList());
        options.setClassPathElements(List.of(CLASSES.toString()));
        options.setCodePaths(List.of(CLASSES.toString()));
        SettingsFactory settings = new SettingsFactory(options, PluginServices.makeForContextLoader());
        CodeSource code = settings.createCodeSource(options.getMutationClassPaths());
        MutationInterceptor filters =
                settings.getInterceptor().createInterceptor(options, null, bytes, null, code, new NullHistory());
        filters.initialise(code);
        return filters;
    }
}
