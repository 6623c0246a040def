package io.matriarch.supervisor.elect;

import io.matriarch.supervisor.SessionSettings;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@link ElectRun} that elections and jobs share.
 *
 * @param program null to only report the leader
 * @param variables additions to the environment of the program and the health check
 * @param metrics the address of the metrics and probes; null for none
 */
public record ElectSettings(
        String path,
        SessionSettings session,
        @Nullable Program program,
        Map<String, String> variables,
        StopPolicy stop,
        @Nullable InetSocketAddress metrics) {
    /**
     * The command to run.
     *
     * @param typedBytes the original bytes of each word; empty if they are unknown
     * @param charset the character set in which the JVM passes arguments
     */
    public record Program(List<String> words, List<byte[]> typedBytes, Charset charset) {}
}
