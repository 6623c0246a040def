package io.matriarch.storage;

import java.io.IOException;

/** An action that performs file I/O. */
@FunctionalInterface
interface DiskWork {
    void run() throws IOException;
}
