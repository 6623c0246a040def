package io.matriarch.admin.context;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.candidate.internal.client.ClientKeys;
import io.matriarch.server.config.ToolConfig;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * A description of how to reach an ensemble: its servers, admin ports, TLS and credentials. See docs/guide/contexts.md. The methods throw
 * IllegalArgumentException with a message that names the file and the key.
 */
public final class Context {
    /** The name of the context file in a directory. */
    public static final String FILE_NAME = "context.properties";

    private final Path file;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, Integer> lines;
    private final List<Address> addresses;
    private final List<URI> adminUrls;

    public Context(Path file, Map<String, String> settings) {
        this(file, new SettingsFile(settings, Map.of()));
    }

    private Context(Path file, SettingsFile settings) {
        this.file = file;
        this.lines = settings.lines();
        settings.values()
                .forEach((key, value) -> add(key, value, settings.values().keySet()));
        addresses = parseServers();
        adminUrls = list(ContextKeys.ADMIN_URLS).map(this::parseUrl).toList();
    }

    /** Reads a context and checks its syntax. The files that it names are opened only when they are needed. */
    public static Context read(Path fileOrDirectory) {
        Path file = (Files.isDirectory(fileOrDirectory) ? fileOrDirectory.resolve(FILE_NAME) : fileOrDirectory)
                .toAbsolutePath();
        SettingsFile settings = SettingsFile.read("context " + file, file);
        if (settings.values().isEmpty()) {
            throw new IllegalArgumentException(
                    "context " + file + ": the file has no settings; expected at least " + ContextKeys.SERVERS);
        }
        return new Context(file, settings);
    }

    private void add(String key, String value, Set<String> given) {
        String problem = ContextKeys.problem(key, value, given);
        if (problem != null) {
            throw new IllegalArgumentException(placeOf(key) + ": " + problem);
        } else if (!value.isEmpty()) {
            values.put(key, ContextKeys.isFile(key) ? file.resolveSibling(value).toString() : value);
        }
    }

    private List<Address> parseServers() {
        String text = servers();
        if (text == null) {
            return List.of();
        }
        text = text.replaceAll("\\s*,\\s*", ",");
        values.put(ContextKeys.SERVERS, text);
        try {
            if (!text.matches("[\\w.:,%\\[\\]-]+(/\\S*)?")) {
                throw new IllegalArgumentException(
                        "expected HOST:PORT[,HOST:PORT...][/CHROOT], not '" + text.replaceFirst(".*@", "***@") + "'");
            } else if (text.contains("/")) {
                PathUtils.validatePath(text.substring(text.indexOf('/')));
            }
            return Address.parseAll(text);
        } catch (IllegalArgumentException e) {
            throw invalid(ContextKeys.SERVERS, String.valueOf(e.getMessage()));
        }
    }

    private URI parseUrl(String text) {
        try {
            URI url = new URI(text);
            if (text.matches("https?://[^@?#]+") && url.getHost() != null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below, without the value, which may contain a password.
        }
        throw invalid(
                ContextKeys.ADMIN_URLS,
                "expected URLs such as https://zk1:8080, separated by commas and without credentials");
    }

    /** Returns the absolute path of the file. */
    public Path file() {
        return file;
    }

    /** Returns the connect string, which may end with a chroot; null if the context names no servers. */
    public @Nullable String servers() {
        return values.get(ContextKeys.SERVERS);
    }

    /** Returns the addresses of {@link #servers()}. */
    public List<Address> addresses() {
        return addresses;
    }

    /** Returns the URLs of the admin ports; empty if they are to be discovered. */
    public List<URI> adminUrls() {
        return adminUrls;
    }

    /** Returns the default ACL of new znodes, in the shell's syntax; null if there is none. */
    public @Nullable String acl() {
        return values.get(ContextKeys.ACL);
    }

    /** Returns the client settings and credentials, and makes the JAAS and Kerberos files known to the JVM. */
    public ClientAccess access() {
        return new ClientAccess(ClientProperties.of(toString(), clientSettings(Map.of())), credentials());
    }

    /** Returns the settings for quorum ports, with the keys of zoo.cfg. */
    public Map<String, String> quorumSettings() {
        return select(ContextKeys::isForQuorum);
    }

    public ToolConfig.Observer observer() {
        return new ToolConfig.Observer(file, quorumSettings());
    }

    public boolean isSecure() {
        return Boolean.parseBoolean(values.get(ContextKeys.SECURE));
    }

    /** Checks that the files and variables exist, and that the client's key and certificates are usable. */
    public void checkFiles() {
        ClientAccess unusedAccess = access();
        ToolConfig.Observer unusedObserver = observer();
    }

    public Map<String, String> clientSettings(Map<String, String> overrides) {
        Map<String, String> settings = select(key -> ContextKeys.isForClient(key) && !overrides.containsKey(key));
        settings.putAll(overrides);
        return settings;
    }

    private Map<String, String> select(Predicate<String> isWanted) {
        Map<String, String> selected = new TreeMap<>(values);
        selected.keySet().removeIf(isWanted.negate());
        selected.forEach((key, value) -> {
            if (ContextKeys.isFile(key) && !Files.isReadable(Path.of(value))) {
                throw invalid(
                        key,
                        value
                                + (Files.notExists(Path.of(value))
                                        ? " does not exist" + extraText(value)
                                        : " is not readable by this user"));
            }
        });
        return selected;
    }

    private static String extraText(String path) {
        String extra =
                path.matches(".*[\"']") ? "the value includes its quotes; remove them" : ClientKeys.extraText(path);
        return extra == null ? "" : "; " + extra;
    }

    public List<Credentials> credentials() {
        try {
            return list(ContextKeys.AUTH)
                    .map(source -> Credentials.parse(
                            Credentials.withAbsoluteFile(source, file.resolveSibling("")), System.getenv()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw invalid(ContextKeys.AUTH, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether there are {@code others}, and all are among the servers. Host names are not resolved. */
    public boolean lists(Collection<Address> others) {
        return !others.isEmpty()
                && others.stream()
                        .allMatch(other -> addresses.stream()
                                .anyMatch(own ->
                                        own.port() == other.port() && own.host().equalsIgnoreCase(other.host())));
    }

    /** Returns whether all of {@code members} are among the servers. For a member without a client address, its host decides. */
    public boolean lists(EnsembleMembers members) {
        return members.quorumAddresses().entrySet().stream().allMatch(member -> {
            Address client = members.clientAddresses().get(member.getKey());
            String host = member.getValue().get(0).host();
            return client != null
                    ? lists(List.of(client))
                    : addresses.stream().anyMatch(own -> own.host().equalsIgnoreCase(host));
        });
    }

    /** Returns all settings, with absolute paths and masked secrets. */
    public Map<String, String> printable() {
        Map<String, String> shown = new TreeMap<>(values);
        shown.replaceAll((key, value) -> ContextKeys.isPrintable(key) ? value : "***");
        // A password that was entered instead of its file.
        shown.computeIfPresent(ContextKeys.AUTH, (key, value) -> value.replaceFirst(":[^,]*:.*", ":***"));
        return shown;
    }

    private Stream<String> list(String key) {
        return Stream.of(values.getOrDefault(key, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty());
    }

    private IllegalArgumentException invalid(String key, String problem) {
        return new IllegalArgumentException(placeOf(key) + ": " + key + ": " + problem);
    }

    private String placeOf(String key) {
        return lines.containsKey(key) ? this + ", line " + lines.get(key) : toString();
    }

    @Override
    public String toString() {
        return "context " + file;
    }
}
