package io.matriarch.server.config;

/** Collects configuration errors. */
@FunctionalInterface
interface ConfigErrorSink {
    /** Reports an error for {@code key}, spelled as in zoo.cfg. {@code text} says what is allowed. */
    void add(String key, String text);

    default void add(Key<?> key, String text) {
        add(key.name(), text);
    }

    /** Reports a probable mistake with which ZooKeeper runs. It is an error only in a configuration that is built in code. */
    default void addProbableMistake(String key, String text) {
        add(key, text);
    }

    /** Reports an error in the state of a directory. Such errors have their own exit code. */
    default void addDirectory(Key<?> key, String text) {
        add(key, text);
    }
}
