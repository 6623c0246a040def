package io.matriarch.cli.metrics;

import io.matriarch.cli.option.ListenAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --metrics} of {@code elect} and the sidecar. */
public final class MetricsOption {
    @Option(
            names = "--metrics",
            paramLabel = "[HOST]:PORT",
            description = "Serve Prometheus metrics at /metrics, and probes at /livez and /readyz.")
    private @Nullable String address;

    /** Returns null without the option. Throws IllegalArgumentException if the address is invalid. */
    public @Nullable InetSocketAddress address() {
        return address == null ? null : ListenAddress.parse("--metrics", address);
    }
}
