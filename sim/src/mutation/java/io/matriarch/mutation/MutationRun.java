package io.matriarch.mutation;

import io.matriarch.mutation.Killers.Killer;
import io.matriarch.mutation.Mutants.Mutant;
import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Tests a sample of mutants in one JVM, in the directory that {@code run.sh} has prepared. The first pass records which tests and seeds
 * reach each mutant. Each mutant then replaces its class, and those tests run, cheapest first, until one fails.
 */
public final class MutationRun {
    private static final Path COVERAGE = Path.of("coverage.tsv");
    private static final Path RESULTS = Path.of("results.tsv");
    /** Exists while a JVM tests its first mutant. If the heap runs out then, no earlier mutant can be the cause. */
    private static final Path FIRST_MUTANT = Path.of("first-mutant");

    private static final long SECOND = 1_000_000_000;
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_RESTART = 3;

    private final Instrumentation instrumentation = ByteBuddyAgent.install();
    private final Mutants mutants = new Mutants();
    private final Killers killers = new Killers();
    private final Map<String, String> options;

    private enum Status {
        KILLED,
        TIMED_OUT,
        SURVIVED,
        /** No test executes the instruction with operands for which the mutant differs. */
        NOT_REACHED
    }

    private record Result(Status status, String detail) {}

    private MutationRun(Map<String, String> options) {
        this.options = options;
    }

    /** The only argument names a file with one word of the options per line. */
    public static void main(String[] arguments) throws Exception {
        Map<String, String> options = new HashMap<>(Map.of(
                "--sample",
                "",
                "--mutants",
                "300",
                "--seeds",
                "200",
                "--tests",
                "Test",
                "--tags",
                "any() | none()",
                "--limit",
                "10",
                "--survivors-of",
                ""));
        List<String> words =
                Files.readString(Path.of(arguments[0])).strip().lines().toList();
        for (int i = 0; i < words.size(); i += 2) {
            if (i + 1 == words.size() || options.replace(words.get(i), words.get(i + 1)) == null) {
                System.err.println("Invalid option '" + words.get(i) + "': expected one of " + options.keySet()
                        + " with a value.");
                System.exit(EXIT_USAGE);
            }
        }
        new MutationRun(options).run();
        System.exit(0);
    }

