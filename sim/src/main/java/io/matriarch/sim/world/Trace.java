package io.matriarch.sim.world;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Produces the text of each step and a hash of all steps. The same seed must produce the same hash. Both are computed only on request. */
final class Trace {
    private static final long PRIME = 0x100000001B3L;

    private final @Nullable Consumer<String> sink;
    private final boolean isHashing;
    private @Nullable StepListener follower;
    private long hash = 0xCBF29CE484222325L;

    Trace(@Nullable Consumer<String> sink, boolean isHashing) {
        this.sink = sink;
        this.isHashing = isHashing;
    }

    /** Receives the effects of each step. */
    interface StepListener {
        void stepped(long nanos, int sid, List<Effect> effects);
    }

    void follow(StepListener listener) {
        follower = listener;
    }

    void step(long nanos, int sid, Event event, List<Effect> effects) {
        if (follower != null) {
            follower.stepped(nanos, sid, effects);
        }
        if (isHashing) {
            hashStep(nanos, sid, event, effects);
        }
        if (sink != null && !(event instanceof Event.TimePassed && effects.isEmpty())) {
            StringBuilder line = TraceText.start(nanos, "s" + sid);
            line.append(TraceText.of(event));
            for (Effect effect : effects) {
                line.append("\n                  -> ").append(TraceText.of(effect));
            }
            sink.accept(line.toString());
        }
    }

    /** Returns whether the trace text is requested. */
    boolean isRead() {
        return sink != null;
    }

    /** Adds a note about an action of the simulator, such as a fault. */
    void note(long nanos, int sid, String what) {
        note(nanos, "s" + sid, what);
    }

    void note(long nanos, String who, String what) {
        if (sink != null) {
            sink.accept(TraceText.start(nanos, who).append("** ").append(what).toString());
        }
    }

    long hash() {
        return hash;
    }

    private void hashStep(long nanos, int sid, Event event, List<Effect> effects) {
        mix(nanos);
        mix(sid);
        // The tree of a reloaded database has no deterministic toString.
        mix(event instanceof Event.Reloaded ? TraceText.of(event) : event.toString());
        for (Effect effect : effects) {
            mix(effect.toString());
            if (effect instanceof Effect.Append append) {
                mix(append.entry().payload().hashCode());
            }
        }
    }

    private void mix(String text) {
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * PRIME;
        }
    }

    private void mix(long value) {
        hash = (hash ^ value) * PRIME;
        hash ^= hash >>> 31;
    }
}
