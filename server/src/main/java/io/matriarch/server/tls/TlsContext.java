package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.tls.TlsSelfTest.Problem;
import io.netty.handler.ssl.SslContext;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The keys and certificates of one kind of port. They are tested with a handshake in memory when they are loaded, and a reload never
 * replaces them with worse ones. Thread-safe.
 *
 * <p>The faults that prevent startup, and the effects of a reload, are in docs/reference/security.md.
 */
public final class TlsContext {
    private static final String RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";
    /** Rejected files are tested again at this interval, because a certificate that is not yet valid becomes valid. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    static {
        // Compat: reject client-initiated renegotiation, which is cheap for the client and expensive for the server.
        if (System.getProperty(RENEGOTIATION) == null) {
            System.setProperty(RENEGOTIATION, "true");
        }
    }

    private final QuorumTls config;

    /** The settings for incoming connections, followed by those for outgoing ones if their stores differ. */
    private final List<QuorumTls> directions;

    private final boolean connectsToPeers;
    private final TrustedConnections connections = new TrustedConnections(
            remote -> remote == TrustedConnections.Remote.SERVER ? outgoingMaterial() : material());
    private volatile Tested current;
    private volatile @Nullable String reloadFailure;

    /** Whether the files differ from the keys in use although reloading is disabled. */
    private volatile boolean isStale;

    /** The content of the files at the last call of {@link #reloadIfChanged}. */
    private List<TlsMaterial.Source> lastSeen;
    /** When {@link #lastSeen} was last rejected, or null. */
    private @Nullable Instant rejectedAt;

    /** {@code materials} has an entry for each of {@link #directions}. */
    private record Tested(
            List<TlsMaterial> materials,
            Map<Problem, String> problems,
            CertificateExpiry expiry,
            List<String> trustedFingerprints) {
        List<TlsMaterial.Source> sources() {
            return materials.stream().map(TlsMaterial::source).toList();
        }

        /** Returns stores that have no valid certificate at {@code now}, if there are any. */
        Optional<TlsMaterial> invalid(Instant now) {
            return materials.stream().filter(material -> !material.isValid(now)).findFirst();
        }
    }

    /**
     * Loads the keys and certificates.
     *
     * @throws TlsException if a store is invalid or no handshake can succeed; the message names the file and the cause
     */
    public TlsContext(QuorumTls config) {
        this(config, null);
        String failure = current.problems().get(Problem.UNUSABLE);
        if (failure != null) {
            throw new TlsException(failure, null);
        }
    }

    private TlsContext(QuorumTls config, @Nullable QuorumTls outgoing) {
        this.config = config;
        this.directions = outgoing == null || outgoing.equals(config) ? List.of(config) : List.of(config, outgoing);
        this.connectsToPeers = outgoing != null;
        this.lastSeen = readStores();
        this.current = test(lastSeen, Instant.now());
    }

    /**
     * Loads the keys and certificates, even if no handshake can succeed with them. The caller must check {@link #failure}.
     *
     * @param connectsToPeers whether they are also used to connect to other servers
     * @throws TlsException if a store is invalid; the message names the file and the cause
     */
    public static TlsContext load(QuorumTls config, boolean connectsToPeers) {
        return of(config, connectsToPeers ? config : null);
    }

    /**
     * Like {@link #load}, with stores for each direction.
     *
     * @param outgoing {@code incoming} with the stores for connections to other servers; null if there are no such connections
     */
    public static TlsContext of(QuorumTls incoming, @Nullable QuorumTls outgoing) {
        return new TlsContext(incoming, outgoing);
    }

    /** Returns how long before a certificate expires the warning starts. */
    public static Duration expiryNotice() {
        return Duration.ofDays(Integer.getInteger("matriarch.certificateWarnDays", 30));
    }

    QuorumTls config() {
        return config;
    }

    /** Returns the current stores for incoming connections. */
    TlsMaterial material() {
        return current.materials().get(0);
    }

    TlsMaterial outgoingMaterial() {
        return current.materials().get(directions.size() - 1);
    }

