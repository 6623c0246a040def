package io.matriarch.provision.check;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The load that running servers report, summed up because all clients can move to one server during a migration.
 *
 * @param connections null if no server reported them
 * @param watches null if no server reported them
 * @param errors one line for each server that could not be queried
 * @param responses the responses of all servers to {@code srvr} and {@code mntr}
 * @param isRequested whether the user has listed the servers, so that a check is incomplete without their responses
 */
public record ClientLoad(
        @Nullable Long connections,
        @Nullable Long watches,
        List<String> errors,
        String responses,
        boolean isRequested) {
    /** No server was queried. */
    public static final ClientLoad UNKNOWN = new ClientLoad(null, null, List.of());

    public ClientLoad(@Nullable Long connections, @Nullable Long watches, List<String> errors) {
        this(connections, watches, errors, "", false);
    }

    public static ClientLoad query(Network network, List<Address> servers) {
        StringBuilder responses = new StringBuilder();
        List<String> errors = new ArrayList<>();
        for (Address server : EnsembleDiscovery.distinctServers(network, servers)) {
            try {
                String summary = FourLetterWord.send(network, server, "srvr");
                if (sum(summary, "Connections:") == null) {
                    throw new IOException("the server is not serving clients");
                }
                responses.append(summary).append('\n');
                responses.append(FourLetterWord.send(network, server, "mntr")).append('\n');
            } catch (IOException e) {
                errors.add("The load of " + server + " is not fully counted: " + e.getMessage());
            }
        }
        return new ClientLoad(
                sum(responses, "Connections:"), sum(responses, "zk_watch_count"), errors, responses.toString(), false);
    }

    /** Returns a copy for servers that the user has listed. */
    public ClientLoad requested() {
        return new ClientLoad(connections, watches, errors, responses, true);
    }

    /** Returns the errors that leave a check incomplete. */
    List<String> unchecked() {
        return isRequested ? errors : List.of();
    }

    /** Returns the other errors. A context also names servers that are stopped, such as the one that is being checked. */
    public List<String> warnings() {
        return isRequested ? List.of() : errors;
    }

    /** Returns the highest value that any server reported for any of these metrics; null if none did. */
    @Nullable
    public Long max(String... names) {
        return Stream.of(names)
                .flatMap(name -> values(responses, name))
                .reduce(Long::max)
                .orElse(null);
    }

    private static @Nullable Long sum(CharSequence responses, String name) {
        return values(responses, name).reduce(Long::sum).orElse(null);
    }

    /** Compat: with the Prometheus provider, mntr prints counts as floating-point numbers. */
    private static Stream<Long> values(CharSequence responses, String name) {
        return Pattern.compile("(?m)^" + name + "\\s+([0-9]+(\\.[0-9]+(E[0-9]+)?)?)")
                .matcher(responses)
                .results()
                .map(match -> (long) Double.parseDouble(match.group(1)));
    }
}
