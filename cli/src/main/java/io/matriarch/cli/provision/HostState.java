package io.matriarch.cli.provision;

import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.HostFiles;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.cli.provision.directory.PrivateFiles;
import io.matriarch.cli.provision.directory.Revisions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The report of {@code setup inspect} on one host.
 *
 * @param files the host's files by their names in the ensemble directory; those that deploy last wrote start with {@code deployed/}
 */
record HostState(Map<String, String> facts, Map<String, String> files) {
    /** Starts each line of the report, which a login banner may surround. */
    static final String PREFIX = "@matriarch ";

    /** The progress of an update that was interrupted. */
    enum Update {
        NONE,
        /** The host may have a part of the new state. */
        PARTIAL,
        /** The host has the new state, and nobody has seen the server return. */
        UNCONFIRMED
    }

    static HostState parse(List<String> lines) {
        HostState state = new HostState(new HashMap<>(), new HashMap<>());
        for (String line : lines) {
            String[] words = (line.substring(PREFIX.length()) + " ").split(" ", 2);
            if (words[0].startsWith("file:")) {
                state.files.put(
                        words[0].substring("file:".length()),
                        new String(Base64.getMimeDecoder().decode(words[1]), StandardCharsets.UTF_8));
            } else {
                state.facts.put(words[0], words[1].strip());
            }
        }
        return state;
    }

    boolean isInstalled() {
        return facts.containsKey("installed");
    }

    boolean isRunning() {
        return facts.containsKey("running");
    }

    /** Returns the state's name in the JSON plan. */
    String name() {
        return !isInstalled() ? "missing" : isRunning() ? "running" : "stopped";
    }

    /** Whether the server has a snapshot or a transaction log. */
    boolean hasData() {
        return facts.containsKey("data");
    }

    boolean hasDebianPackage() {
        return facts.containsKey("debian");
    }

    /** Returns null if Matriarch is not installed. */
    @Nullable
    Build build() {
        return Build.parse(facts.getOrDefault("version", ""));
    }

    Update update() {
        return Update.valueOf(facts.getOrDefault("update", "none").toUpperCase(Locale.ROOT));
    }

    Revisions revisions() {
        return Revisions.parse(files.get(Revisions.NAME));
    }

    /** Whether the host has had a change that {@code directory} lacks. Release 0.2.0 stored no revisions, so the certificate counts too. */
    boolean isAheadOf(EnsembleDirectory directory, Server server) throws IOException {
        X509Certificate own = certificateIn(files.get(HostFiles.KEY));
        X509Certificate offered =
                certificateIn(PrivateFiles.readIfPresent(directory.of(server).resolve(HostFiles.KEY)));
        return !directory.revisions().includes(revisions())
                || (own != null
                        && offered != null
                        && own.getNotBefore()
                                .toInstant()
                                .isAfter(offered.getNotBefore().toInstant())
                        && own.getNotAfter()
                                .toInstant()
                                .isAfter(offered.getNotAfter().toInstant()));
    }

    private static @Nullable X509Certificate certificateIn(@Nullable String pem) {
        int start = pem == null ? -1 : pem.indexOf("-----BEGIN CERTIFICATE");
        try {
            return pem == null || start < 0
                    ? null
                    : (X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(
                                    pem.substring(start).getBytes(StandardCharsets.UTF_8)));
        } catch (CertificateException damaged) {
            return null;
        }
    }

    /** The files include private keys. */
    @Override
    public String toString() {
        return facts.toString();
    }
}
