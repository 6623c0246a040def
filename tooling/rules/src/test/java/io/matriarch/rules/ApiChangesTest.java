package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Plants changes in a small API to show that {@link PublicApiTest} would reject them. */
@VerifyTier
class ApiChangesTest {
    private static final String ORIGINAL = """
            package io.matriarch.server;
            class Base { public void inherited() {} }
            public class Planted extends Base implements Cloneable {
                public static final int LIMIT = 1;
                public static void start(java.util.List<String> names) {}
                protected void hook() {}
                public enum Mode { FAST, SAFE }
                public @interface Job { int retries() default 3; }
                public interface Listener { default void changed() {} }
            }
            """;

    @TempDir
    static Path directory;

    private static List<String> listed;

    @BeforeAll
    static void listOriginal() throws Exception {
        listed = compile(ORIGINAL).entries();
    }

    @TestFactory
    Stream<DynamicTest> incompatibleChange_removesAnEntry() {
        return Stream.of(
                removes("Planted.inherited(", "extends Base", ""),
                removes("Cloneable", "implements Cloneable", ""),
                removes("Planted :", "public class", "public final class"),
                removes("LIMIT", "= 1", "= 2"),
                removes("start(", "static void", "void"),
                removes("start(", "<String>", "<Long>"),
                removes("hook(", "protected", "private"),
                removes("hook(", "hook()", "hook() throws Exception"),
                removes("SAFE", ", SAFE", ""),
                removes("retries(", "default 3", ""),
                removes("changed(", "default void changed() {}", "void changed();"));
    }

    @Test
    void newMember_isAnEntryUnlessInternal() throws Exception {
        PublicApi api = compile(ORIGINAL.replace(
                "hook() {}",
                "hook() {} public void added() {} @io.matriarch.server.internal.Internal public void marked() {}"));
        assertThat(api.entries())
                .filteredOn(entry -> !listed.contains(entry))
                .containsExactly("io.matriarch.server.Planted.added() : void");
    }

    @Test
    void packageOfTheServer_hasEntriesOnlyIfItIsDocumented() throws Exception {
        assertThat(compile(ORIGINAL.replace("matriarch.server;", "matriarch.server.config;"))
                        .entries())
                .hasSameSizeAs(listed);
        assertThat(compile(ORIGINAL.replace("matriarch.server;", "matriarch.server.link;"))
                        .entries())
                .isEmpty();
    }

    private static DynamicTest removes(String entry, String before, String after) {
        return dynamicTest(before + " -> " + after, () -> {
            List<String> remaining = compile(ORIGINAL.replace(before, after)).entries();
            assertThat(listed).anyMatch(old -> old.contains(entry) && !remaining.contains(old));
        });
    }

    private static PublicApi compile(String source) throws Exception {
        Path work = Files.createTempDirectory(directory, "api");
        List<Path> sources = List.of(
                Files.writeString(work.resolve("Planted.java"), source),
                Repository.sourceDirectory("server").resolve("main/java/io/matriarch/server/internal/Internal.java"));
        Compilation compilation = Compilation.run(sources, List.of(), work.resolve("classes"));
        return new PublicApi(compilation.importClasses(), compilation.directory());
    }
}
