package io.matriarch.backup.restore;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.wire.text.ShellWords;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * The running ensemble that a restore writes to.
 *
 * @param adminUrls the admin ports among which to find the leader's; empty for the default port
 * @param accessArguments the command-line options for TLS and credentials, which suggested commands repeat
 * @param maxRequestBytes the size limit for one request
 */
public record RestoreTarget(
        List<Address> servers,
        Network network,
        List<URI> adminUrls,
        List<String> accessArguments,
        int maxRequestBytes) {
    /**
     * Takes the size limit from the client's {@code jute.maxbuffer}.
     *
     * @throws IllegalArgumentException if that is not a number
     */
    public RestoreTarget(List<Address> servers, Network network, List<URI> adminUrls, List<String> accessArguments) {
        this(
                servers,
                network,
                adminUrls,
                accessArguments,
                network.access()
                        .settings()
                        .getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT));
    }

    String connectString() {
        return servers.stream().map(Address::toString).collect(Collectors.joining(","));
    }

    /** Returns the start of a command line that reaches the same servers with the same credentials. */
    String command(String name, Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("matriarch", name));
        words.addAll(List.of(arguments));
        words.addAll(List.of("--servers", connectString()));
        words.addAll(accessArguments);
        adminUrls.forEach(url -> words.addAll(List.of("--admin", url)));
        return ShellWords.line(words);
    }
}
