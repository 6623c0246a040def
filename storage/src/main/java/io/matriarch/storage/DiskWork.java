package io.matriarch.storage;

import java.io.IOException;

/** Something that is done with files. */
@FunctionalInterface
interface DiskWork {
    void run() throws IOException;
}
