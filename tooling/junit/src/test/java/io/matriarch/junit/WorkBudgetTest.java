package io.matriarch.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class WorkBudgetTest {
    static class Samples {
        @Test
        void small() {
            allocate(20);
        }

        @Test
        void alsoSmall() {
            allocate(20);
        }

        @Test
        void large() {
            allocate(40);
        }

        @ParameterizedTest
        @ValueSource(ints = {18, 19, 20})
        void largeInTotal(int megabytes) {
            allocate(megabytes);
        }

        @Test
        @VerifyTier
        void largeInALaterTier() {
            allocate(40);
        }

        private static void allocate(int megabytes) {
            assertThat(new byte[megabytes << 20]).isNotEmpty();
        }
    }

    @Test
    void eachMethodOfTheFirstTierThatExceedsTheBudgetFailsOnce() {
        assertThat(failures("32"))
                .allMatch(message -> message.contains("32 MB") && message.contains("@VerifyTier"))
                .map(message -> message.split(" ")[0])
                .containsExactlyInAnyOrder("large", "largeInTotal");
    }

    @Test
    void anEmptyBudgetIsNoLimit() {
        assertThat(failures("")).isEmpty();
    }

    private static List<String> failures(String budget) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        request()
                                .selectors(selectClass(Samples.class))
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                .configurationParameter(WorkBudget.MEGABYTES, budget)
                                .build(),
                        listener);
        assertThat(listener.getSummary().getTestsStartedCount()).isEqualTo(7);
        return listener.getSummary().getFailures().stream()
                .map(failure -> failure.getException().getMessage())
                .toList();
    }
}
