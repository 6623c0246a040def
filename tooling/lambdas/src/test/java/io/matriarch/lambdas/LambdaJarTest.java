package io.matriarch.lambdas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JVM's own lambdas say what is right. */
class LambdaJarTest {
    @TempDir
    Path directory;

    @Test
    void everyKindOfLambda_answersAndFails_asTheJvmsOwn() throws Exception {
        try (URLClassLoader loader = loaderOf(copied(samples()))) {
            Map<String, Callable<?>> rewritten = samplesOf(loader);

            assertThat(outcomes(rewritten)).isEqualTo(outcomes(new Samples().get()));
            assertThat(rewritten.values())
                    .allSatisfy(
                            lambda -> assertThat(lambda.getClass().isHidden()).isFalse());
        }
    }

    @Test
    void librariesAndOtherFiles_stayAsTheyAre_andInTheirOrder() throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n".getBytes(UTF_8));
        entries.put("org/library/Samples.class", classFile(Samples.class));
        entries.put("io/matriarch/notes.txt", "no class".getBytes(UTF_8));

        try (ZipFile copy = new ZipFile(copied(entries).toFile())) {
            assertThat(copy.stream().map(ZipEntry::getName)).containsExactlyElementsOf(entries.keySet());
            for (String name : entries.keySet()) {
                assertThat(copy.getInputStream(copy.getEntry(name))).hasBinaryContent(entries.get(name));
            }
        }
    }

    @Test
    void aNestedClassWithoutItsHost_isNamed() throws IOException {
        List<byte[]> alone = List.of(classFile(Samples.Greeter.class));

        assertThatThrownBy(() -> LambdaClasses.of(alone))
                .hasMessageContaining("Samples$Greeter is nested in io/matriarch/lambdas/Samples, which is missing");
    }

    @Test
    void aClassWithTheNameOfALambda_isNotReplaced() throws IOException {
        Map<String, byte[]> entries = samples();
        String name = "io/matriarch/lambdas/Samples$Lambda1";
        entries.put(name + ".class", LambdaClasses.of(entries.values()).get(name));

        assertThatThrownBy(() -> copied(entries)).hasMessageContaining(name + " has the same name");
    }

    private static Map<String, Object> outcomes(Map<String, Callable<?>> samples) throws Exception {
        Map<String, Object> outcomes = new LinkedHashMap<>();
        for (Map.Entry<String, Callable<?>> sample : samples.entrySet()) {
            try {
                outcomes.put(sample.getKey(), sample.getValue().call());
            } catch (ClassCastException | NullPointerException e) {
                outcomes.put(sample.getKey(), e.getClass());
            }
        }
        return outcomes;
    }

    private static Map<String, byte[]> samples() throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        for (Class<?> member : Samples.class.getNestMembers()) {
            entries.put(entryName(member), classFile(member));
        }
        return entries;
    }

    private static byte[] classFile(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + entryName(type))) {
            return in.readAllBytes();
        }
    }

    private static String entryName(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private Path copied(Map<String, byte[]> entries) throws IOException {
        Path from = directory.resolve("from.jar");
        Path to = directory.resolve("to.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(from))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        LambdaJar.main(new String[] {from.toString(), to.toString()});
        return to;
    }

    private static URLClassLoader loaderOf(Path jar) throws IOException {
        return new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    @SuppressWarnings("unchecked") // it is a copy of Samples
    private static Map<String, Callable<?>> samplesOf(ClassLoader loader) throws ReflectiveOperationException {
        Object copy = loader.loadClass(Samples.class.getName()).getConstructor().newInstance();
        return ((Supplier<Map<String, Callable<?>>>) copy).get();
    }
}
