package io.matriarch.rules;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.api.Test;

/** Enforces the boundaries between the packages of the benchmarks. */
@VerifyTier
class BenchPackagesTest {
    @Test
    void rootPackage_hasOnlyTheEntryPoint() {
        classes()
                .that()
                .resideInAPackage("io.matriarch.bench")
                .should()
                .haveNameMatching(".*\\.(BenchCommand.*|package-info)")
                .check(MainClasses.ALL);
    }

    @Test
    void benchmarks_shareOnlyTheCommonPackages() {
        slices().matching("io.matriarch.bench.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(alwaysTrue(), resideInAnyPackage("..bench.run", "..bench.summary", "..bench.etcd"))
                .check(MainClasses.ALL);
    }

    @Test
    void soakScenarios_shareOnlyTheFramework() {
        slices().matching("io.matriarch.bench.soak.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(alwaysTrue(), resideInAnyPackage("..soak.framework"))
                .check(MainClasses.ALL);
    }

    @Test
    void statisticsAndTables_useOnlyTheJdkAndCommonsStatistics() {
        ModuleDependenciesTest.mayUse("bench.summary", "org.apache.commons.statistics..");
    }
}
