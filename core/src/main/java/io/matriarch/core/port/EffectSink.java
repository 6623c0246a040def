package io.matriarch.core.port;

/** Collects the effects of a step, in order. */
@FunctionalInterface
public interface EffectSink {
    void emit(Effect effect);

    default void trace(TraceEvent event) {
        emit(new Effect.Trace(event));
    }
}
