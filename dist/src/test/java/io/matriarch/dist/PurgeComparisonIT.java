package io.matriarch.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares PurgeTxnLog with ZooKeeper's class on generated directories and arguments: files, both streams and the exit code. */
class PurgeComparisonIT {
    private static final List<String> COUNTS =
            List.of("3", "3", "3", "4", "5", "+3", "03", "2", "-1", "x", "", "2147483647", "2147483648");

    @TempDir
    private Path directory;

    private record Outcome(String exit, List<String> out, String err, List<Path> files) {}

    @Test
    void generatedRuns_matchZooKeeper() throws Exception {
        List<Path> libraries = files(Path.of("target/libraries")).stream()
                .filter(jar -> jar.getFileName().toString().matches("(zookeeper|slf4j|metrics|snappy|commons).*"))
                .toList();
        try (URLClassLoader zooKeeper = loader(libraries);
                URLClassLoader matriarch = loader(List.of(Path.of("target/matriarch.jar")))) {
            for (int seed = 0; seed < Integer.getInteger("purge.seeds", 100); seed++) {
                assertThat(run(matriarch, generate(seed)))
                        .as("seed %d", seed)
                        .isEqualTo(run(zooKeeper, generate(seed)));
            }
        }
    }

    private String[] generate(int seed) throws IOException {
        for (Path file : files(directory)) {
            Files.delete(file);
        }
        SplittableRandom random = new SplittableRandom(seed);
        Path data = directory.resolve("my data");
        Path logs = random.nextBoolean() ? data : directory.resolve("logs");
        for (Path recorded : files(Path.of("../storage/src/test/resources/apache-3.9.5/plain"))) {
            String name = recorded.getFileName().toString().replace(".gz", "");
            Path file = Files.createDirectories((name.startsWith("log") ? logs : data).resolve("version-2"))
                    .resolve(name);
            if (random.nextInt(5) > 0) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(recorded))) {
                    Files.write(file, in.readNBytes(1 << 16));
                }
                Files.setLastModifiedTime(file, FileTime.fromMillis(random.nextLong(1L << 40)));
            }
        }
        String count = COUNTS.get(random.nextInt(COUNTS.size()));
        List<Object> arguments = switch (random.nextInt(10)) {
            case 0 -> List.of(data, count);
            case 1 -> List.of(data, "-n", count);
            case 2 -> List.of(data, logs, "-n", count);
            case 3 -> List.of(logs, data, "-c", count);
            case 4 -> List.of(logs, data.resolve("missing"), "-n", count);
            default -> List.of(logs + "/", data, "-n", count);
        };
        return arguments.stream().map(Object::toString).toArray(String[]::new);
    }

    private Outcome run(ClassLoader loader, String[] arguments) throws Exception {
        PrintStream realOut = System.out;
        PrintStream realErr = System.err;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String exit = "0";
        try {
            System.setOut(new PrintStream(out, true, UTF_8));
            System.setErr(new PrintStream(err, true, UTF_8));
            loader.loadClass("org.apache.zookeeper.server.PurgeTxnLog")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
        } catch (InvocationTargetException e) {
            exit = e.getCause() instanceof IOException
                    ? "IOException"
                    : e.getCause().toString();
        } finally {
            System.setOut(realOut);
            System.setErr(realErr);
        }
        // ZooKeeper removes files in directory order.
        return new Outcome(exit, out.toString(UTF_8).lines().sorted().toList(), err.toString(UTF_8), files(directory));
    }

    /** Returns a class loader in which an exit throws. */
    private static URLClassLoader loader(List<Path> jars) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Consumer<Integer> exit = code -> {
            throw new IllegalStateException("exit " + code);
        };
        loader.loadClass("org.apache.zookeeper.util.ServiceUtils")
                .getMethod("setSystemExitProcedure", Consumer.class)
                .invoke(null, exit);
        return loader;
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