    private void run() throws Exception {
        List<Mutant> sample = sample();
        if (!Files.exists(COVERAGE)) {
            measure(sample);
        }
        List<Killer> all = rows(COVERAGE).stream()
                .map(row -> new Killer(
                        row[2],
                        Long.parseLong(row[0]),
                        BitSet.valueOf(HexFormat.of().parseHex(row[1]))))
                .sorted(Comparator.comparingLong(Killer::nanos))
                .toList();
        int first = rows(RESULTS).size();
        boolean hasExhaustedHeap = Files.exists(FIRST_MUTANT);
        Files.writeString(FIRST_MUTANT, "");
        for (int i = first; i < sample.size(); i++) {
            int index = i;
            Mutant mutant = sample.get(i);
            Result result = i == first && hasExhaustedHeap
                    ? new Result(Status.KILLED, "out of memory")
                    : test(
                            mutant,
                            all.stream()
                                    .filter(killer -> killer.reached().get(index))
                                    .toList());
            Files.deleteIfExists(FIRST_MUTANT);
            String row = result.status() + "\t" + mutant.name() + "\t"
                    + mutant.details().getLineNumber() + "\t" + result.detail();
            Files.writeString(RESULTS, row + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            System.out.println((i + 1) + "/" + sample.size() + " " + row.replace('\t', ' '));
            if (result.status() == Status.TIMED_OUT && Thread.activeCount() > 1) {
                System.exit(EXIT_RESTART);
            }
        }
        System.out.println(
                "Killed " + (sample.size() - survivors(RESULTS).size()) + " of " + sample.size() + " mutants.");
    }

    private List<Mutant> sample() throws IOException {
        List<Mutant> all = mutants.shuffled(number("--sample"));
        System.out.println(
                "There are " + all.size() + " mutants. The seed of the sample is " + number("--sample") + ".");
        if (options.get("--survivors-of").isEmpty()) {
            return all.subList(0, Math.min(all.size(), number("--mutants")));
        }
        List<String> names = new ArrayList<>(survivors(Path.of(options.get("--survivors-of"))));
        List<Mutant> sample =
                all.stream().filter(mutant -> names.remove(mutant.name())).toList();
        names.forEach(name -> System.out.println("Not in the current sources: " + name));
        return sample;
    }

    private void measure(List<Mutant> sample) throws Exception {
        List<String> classes = sample.stream().map(Mutant::className).distinct().toList();
        for (String name : classes) {
            define(name, Probes.insert(mutants.original(name), sample));
        }
        List<String> rows =
                killers
                        .measure(Pattern.compile(options.get("--tests")), options.get("--tags"), number("--seeds"))
                        .stream()
                        .map(killer -> killer.nanos() + "\t"
                                + HexFormat.of().formatHex(killer.reached().toByteArray()) + "\t" + killer.id())
                        .toList();
        for (String name : classes) {
            define(name, mutants.original(name));
        }
        Files.move(Files.write(Path.of(COVERAGE + ".tmp"), rows), COVERAGE);
    }

    private Result test(Mutant mutant, List<Killer> reaching) throws Exception {
        if (reaching.isEmpty()) {
            return new Result(Status.NOT_REACHED, "-");
        }
        define(mutant.className(), mutants.mutated(mutant));
        Status status = Status.SURVIVED;
        int count = 0;
        for (long nanos = 0;
                status == Status.SURVIVED && count < reaching.size() && nanos < number("--limit") * SECOND;
                count++) {
            status = attempt(reaching.get(count));
            nanos += reaching.get(count).nanos();
        }
        define(mutant.className(), mutants.original(mutant.className()));
        Files.deleteIfExists(FIRST_MUTANT);
        if (status == Status.SURVIVED) {
            return new Result(status, "passed " + count + " of " + reaching.size() + " tests and seeds");
        }
        // A kill is false if an earlier mutant has left bad static state behind, or if the JVM has become slow.
        Killer killer = reaching.get(count - 1);
        if (attempt(killer) != Status.SURVIVED) {
            System.out.println(killer.shortName() + " also fails without the mutant; restarting the JVM.");
            System.exit(EXIT_RESTART);
        }
        return new Result(status, killer.shortName());
    }

    /** The timeout counts CPU time, so that a busy machine kills no mutant. */
    private Status attempt(Killer killer) throws InterruptedException {
        AtomicBoolean hasPassed = new AtomicBoolean();
        Thread thread = new Thread(() -> hasPassed.set(killers.passes(killer.id())));
        thread.setUncaughtExceptionHandler((failed, error) -> {});
        thread.start();
        for (thread.join(50); thread.isAlive(); thread.join(50)) {
            restartIfHeapIsFull();
            if (ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId())
                    > 4 * SECOND + 10 * killer.nanos()) {
                return Status.TIMED_OUT;
            }
        }
        return hasPassed.get() ? Status.SURVIVED : Status.KILLED;
    }

    /** The collector can run for many minutes before it throws OutOfMemoryError, and its time is not the test thread's. */
    private static void restartIfHeapIsFull() {
        Runtime runtime = Runtime.getRuntime();
        if (runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 100 * 99) {
            runtime.halt(EXIT_RESTART);
        }
    }

    /** Initializes the class first, so that no static field is computed by a mutant. */
    private void define(String className, byte[] bytes) throws Exception {
        instrumentation.redefineClasses(
                new ClassDefinition(Class.forName(className), withoutComponentAnnotations(bytes)));
    }

    /** Java 25 corrupts a redefined record if a component has a type annotation, such as {@code @Nullable} (JDK-8376185). */
    private static byte[] withoutComponentAnnotations(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        if (type.recordComponents != null) {
            type.recordComponents.forEach(component -> component.visibleTypeAnnotations = null);
        }
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    private int number(String option) {
        return Integer.parseInt(options.get(option));
    }

    private static List<String> survivors(Path results) throws IOException {
        return rows(results).stream()
                .filter(row -> List.of(Status.SURVIVED, Status.NOT_REACHED).contains(Status.valueOf(row[0])))
                .map(row -> row[1])
                .toList();
    }

    private static List<String[]> rows(Path file) throws IOException {
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> line.split("\t"))
                        .toList()
                : List.of();
    }
}
