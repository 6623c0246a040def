package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.PropertiesFile;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members of an ensemble, read from a zoo.cfg or from the znode {@code /zookeeper/config} (ELECTION-5, ZAB-14). Only the addresses are
 * parsed.
 *
 * @param quorumAddresses the quorum addresses by ascending server id; a server may have several
 * @param clientAddresses the known client addresses by server id
 */
public record EnsembleMembers(Map<Long, List<Address>> quorumAddresses, Map<Long, Address> clientAddresses) {
    private static final String SERVER = "server.";
    private static final String SECURE_PORT = "secureClientPort";
    private static final String ANY_HOST = "0.0.0.0";

    /**
     * Reads a configuration file and the dynamic configuration file that it references.
     *
     * @param isSecure whether the client addresses are for TLS
     * @throws CannotVerifyException if the file is unreadable or has no server.N lines
     */
    public static EnsembleMembers read(Path zooCfg, boolean isSecure) throws CannotVerifyException {
        return of(settings(zooCfg), zooCfg.toString(), isSecure);
    }

    /**
     * Returns the client addresses in the configuration file of a server on this machine, which may be standalone.
     *
     * @throws CannotVerifyException if the file is unreadable or invalid
     */
    public static List<Address> readOwnClients(Path zooCfg, boolean isSecure) throws CannotVerifyException {
        Properties settings = settings(zooCfg);
        if (settings.stringPropertyNames().stream().noneMatch(key -> key.startsWith(SERVER))) {
            String key =
                    isSecure && settings.containsKey(SECURE_PORT) ? "secureClientPortAddress" : "clientPortAddress";
            // A standalone server is like the only member.
            settings.setProperty(
                    SERVER + 1,
                    new Address(
                                    Address.unbracketed(
                                            settings.getProperty(key, ANY_HOST).strip()),
                                    1) + ":1");
        }
        return of(settings, zooCfg.toString(), isSecure)
                .withWildcardsAt(new Address("localhost", 1))
                .clientAddresses()
                .values()
                .stream()
                .distinct()
                .toList();
    }

    /**
     * Returns the voters and the quorum rule in a configuration file, or null if its lines are not a valid membership.
     *
     * @throws CannotVerifyException if the file is unreadable
     */
    public static @Nullable Configuration readConfiguration(Path zooCfg) throws CannotVerifyException {
        Properties settings = settings(zooCfg);
        try {
            return Configuration.parse(settings.stringPropertyNames().stream()
                    .filter(key -> key.matches("(server|group|weight)\\.\\d+"))
                    .map(key -> key + "=" + settings.getProperty(key).strip())
                    .collect(Collectors.joining("\n")));
        } catch (MalformedException e) {
            return null;
        }
    }

    private static Properties settings(Path zooCfg) throws CannotVerifyException {
        Properties settings = load(zooCfg);
        String dynamicFile = settings.getProperty("dynamicConfigFile");
        if (dynamicFile != null) {
            // Compat: ZooKeeper resolves a relative path against the working directory. If a configuration was copied,
            // the dynamic file is next to zoo.cfg instead.
            Path named = Path.of(dynamicFile.strip());
            Path beside = zooCfg.resolveSibling(named.getFileName());
            settings.putAll(load(Files.exists(named) ? named : beside));
        }
        return settings;
    }

    /**
     * Parses the content of the configuration znode.
     *
     * @throws CannotVerifyException if it lists no server
     */
    public static EnsembleMembers parse(String text, String where) throws CannotVerifyException {
        return of(load(text, where), where, false);
    }

    /**
     * Reads the configuration znode from the first server that responds (ZAB-14).
     *
     * @throws CannotVerifyException if no server returns it
     */
    public static EnsembleMembers query(List<Address> clientAddresses, Network network) throws CannotVerifyException {
        List<String> refusals = new ArrayList<>();
        for (Address address : network.serversAt(clientAddresses)) {
            try (ReadingSession session = ReadingSession.open(address, network)) {
                Reply reply = session.call(new Request.GetData(DataTree.CONFIG, false));
                if (reply.body() instanceof Response.Data data && data.data() != null) {
                    return parse(data.data().asUtf8(), DataTree.CONFIG + " of " + address)
                            .withWildcardsAt(address);
                }
                refusals.add(address + " did not return the member list (" + ErrorCode.name(reply.err())
                        + "): specify a zoo.cfg with --config");
            } catch (CannotVerifyException e) {
                refusals.add(String.valueOf(e.getMessage()));
            }
        }
        String wait = new LeaseWaitProbe(network, clientAddresses).find();
        throw new CannotVerifyException(
                "no server returned the member list:\n  " + (wait != null ? wait : String.join("\n  ", refusals)));
    }

