package io.matriarch.cli.disk;

import picocli.CommandLine.Option;

/** The output options of {@code log} and {@code snapshot}. */
final class OutputOptions {
    @Option(names = "--data", description = "Also print znode data: as text if it is UTF-8, otherwise in hexadecimal.")
    private boolean isWithData;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(names = "--summary", description = "Print only a summary of each file and any problems.")
    private boolean isSummary;

    boolean isWithData() {
        return isWithData;
    }

    boolean isJson() {
        return isJson;
    }

    boolean isSummary() {
        return isSummary;
    }
}
