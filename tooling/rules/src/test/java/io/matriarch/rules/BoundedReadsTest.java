package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A file of any size can exhaust the heap, so the product reads a whole file only through {@code FileLimit}. */
@VerifyTier
class BoundedReadsTest {
    private static final String PRODUCT =
            "io\\.matriarch\\.(keys|storage|server|logging|candidate|spring|testkit|admin|backup|console|provision|supervisor|cli)\\..*";

    /** The files that these classes read belong to the kernel or the C library. */
    private static final Set<String> READ_SYSTEM_FILES = Set.of(
            "ArgumentEncoding",
            "CommandLauncher",
            "CpuWait",
            "DirectoryLocks",
            "JvmFigures",
            "LocalProcess",
            "LockFile",
            "OpenFiles",
            "Owner",
            "ProcessIdentity",
            "RunningServer",
            "WitnessSocket");

    /** These formats have a limit of their own. */
    private static final Set<String> CHECK_THE_SIZE = Set.of("BackupManifest", "Journal");

    @Test
    void product_readsNoFileWithoutALimit() {
        assertThat(MainClasses.ALL.stream()
                        .filter(type -> type.getName().matches(PRODUCT))
                        .filter(type -> !READ_SYSTEM_FILES.contains(type.getSimpleName())
                                && !CHECK_THE_SIZE.contains(type.getSimpleName()))
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> readsWholeFile(access.getTarget()))
                        .map(JavaAccess::getSourceCodeLocation))
                .as("reads that should use FileLimit")
                .isEmpty();
    }

    private static boolean readsWholeFile(AccessTarget target) {
        return target.getOwner().isEquivalentTo(Files.class)
                && target.getName().matches("readAllBytes|readAllLines|readString|lines");
    }
}
