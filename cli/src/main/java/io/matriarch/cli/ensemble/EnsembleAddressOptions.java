package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.contact.ServersOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that identify the servers of an ensemble. */
public final class EnsembleAddressOptions extends ServersOption {
    @Option(
            names = "--config",
            paramLabel = "ZOO.CFG",
            description = "A configuration file of the ensemble, with server.N lines or the name of a dynamic file.")
    private @Nullable Path configFile;

    /** Returns the options of a command that uses the local server by default. */
    static EnsembleAddressOptions withLocalDefault() {
        EnsembleAddressOptions options = new EnsembleAddressOptions();
        options.connection().withDefault(ConnectionOptions.LOCAL);
        return options;
    }

    public Network network() {
        setConfig(configFile);
        return network(null);
    }

    /** Returns a discovery that falls back on the membership in {@code --config}. */
    EnsembleDiscovery discovery(Network network) throws CannotVerifyException {
        return new EnsembleDiscovery(
                network, addresses(), configFile == null ? null : EnsembleMembers.readConfiguration(configFile));
    }

    /**
     * Returns the client addresses, each with its server id if known. Call it after {@link #network()}.
     *
     * @throws CannotVerifyException if the configuration cannot be read
     */
    public Map<Address, @Nullable Long> addresses() throws CannotVerifyException {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        if (configFile != null) {
            // Members on one host cannot all use the file's clientPort, so such an address identifies none of them.
            EnsembleMembers.read(configFile, isSecure())
                    .clientAddresses()
                    .forEach((sid, address) -> addresses.put(address, addresses.containsKey(address) ? null : sid));
        }
        named().forEach(address -> addresses.putIfAbsent(address, null));
        if (addresses.isEmpty()) {
            throw wrong(
                    configFile == null
                            ? "--servers or --config is missing, and no --context names servers"
                            : configFile + " has no client ports: add --servers"
                                    + (isSecure()
                                            ? ""
                                            : ". A secureClientPort needs the TLS settings of --context or --client-configuration"));
        }
        return addresses;
    }
}
