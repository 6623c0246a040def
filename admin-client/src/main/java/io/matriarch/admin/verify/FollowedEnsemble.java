package io.matriarch.admin.verify;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.admin.observer.LeaderSearch;
import io.matriarch.admin.observer.LeaderSearch.Target;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.server.config.ToolConfig;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members and client addresses of the ensemble under verification, which can change during a long run. */
public final class FollowedEnsemble implements LeaderSearch.Source {
    private final @Nullable Path config;
    private final ToolConfig.@Nullable Observer settings;
    private final Network network;
    private final boolean isNamed;

    /** Whether a context has TLS for client ports only. That is no error by itself, because the quorum ports may use plaintext. */
    private final boolean lacksQuorumCertificate;

    /** The client addresses that the user gave, with the changes of later reconfigurations. */
    private final Set<Address> listed = new LinkedHashSet<>();

    private List<Address> clientAddresses;
    private EnsembleMembers found;
    private @Nullable Target unusedTarget;

    /** The members according to the last leader; null until a leader has sent them. */
    private @Nullable EnsembleMembers announced;

    /**
     * Takes the members from the file {@code config}, or from the {@code named} servers if that is null.
     *
     * @param settings the TLS and SASL settings for quorum ports; null for none
     */
    public FollowedEnsemble(
            @Nullable Path config, ToolConfig.@Nullable Observer settings, Network network, List<Address> named)
            throws CannotVerifyException {
        this.config = config;
        this.settings = settings;
        this.network = network;
        isNamed = !named.isEmpty();
        found = members(config, named, network);
        listed.addAll(isNamed ? named : found.clientAddresses().values());
        clientAddresses = isNamed ? EnsembleDiscovery.withServingMembers(network, named) : List.copyOf(listed);
        unusedTarget = new Target(found, QuorumConnector.of(settings, network));
        lacksQuorumCertificate = network.access().isSecure()
                && settings != null
                && settings.values() != null
                && settings.tls().isEmpty();
    }

    /** Returns the failure of the first join, preceded by the missing certificate if that can be its cause. */
    CannotVerifyException explainJoinFailure(CannotVerifyException failure) {
        if (!lacksQuorumCertificate) {
            return failure;
        }
        return new CannotVerifyException("this context uses TLS, but has no certificate for the quorum port."
                + " If the servers use TLS between them, add sslQuorum=true, ssl.quorum.keyStore.location and"
                + " ssl.quorum.trustStore.location to it. On an ensemble from 'init', the files are quorum.pem and"
                + " ca.pem in ensemble/backup; or use --context ensemble/admin.\nWithout a certificate: "
                + failure.getMessage());
    }

    private static EnsembleMembers members(@Nullable Path config, List<Address> servers, Network network)
            throws CannotVerifyException {
        return config != null
                ? EnsembleMembers.read(config, network.access().isSecure())
                : EnsembleMembers.query(servers, network);
    }

    @Override
    public Target find() throws CannotVerifyException {
        Target first = unusedTarget;
        unusedTarget = null;
        if (first != null) {
            return first;
        }
        found = members(
                config,
                Stream.concat(clientAddresses.stream(), listed.stream())
                        .distinct()
                        .toList(),
                network);
        return new Target(found, QuorumConnector.of(settings, network));
    }

    @Override
    public QuorumConnector connector(Target target, boolean diagnoses) {
        QuorumConnector connector = target.connector().withRenewedKeys(settings);
        return diagnoses ? connector.diagnosing(clientAddresses) : connector;
    }

    /** Records the configuration that the leader has sent. */
    void announce(String text) {
        EnsembleMembers now;
        try {
            now = EnsembleMembers.parse(text, "the leader's configuration");
        } catch (CannotVerifyException noMembers) {
            return;
        }
        EnsembleMembers before = announced;
        announced = now;
        if (before == null) {
            return;
        }
        for (Long sid : before.quorumAddresses().keySet()) {
            if (!now.quorumAddresses().containsKey(sid)) {
                listed.remove(before.clientAddresses().get(sid));
                listed.remove(found.clientAddresses().get(sid));
            }
        }
        now.clientAddresses().forEach((sid, address) -> {
            // The configuration has only plaintext client ports.
            if (!before.quorumAddresses().containsKey(sid) && !network.access().isSecure()) {
                listed.add(address);
            }
        });
    }

    /** Returns the members that were found, and those that the leader has announced. The addresses that were found come first. */
    EnsembleMembers candidates() {
        Map<Long, List<Address>> all = new TreeMap<>(found.quorumAddresses());
        if (announced != null) {
            announced
                    .quorumAddresses()
                    .forEach((sid, addresses) -> all.put(
                            sid,
                            Stream.concat(
                                            all.getOrDefault(sid, List.of()).stream(),
                                            addresses.stream()
                                                    .filter(address ->
                                                            !address.host().matches("[0.:]+")))
                                    .distinct()
                                    .toList()));
        }
        return new EnsembleMembers(all, found.clientAddresses());
    }

    boolean isMember(long sid) {
        return candidates().quorumAddresses().containsKey(sid);
    }

    /** Returns the ids of the current members. */
    Set<Long> memberIds() {
        return (announced == null ? found : announced).quorumAddresses().keySet();
    }

    /** Returns the addresses of the servers to read, as of the last {@link #rediscover}. */
    List<Address> clientAddresses() {
        return clientAddresses;
    }

    /** Looks again for members that are serving but not listed. */
    void rediscover() {
        clientAddresses =
                isNamed ? EnsembleDiscovery.withServingMembers(network, List.copyOf(listed)) : List.copyOf(listed);
    }

    Network network() {
        return network;
    }
}
