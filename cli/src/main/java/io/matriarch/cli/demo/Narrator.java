package io.matriarch.cli.demo;

/** Prints the events of the demo. Called by one thread at a time, in event order. */
interface Narrator {
    /**
     * Prints one event.
     *
     * @param nanos the time since the demo started
     */
    void print(long nanos, DemoEvent event);
}
