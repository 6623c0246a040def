package io.matriarch.server.config;

/** Collects configuration errors. */
@FunctionalInterface
interface ConfigErrorSink {
    /** Reports an error for {@code key}, spelled as in zoo.cfg. {@code text} says what is allowed. */
    void add(String key, String text);

    /** Reports an error in the state of a directory. Such errors have their own exit code. */
    default void addDirectory(String key, String text) {
        add(key, text);
    }
}
