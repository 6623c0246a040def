package io.matriarch.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the naming and test rules of CONTRIBUTING.md. */
class WordsTest {
    /** These words say nothing about a class. Suffixes such as Handler, Factory or Config are welcome. */
    private static final Pattern EMPTY_WORD = Pattern.compile("(Helper|Utils?|Impl)(?![a-z])");

    /** Paraphrases of standard terms: timeout, request, random, warm-up and fault. */
    private static final Pattern PARAPHRASE = Pattern.compile("(?i:patience|misfortune)|Wish|Chance|Rehears");

    @Test
    void classNames_useMeaningfulStandardWords() {
        // Public classes of these modules cannot be renamed.
        List<String> frozen = House.lines(Path.of("src", "test", "resources", "house", "public-api.txt"));
        assertThat(House.CLASSES.stream()
                        .filter(type -> !frozen.contains(type.getName()))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> EMPTY_WORD.matcher(name).find()
                                || PARAPHRASE.matcher(name).find()))
                .isEmpty();
    }

    @Test
    void everyPackage_saysWhatItIs() {
        List<Path> silent = House.sources("main").stream()
                .map(Path::getParent)
                .distinct()
                .filter(directory ->
                        !directory.resolve("package-info.java").toFile().exists())
                .toList();
        assertThat(silent).isEmpty();
    }

    @Test
    void tests_neitherSleepNorRestNorRepeat() {
        Pattern forbidden = Pattern.compile("\\.sleep\\(|@Disabled|@RepeatedTest|@RetryingTest|org\\.mockito");
        List<String> found = House.sources("test").stream()
                .filter(file -> !file.endsWith("WordsTest.java"))
                .flatMap(file -> House.lines(file).stream()
                        .filter(line -> forbidden.matcher(line).find())
                        .map(line -> House.root().relativize(file) + ": " + line.trim()))
                .toList();
        assertThat(found).isEmpty();
    }
}
