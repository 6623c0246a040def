package io.matriarch.server.config;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Identifies this server among the members from its myid file, and validates its own line: role, client address and host addresses. */
final class LocalMember {
    private final Settings settings;
    private final LocalHosts hosts;
    private @Nullable HostPort clientAddress;
    private @Nullable HostPort secureAddress;
    private ServerId self = ServerConfig.STANDALONE_ID;

    LocalMember(
            Settings settings, LocalHosts hosts, @Nullable HostPort clientAddress, @Nullable HostPort secureAddress) {
        this.settings = settings;
        this.hosts = hosts;
        this.clientAddress = clientAddress;
        this.secureAddress = secureAddress;
    }

    ServerId id() {
        return self;
    }

    /** Returns the client address in this server's line, or else the one from clientPort. */
    @Nullable
    HostPort clientAddress() {
        return clientAddress;
    }

    /** Returns the address for TLS clients in this server's line, or else the one from secureClientPort. */
    @Nullable
    HostPort secureAddress() {
        return secureAddress;
    }

    /** Configures a standalone server. Its server line, if any, provides only the client addresses. */
    void readStandalone(@Nullable MemberConfig line, @Nullable HostPort securePart) {
        if (line != null) {
            takeSecurePart(line, securePart);
            takeClientPart(line);
        }
        checkClientAddress(line, securePart);
    }

    /** Configures a member of an ensemble. */
    void readMember(List<MemberConfig> members, Map<ServerId, HostPort> secureParts) {
        MemberConfig own = readMyid(members);
        HostPort securePart = own == null ? null : secureParts.get(own.sid());
        if (own != null) {
            self = own.sid();
            takeSecurePart(own, securePart);
            takeClientPart(own);
            checkPeerType(own);
            // A wildcard host means that the committed configuration can list this server at an address behind NAT.
            if (own.addresses().stream().anyMatch(MemberAddress::isWildcard)) {
                settings.override(NetworkKeys.LISTEN_ON_ALL, true);
            }
            if (!settings.parsed(NetworkKeys.LISTEN_ON_ALL)) {
                for (MemberAddress address : own.addresses()) {
                    checkPeerHost("server." + own.sid(), address.host());
                }
            }
        } else if (!members.isEmpty()) {
            // Use any valid id, so that an invalid myid causes no follow-up errors.
            self = members.get(0).sid();
        }
        checkClientAddress(own, securePart);
    }

    /** Returns this server's line. Returns null after reporting a missing or invalid myid, or if the line could not be parsed. */
    private @Nullable MemberConfig readMyid(List<MemberConfig> members) {
        Path dataDir = settings.parsed(DataKeys.DATA_DIR).orElse(null);
        if (dataDir == null) {
            return null;
        }
        Path file = dataDir.resolve("myid");
        String text;
        try {
            // Compat: ZooKeeper reads only the first line.
            text = firstLine(file).strip();
        } catch (NoSuchFileException e) {
            settings.report(Kind.INVALID, file, 0, "is missing; must contain this server's id, one of " + sids());
            return null;
        } catch (IOException e) {
            settings.report(
                    Kind.INVALID,
                    file,
                    0,
                    "cannot be read (" + TextFiles.describeReadError(e)
                            + "); must contain this server's id,"
                            + " one of "
                            + sids());
            return null;
        }
        ServerId sid;
        try {
            sid = new ServerId(Long.parseLong(text));
        } catch (NumberFormatException e) {
            settings.report(
                    Kind.INVALID,
                    file,
                    1,
                    "'" + Excerpt.ofValue(text) + "' is not a number; must be this server's id, one of " + sids());
            return null;
        }
        if (settings.line("server." + sid) == null) {
            settings.report(
                    Kind.INVALID,
                    file,
                    1,
                    "there is no line server." + sid + "; use the id of a server line, one of " + sids()
                            + ", or add that line on every server");
        }
        return members.stream()
                .filter(member -> member.sid().equals(sid))
                .findFirst()
                .orElse(null);
    }

    private String firstLine(Path file) throws IOException {
        String text = TextFiles.decode(settings.read(file, FileLimit.VALUE), StandardCharsets.ISO_8859_1);
        return text.lines().findFirst().orElse("");
    }

    private String sids() {
        List<String> sids = new ArrayList<>();
        for (Setting line : settings.memberSettings()) {
            if (line.key().startsWith("server.")) {
                sids.add(line.key().substring("server.".length()));
            }
        }
        return String.join(", ", sids);
    }

