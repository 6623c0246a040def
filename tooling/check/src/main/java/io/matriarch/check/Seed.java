package io.matriarch.check;

import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The seed of an attempt. Only a seed that the runner has drawn can pass a part, so that nobody can prepare one.
 *
 * @param value empty if the part takes no seed
 * @param isChosen whether it comes from {@code --seed}
 */
record Seed(String value, boolean isChosen) {
    static final Seed NONE = new Seed("", false);

    /**
     * Returns the seed of the next attempt. It is fresh, unless the last drawn seed is undecided: dropping the seeds that are slow or
     * inconclusive would select the easy ones.
     *
     * @param earlier the part's attempts at the same commit, oldest first
     */
    static Seed next(Optional<String> chosen, List<Attempt> earlier) {
        return chosen.map(value -> new Seed(value, true))
                .or(() -> earlier.stream()
                        .filter(attempt -> !attempt.seed().isChosen())
                        .reduce((older, newer) -> newer)
                        .filter(attempt -> attempt.status() == Status.NOT_RUN || attempt.status() == Status.INCOMPLETE)
                        .map(Attempt::seed))
                .orElseGet(Seed::draw);
    }

    /** Drawn seeds are above those of {@code mvn verify}, and leave room for counting up in an int. */
    private static Seed draw() {
        return new Seed(Integer.toString(new Random().nextInt(1_000_000, 1_000_000_000)), false);
    }

    Verdict restrict(Verdict verdict) {
        return isChosen && verdict.status() == Status.PASSED
                ? new Verdict(Status.INCOMPLETE, "nothing failed, but the seed was chosen with --seed")
                : verdict;
    }
}