    /** Returns the fingerprints of the certificates in use on incoming connections: {@code own} and the list {@code trusted}. */
    public Map<String, Object> fingerprints() {
        TlsMaterial material = material();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "own",
                PeerCertificate.fingerprint(
                        material.presentedChains(Instant.now()).get(0).get(0)));
        fields.put("trusted", current.trustedFingerprints());
        return fields;
    }

    TrustedConnections connections() {
        return connections;
    }

    SslContext server() {
        return material().server();
    }

    /** Returns the current context for outgoing connections. */
    SslContext client() {
        return outgoingMaterial().client();
    }

    /** Returns null if revocation checking is disabled. */
    @Nullable
    RevocationCheck revocation() {
        return material().revocation();
    }

    /** Returns why no handshake can succeed with the keys in use, if that is so. */
    public Optional<String> failure() {
        return Optional.ofNullable(current.problems().get(Problem.UNUSABLE));
    }

    /** Returns why the files were not reloaded, while they differ from the keys in use. */
    public Optional<String> reloadFailure() {
        return Optional.ofNullable(reloadFailure);
    }

    /** Returns the problems of the keys in use that make a handshake fail with some clients or servers, one line each. */
    public List<String> notices() {
        return current.problems().entrySet().stream()
                .filter(problem -> problem.getKey() != Problem.UNUSABLE)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns when the first certificate in use expires. */
    public Instant expiry() {
        return current.expiry().earliest();
    }

    /**
     * Returns the conditions that need an operator, one line each: failures, and certificates that are invalid or about to expire.
     *
     * @param notice how long before its expiry a certificate is reported
     */
    public List<String> warnings(Instant now, Duration notice) {
        List<String> warnings = new ArrayList<>();
        failure().ifPresent(cause -> warnings.add("no handshake can succeed: " + cause));
        reloadFailure()
                .ifPresent(cause -> warnings.add(
                        "the changed files were not reloaded, and the previous keys remain in use: " + cause));
        if (isStale) {
            warnings.add(
                    "the key store or trust store has changed, but the previous one remains in use; restart the server"
                            + (connectsToPeers ? ", with sslQuorumReloadCertFiles=true to reload later changes" : ""));
        }
        String restart = config.isReloaded() ? "" : ", then restart the server";
        current.expiry().warnings(now, notice).forEach(warning -> warnings.add(warning + restart));
        return warnings;
    }

    /**
     * Reloads the stores if reloading is enabled and their content has changed. Call it periodically. New content is loaded only when two
     * consecutive calls see it, because a file that is being written can look complete. If it is rejected, the previous keys remain in use
     * and {@link #reloadFailure} gives the reason. A reload closes the connections that depend on a removed CA.
     *
     * @return whether the stores were reloaded
     */
    public synchronized boolean reloadIfChanged(Instant now) {
        List<TlsMaterial.Source> source = readStores();
        if (!config.isReloaded()) {
            isStale = !source.equals(current.sources());
            return false;
        }
        if (!source.equals(lastSeen)) {
            lastSeen = source;
            rejectedAt = null;
            return false;
        }
        if (source.equals(current.sources())) {
            reloadFailure = null;
            return false;
        }
        if (rejectedAt != null && Duration.between(rejectedAt, now).abs().compareTo(RETRY) < 0) {
            return false;
        }
        try {
            Tested next = test(source, now);
            rejectIfWorse(next, now);
            current = next;
            reloadFailure = null;
        } catch (RuntimeException e) {
            // The JDK's parsers throw various unchecked exceptions for damaged files.
            reloadFailure = e instanceof TlsException ? e.getMessage() : e.toString();
            rejectedAt = now;
            return false;
        }
        connections.closeUntrusted();
        return true;
    }

    private List<TlsMaterial.Source> readStores() {
        return directions.stream().map(TlsMaterial.Source::read).toList();
    }

    private Tested test(List<TlsMaterial.Source> sources, Instant now) {
        List<TlsMaterial> materials = IntStream.range(0, directions.size())
                .mapToObj(i -> TlsMaterial.load(directions.get(i), sources.get(i)))
                .toList();
        TlsMaterial material = materials.get(0);
        boolean usesTrustStore = connectsToPeers || config.clientAuth() != QuorumTls.ClientAuth.NONE;
        return new Tested(
                materials,
                TlsSelfTest.run(material, connectsToPeers ? materials.get(materials.size() - 1) : null),
                new CertificateExpiry(materials, usesTrustStore, now),
                material.trusted().stream()
                        .sorted(Comparator.comparing(X509Certificate::getNotBefore)
                                .reversed())
                        .limit(CertificateExpiry.MAX_TRUSTED)
                        .map(PeerCertificate::fingerprint)
                        .sorted()
                        .toList());
    }

    /** Rejects unusable keys. While the keys in use still work, also rejects keys with a problem that those do not have. */
    private void rejectIfWorse(Tested next, Instant now) {
        boolean isWorking = failure().isEmpty() && current.invalid(now).isEmpty();
        next.problems().forEach((problem, text) -> {
            if (problem == Problem.UNUSABLE || (isWorking && !current.problems().containsKey(problem))) {
                throw new TlsException(text, null);
            }
        });
        TlsMaterial invalid = next.invalid(now).orElse(null);
        if (isWorking && invalid != null) {
            X509Certificate leaf = invalid.presentedChains(now).get(0).get(0);
            throw new TlsException(
                    CertificateExpiry.describeInvalid(leaf, invalid.config().keyStore(), now, "renew it"), null);
        }
    }
}
