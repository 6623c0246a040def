package io.matriarch.cli.terminal;

/** Adds and removes JVM shutdown hooks without throwing if a signal has already started the shutdown. */
public final class ShutdownHooks {
    private ShutdownHooks() {}

    /** Registers {@code hook}. Returns false if the JVM is already shutting down. */
    public static boolean add(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Removes {@code hook}. Returns false if the JVM is already shutting down, in which case the hook runs. */
    public static boolean remove(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
