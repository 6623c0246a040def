package io.matriarch.server;

import io.matriarch.server.link.OpenFiles;
import io.matriarch.server.metrics.Metrics;

/** Exports the file descriptor metrics of this process, if the operating system provides them. */
final class ProcessGauges {
    private ProcessGauges() {}

    static void measure(Metrics metrics) {
        OpenFiles files = OpenFiles.ofThisProcess();
        if (files != null) {
            metrics.gauge(
                    "open_file_descriptor_count", "open file descriptors, including sockets", files.open()::getAsLong);
            metrics.gauge(
                    "max_file_descriptor_count", "limit on open file descriptors (ulimit -n)", files.most()::getAsLong);
        }
    }
}
