package io.matriarch.cli.metrics;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.cli.option.ListenAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --metrics} of {@code elect} and the sidecar. */
public final class MetricsOption {
    @Option(
            names = "--metrics",
            paramLabel = "[HOST]:PORT",
            description = "Serve Prometheus metrics at /metrics, and probes at /livez and /readyz.")
    private @Nullable String address;

    /** Starts the endpoint if the option is present. Throws IllegalArgumentException if the address is invalid or cannot be bound. */
    public Optional<MetricsEndpoint> serve(ElectionSession session, Consumer<String> infoOutput) {
        if (address == null) {
            return Optional.empty();
        }
        try {
            MetricsEndpoint endpoint = new MetricsEndpoint(ListenAddress.parse("--metrics", address), session);
            infoOutput.accept("serving /metrics, /livez and /readyz on port " + endpoint.port());
            return Optional.of(endpoint);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot listen on --metrics " + address + ": " + e.getMessage(), e);
        }
    }
}
