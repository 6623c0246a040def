package io.matriarch.server.config;

/**
 * An explanation for {@code --check} that a template cannot express. Each subject implements it with one enum, because linking a lambda for
 * each key would slow down startup.
 */
interface Explanation {
    String NONE = "is in effect";
    String STANDALONE = "has no effect on a standalone server";

    /**
     * Describes the effect of a setting, from the effective values and never from the text of the file.
     *
     * @param config the configuration, which can be invalid
     * @param name the name of the setting, including the suffix of a prefix key
     */
    String of(ServerConfig config, String name);

    /** Formats a duration in seconds if that is exact, and otherwise in milliseconds. */
    static String time(long millis) {
        return millis % 1000 == 0 && millis > 0 ? millis / 1000 + " s" : millis + " ms";
    }
}
