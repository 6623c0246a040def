package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Collects the effects of one step of a campaign, in order. Each request gets a new generation number, and only the reply to the latest
 * request is accepted.
 */
final class Outbox {
    private final List<CampaignEffect> effects = new ArrayList<>();
    private int generation;

    /** Clears the effects for a new step. */
    void open() {
        effects.clear();
    }

    /** The effects added since {@link #open}. The list is valid until the next call of that method. */
    List<CampaignEffect> effects() {
        return effects;
    }

    /** Adds a request tagged with a new generation number. */
    void request(IntFunction<CampaignEffect> factory) {
        effects.add(factory.apply(++generation));
    }

    /** Whether this is the generation number of the latest request. */
    boolean isAwaited(int answered) {
        return answered == generation;
    }

    /** Ignores the replies to all requests in flight. */
    void ignorePendingReplies() {
        generation++;
    }

    void add(CampaignEffect effect) {
        effects.add(effect);
    }

    void notifyListener(CandidacyEvent event) {
        effects.add(new CampaignEffect.Notify(event));
    }
}
