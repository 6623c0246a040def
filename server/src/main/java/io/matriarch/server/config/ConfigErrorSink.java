package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;

/** Collects the problems of a configuration. */
@FunctionalInterface
interface ConfigErrorSink {
    /** Reports a problem with {@code key}, spelled as in zoo.cfg. {@code detail} says what is allowed, and quotes no secret. */
    void report(Kind kind, String key, String detail);

    /** Reports an error. */
    default void add(String key, String detail) {
        report(Kind.INVALID, key, detail);
    }

    default void add(Key<?> key, String detail) {
        add(key.name(), detail);
    }

    /** Reports an error in the state of a directory. */
    default void addDirectory(Key<?> key, String detail) {
        report(Kind.DIRECTORY, key.name(), detail);
    }
}
