package io.matriarch.core.zab.role;

/** A callback for the result of a leadership transfer request. */
@FunctionalInterface
public interface TransferRequester {
    /**
     * Called exactly once, at the latest when the leader steps down.
     *
     * @param isDone whether, as far as the previous leader can tell, leadership has passed to the target
     * @param text a human-readable description of the result
     */
    void answered(boolean isDone, String text);
}
