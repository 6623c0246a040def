package io.matriarch.core.zab.identity;

import java.util.Arrays;

/** The software that a server of the model runs. {@link Bounds} names it by its initial. */
enum Software {
    MATRIARCH,
    /** Matriarch 0.2.0. It applies the same rules, but neither gives, takes nor recognizes a provisional copy. */
    PREVIOUS,
    /** Sends no claim, and stores no ID or admissions. It always votes with its epoch and zxid, follows any leader, and can lead. */
    ZOOKEEPER;

    static Software of(char initial) {
        return Arrays.stream(values())
                .filter(software -> software.name().charAt(0) == initial)
                .findFirst()
                .orElseThrow();
    }
}
