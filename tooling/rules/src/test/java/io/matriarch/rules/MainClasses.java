package io.matriarch.rules;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.nio.file.Path;

/** The main classes of all modules except dist and the microbenchmarks. */
final class MainClasses {
    static final Path DIRECTORY = SourceSet.MAIN.compiled().directory();
    static final JavaClasses ALL = SourceSet.MAIN.compiled().importClasses();

    private MainClasses() {}
}