    /** A server may list itself with a wildcard address. That line stands for the host that has returned it. */
    EnsembleMembers withWildcardsAt(Address server) {
        UnaryOperator<Address> reachable =
                address -> address.host().matches("[0.:]+") ? server.withPort(address.port()) : address;
        Map<Long, List<Address>> quorum = new TreeMap<>(quorumAddresses);
        quorum.replaceAll((sid, addresses) -> addresses.stream().map(reachable).toList());
        Map<Long, Address> clients = new LinkedHashMap<>(clientAddresses);
        clients.replaceAll((sid, address) -> reachable.apply(address));
        return new EnsembleMembers(quorum, clients);
    }

    /** Returns a server id that no member uses, for the temporary observer. */
    public long unusedId() {
        // With TTL znodes enabled, the highest valid server id is 254 (ZAB-6.5).
        long id = 254;
        while (id > 1 && quorumAddresses.containsKey(id)) {
            id--;
        }
        return id;
    }

    private static Properties load(Path file) throws CannotVerifyException {
        // Compat: ZooKeeper loads the file as a byte stream, that is, as Latin-1 with Unicode escapes.
        try {
            String text = TextFiles.decode(FileLimit.SETTINGS.read(file), StandardCharsets.ISO_8859_1);
            return load(text, file.toString());
        } catch (IOException e) {
            throw new CannotVerifyException("cannot read " + file + ": " + TextFiles.describeReadError(e));
        }
    }

    private static Properties load(String text, String where) throws CannotVerifyException {
        Properties settings = new Properties();
        for (PropertiesFile.Entry entry : PropertiesFile.parse(text)) {
            if (entry.type() == PropertiesFile.Type.MALFORMED) {
                throw new CannotVerifyException(where + " is not a valid configuration: line " + entry.line() + ": "
                        + PropertiesFile.INVALID_ESCAPE);
            } else if (entry.type() == PropertiesFile.Type.SETTING) {
                settings.setProperty(entry.key(), entry.value());
            }
        }
        return settings;
    }

    private static EnsembleMembers of(Properties settings, String where, boolean isSecure)
            throws CannotVerifyException {
        Map<Long, List<Address>> quorum = new TreeMap<>();
        Map<Long, Address> clients = new LinkedHashMap<>();
        for (String key :
                new TreeMap<>(settings).keySet().stream().map(Object::toString).toList()) {
            if (!key.startsWith(SERVER)) {
                continue;
            }
            String value = settings.getProperty(key);
            try {
                long sid = Long.parseLong(key.substring(SERVER.length()).strip());
                String[] parts = (value + ";;").split(";", -1);
                quorum.put(sid, quorumAddresses(parts[0]));
                String host = quorum.get(sid).get(0).host();
                String plain = parts[1].isBlank() ? settings.getProperty("clientPort", "") : parts[1];
                String secure = parts[2].isBlank() ? settings.getProperty(SECURE_PORT, "") : parts[2];
                boolean isUnified = !plain.isBlank()
                        && Boolean.parseBoolean(settings.getProperty("client.portUnification", "")
                                .strip());
                String client = isSecure && !secure.isBlank() && !isUnified ? secure : plain;
                if (!client.isBlank()) {
                    clients.put(sid, clientAddress(client.strip(), host));
                }
            } catch (IllegalArgumentException e) {
                throw new CannotVerifyException(where + ": " + key + "=" + value + " is invalid: " + e.getMessage());
            }
        }
        if (quorum.isEmpty()) {
            throw new CannotVerifyException(
                    where + " has no server.N lines: this command requires an ensemble, not a" + " standalone server");
        }
        return new EnsembleMembers(quorum, clients);
    }

    /** Parses {@code host:quorumPort:electionPort[:role]}, or several of these separated by {@code |}. */
    private static List<Address> quorumAddresses(String value) {
        List<Address> addresses = new ArrayList<>();
        for (String one : value.split("\\|")) {
            int afterHost = one.strip().startsWith("[") ? one.indexOf(']') + 1 : one.indexOf(':');
            if (afterHost <= 0 || afterHost >= one.length()) {
                throw new IllegalArgumentException("expected host:quorumPort:electionPort");
            }
            String port = one.substring(afterHost + 1).split(":", 2)[0];
            addresses.add(new Address(Address.unbracketed(one.substring(0, afterHost)), Address.port(port)));
        }
        return addresses;
    }

    /** Parses {@code [host:]port}. */
    private static Address clientAddress(String value, String memberHost) {
        Address address = value.contains(":") ? Address.parse(value) : new Address(memberHost, Address.port(value));
        return address.host().equals(ANY_HOST) ? new Address(memberHost, address.port()) : address;
    }
}