    /** Applies the client address in this server's line. clientPort and clientPortAddress can repeat it but must not conflict with it. */
    private void takeClientPart(MemberConfig own) {
        HostPort part = own.client();
        if (part == null) {
            return;
        }
        // Deviation: ZooKeeper fails to start. The leader does not know this server's secureClientPort, so it can
        // commit such a line.
        if (ClientTlsSettings.occupies(secureAddress, part, LocalHosts::isSameAddress)) {
            settings.warn(
                    "server." + own.sid(),
                    "its client port is ignored, because " + part.port() + " is the secureClientPort and accepts only"
                            + " TLS; remove it from the line, with 'reconfig -members' if reconfigEnabled=true");
            return;
        }
        checkRepeated(own, part, clientAddress, "client address conflicts with clientPort and clientPortAddress");
        clientAddress = part;
    }

    private void takeSecurePart(MemberConfig own, @Nullable HostPort part) {
        if (part != null) {
            checkRepeated(
                    own,
                    part,
                    secureAddress,
                    "secure client address conflicts with secureClientPort and secureClientPortAddress");
            secureAddress = part;
        }
    }

    /** Compat: a port key without its address key accepts the host in the server line. */
    private void checkRepeated(MemberConfig own, HostPort part, @Nullable HostPort fixed, String conflict) {
        if (fixed == null) {
            return;
        }
        boolean isRepeated = fixed.port() == part.port()
                && (fixed.host().equals(HostName.ANY)
                        || fixed.host().equals(part.host())
                        || LocalHosts.isSameAddress(fixed.host(), part.host()));
        if (!isRepeated) {
            settings.add(
                    "server." + own.sid(),
                    "its " + conflict + ", " + fixed.host() + ":" + fixed.port() + "; keep only one of them");
        }
    }

    private void checkPeerType(MemberConfig own) {
        if (settings.get(EnsembleKeys.PEER_TYPE, own.isParticipant()) != own.isParticipant()) {
            // Compat: the server line takes precedence.
            settings.warn(
                    EnsembleKeys.PEER_TYPE,
                    "has no effect: the line server." + own.sid() + " specifies "
                            + (own.isParticipant() ? "participant" : "observer"));
        }
    }

    private void checkClientAddress(@Nullable MemberConfig own, @Nullable HostPort securePart) {
        HostPort client = clientAddress;
        HostPort secure = secureAddress;
        if (own != null && securePart != null) {
            checkSyntax("server." + own.sid(), securePart.host());
            checkIsLocal("server." + own.sid(), securePart.host(), "or remove the host from the secure client address");
        } else if (secure != null) {
            checkIsLocal(
                    ClientTlsKeys.SECURE_ADDRESS.name(), secure.host(), "or remove the key to listen on all addresses");
        }
        if (client == null && secure == null) {
            settings.report(
                    Kind.WARNING, settings.file(), 0, "clientPort is missing; no client can connect to this server");
        } else if (client == null) {
            return;
        } else if (own != null && client.equals(own.client())) {
            checkSyntax("server." + own.sid(), client.host());
            checkIsLocal("server." + own.sid(), client.host(), "or remove the host from the client address");
        } else {
            checkIsLocal(
                    ClientKeys.CLIENT_ADDRESS.name(), client.host(), "or remove the key to listen on all addresses");
        }
    }

    private void checkSyntax(String key, String host) {
        String error = HostName.syntaxErrorOf(host);
        if (error != null) {
            settings.add(key, error);
        }
    }

    /** Compat: operators raise electionPortBindRetry to wait until DNS has the address of a restarted pod. */
    private void checkPeerHost(String key, String host) {
        checkSyntax(key, host);
        String error = whyNotLocal(host, AddressReview.FIX_OWN_ADDRESS);
        int attempts = settings.parsed(NetworkKeys.BIND_RETRIES);
        if (error != null && (attempts == 0 || attempts > NetworkKeys.BIND_RETRIES.defaultValue())) {
            settings.warn(key, error);
        } else if (error != null) {
            settings.add(key, error);
        }
    }

    private void checkIsLocal(String key, String host, String otherwise) {
        String error = whyNotLocal(host, otherwise);
        if (error != null) {
            settings.add(key, error);
        }
    }

    private @Nullable String whyNotLocal(String host, String otherwise) {
        String addresses = hosts.foreignAddressesOf(host);
        return addresses == null
                ? null
                : host + (addresses.equals(host) ? "" : " is " + addresses + ", which") + " is not an address of this"
                        + " machine, so the server cannot listen on it; use a local address, " + otherwise;
    }
}
