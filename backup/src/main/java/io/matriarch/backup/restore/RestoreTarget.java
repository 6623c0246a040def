package io.matriarch.backup.restore;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * The running ensemble that a restore writes to.
 *
 * @param adminUrls the admin ports among which to find the leader's; empty to discover it
 * @param commands builds the commands to print
 * @param maxRequestBytes the size limit for one request
 */
public record RestoreTarget(
        List<Address> servers, Network network, List<URI> adminUrls, SuggestedCommands commands, int maxRequestBytes) {
    /**
     * Takes the size limit from the client's {@code jute.maxbuffer}.
     *
     * @throws IllegalArgumentException if that is not a number
     */
    public RestoreTarget(List<Address> servers, Network network, List<URI> adminUrls, SuggestedCommands commands) {
        this(
                servers,
                network,
                adminUrls,
                commands,
                network.access()
                        .settings()
                        .getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT));
    }

    String connectString() {
        return servers.stream().map(Address::toString).collect(Collectors.joining(","));
    }

    /** Returns a restore command for the same ensemble. */
    String restoreCommand(Object... arguments) {
        List<String> words = new ArrayList<>(List.of("restore"));
        List.of(arguments).forEach(argument -> words.add(argument.toString()));
        List<Object> rest = new ArrayList<>();
        adminUrls.forEach(url -> rest.addAll(List.of("--admin", url)));
        return commands.line(words, rest.toArray());
    }
}
