package io.matriarch.compat.guide;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The examples that the soak runs, with the longest scenarios first. */
enum GuideScenario {
    KAFKA("docs/guide/spring-boot.md"),
    JOBS("docs/guide/jobs.md"),
    ACTIVEMQ("docs/guide/spring-boot.md"),
    SPRING_BOOT("docs/guide/spring-boot.md"),
    README("README.md"),
    FENCING("docs/guide/fencing.md"),
    CANDIDATE("docs/guide/candidate.md"),
    LAST_WILL("docs/guide/last-will.md"),
    OTHER_LANGUAGES("docs/guide/other-languages.md"),
    STOPPING("docs/guide/stopping.md"),
    RECIPES("docs/guide/recipes.md");

    final String page;

    GuideScenario(String page) {
        this.page = page;
    }

    boolean hasBroker() {
        return this == KAFKA || this == ACTIVEMQ;
    }

    boolean hasOutbox() {
        return this == README || this == FENCING;
    }

    boolean isSpring() {
        return hasBroker() || this == SPRING_BOOT;
    }

    /** Whether the work is a transaction, which the product must fence. The other examples pass a token to the reader's ledger. */
    boolean isTransactional() {
        return hasOutbox() || isSpring();
    }

    /** Only the outbox examples give their database to the library. */
    List<GuideFault> faults() {
        List<GuideFault> faults = new ArrayList<>(List.of(GuideFault.values()));
        faults.removeIf(fault -> (fault == GuideFault.PAUSE_BEFORE_COMMIT && !isTransactional())
                || (fault == GuideFault.CUT_FROM_DATABASE && !hasOutbox()));
        return faults;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
