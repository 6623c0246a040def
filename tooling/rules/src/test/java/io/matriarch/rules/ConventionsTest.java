package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the naming and test rules of CONTRIBUTING.md. */
@VerifyTier
class ConventionsTest {
    /** These words say nothing about a class. Suffixes such as Handler, Factory or Config are welcome. */
    private static final Pattern EMPTY_WORD = Pattern.compile("(Helper|Utils?|Impl)(?![a-z])");

    /** Paraphrases of standard terms: timeout, request, random, warm-up and fault. */
    private static final Pattern PARAPHRASE = Pattern.compile("(?i:patience|misfortune)|Wish|Chance|Rehears");

    @Test
    void classNames_useMeaningfulStandardWords() {
        // Public classes of these modules cannot be renamed.
        List<String> frozen = Repository.entries("public-api.txt").stream()
                .map(entry -> entry.split(" ")[0])
                .toList();
        assertThat(MainClasses.ALL.stream()
                        .filter(type -> !frozen.contains(type.getName()))
                        .map(JavaClass::getSimpleName)
                        .filter(name -> EMPTY_WORD.matcher(name).find()
                                || PARAPHRASE.matcher(name).find()))
                .isEmpty();
    }

    @Test
    void everyPackage_isDocumented() {
        List<Path> undocumented = Repository.sources("main").stream()
                .map(Path::getParent)
                .distinct()
                .filter(directory ->
                        !directory.resolve("package-info.java").toFile().exists())
                .toList();
        assertThat(undocumented).isEmpty();
    }

    @Test
    void tests_useTheHarnessToStartProcessesToWaitAndForKerberos() {
        assertThat(TestClasses.ALL.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(
                                access -> access.getTarget()
                                        .getFullName()
                                        .matches(
                                                ".*\\.(ProcessBuilder\\.<init>|Runtime\\.exec|Awaitility\\.|SimpleKdcServer\\.).*"))
                        .map(access -> access.getDescription()))
                .as("use ProcessCommand, Await or KerberosRealm")
                .isEmpty();
    }

    @Test
    void tests_haveNoSleepsRerunsOrMocks_andAreEnabled() {
        Pattern forbidden = Pattern.compile("\\.sleep\\(|@Disabled|@RepeatedTest|@RetryingTest|org\\.mockito");
        List<String> found = Repository.sources("test").stream()
                .filter(file -> !file.endsWith("ConventionsTest.java"))
                .flatMap(file -> Repository.lines(file).stream()
                        .filter(line -> forbidden.matcher(line).find())
                        .map(line -> Repository.root().relativize(file) + ": " + line.trim()))
                .toList();
        assertThat(found).isEmpty();
    }
}
