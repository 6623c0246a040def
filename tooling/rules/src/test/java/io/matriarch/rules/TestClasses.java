package io.matriarch.rules;

import com.tngtech.archunit.core.domain.JavaClasses;

/** The test classes of all modules. Main classes that they refer to have a name, but no members or annotations. */
final class TestClasses {
    static final JavaClasses ALL = SourceSet.TEST.compiled().importClasses();

    private TestClasses() {}
}
