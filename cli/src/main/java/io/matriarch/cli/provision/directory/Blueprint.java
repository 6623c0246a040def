package io.matriarch.cli.provision.directory;

import io.matriarch.admin.connection.Address;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choices of {@code init}, which also apply to every server that is added later.
 *
 * @param id distinguishes this ensemble's hosts and authorities from those of another
 * @param prefix the directory for all files on a host, in which {@code {host}} is replaced; null for the system's directories
 * @param dataDir replaces the default data directory
 * @param altNames further names in each server's certificate
 * @param settings further lines of zoo.cfg
 */
public record Blueprint(
        String id,
        boolean tls,
        int clientPort,
        int quorumPort,
        int electionPort,
        int adminPort,
        @Nullable String prefix,
        @Nullable String dataDir,
        List<String> altNames,
        List<String> settings,
        long validMillis) {
    static final String ISOLATION = "matriarch.isolation";
    static final String SECRET_FILE = "matriarch.session.secretFile";

    /** Throws IllegalArgumentException if a value is invalid. */
    public Blueprint {
        List<Integer> ports = List.of(clientPort, quorumPort, electionPort, adminPort);
        ports.forEach(port -> Address.port(port.toString()));
        if (Set.copyOf(ports).size() < ports.size()) {
            throw new IllegalArgumentException(
                    "the client, quorum, election and admin ports must differ, but are " + ports);
        }
        requireAbsolute("--prefix", prefix);
        requireAbsolute("--data-dir", dataDir);
        for (String setting : settings) {
            if (!setting.matches("[\\w.-]+=\\P{Cntrl}*")) {
                throw new IllegalArgumentException("--set '" + setting + "' must have the form KEY=VALUE");
            } else if ((!tls && setting.startsWith("clientPort="))
                    || setting.matches(
                            "((server|group|weight)\\.\\d+|dynamicConfigFile|dataDir|secureClientPort|admin\\.serverPort)=.*")) {
                throw new IllegalArgumentException(
                        "--set '" + setting + "': init derives this key from its hosts and options");
            }
        }
        if (validMillis < TimeUnit.HOURS.toMillis(1)) {
            throw new IllegalArgumentException("--valid-for must be at least 1h");
        }
    }

    /** Throws IllegalArgumentException unless {@code path} is null or an absolute path. */
    static void requireAbsolute(String option, @Nullable String path) {
        if (path != null && !path.matches("/\\P{Cntrl}+")) {
            throw new IllegalArgumentException(option + " '" + path + "' must be an absolute path below /");
        }
    }

    /** Adds the settings that protect applications from each other, unless {@link #settings} has a value for them. */
    public Blueprint withIsolation() {
        List<String> all = Stream.concat(
                        isolationSettings().stream().filter(line -> valueOf(line.split("=", 2)[0]) == null),
                        settings.stream())
                .toList();
        return new Blueprint(
                id, tls, clientPort, quorumPort, electionPort, adminPort, prefix, dataDir, altNames, all, validMillis);
    }

    List<String> isolationSettings() {
        return List.of(
                ISOLATION + "=true",
                SECRET_FILE + "=" + configDirOn("{host}") + "/" + HostFiles.SECRETS,
                "enforceQuota=true");
    }

    /** Returns whether {@link #settings} sets {@code key} to true. */
    public boolean enables(String key) {
        return "true".equalsIgnoreCase(valueOf(key));
    }

    private @Nullable String valueOf(String key) {
        return settings.stream()
                .filter(line -> line.startsWith(key + "="))
                .reduce((first, second) -> second)
                .map(line -> line.substring(key.length() + 1).strip())
                .orElse(null);
    }

    /** Returns the empty string for the system's directories. */
    String prefixOn(String host) {
        return prefix == null ? "" : prefix.replace("{host}", host);
    }

    String configDirOn(String host) {
        return prefix == null ? "/etc/zookeeper/matriarch" : prefixOn(host) + "/conf";
    }

    String dataDirOn(String host) {
        return dataDir != null
                ? dataDir.replace("{host}", host)
                : prefix == null ? "/var/lib/matriarch" : prefixOn(host) + "/data";
    }

    public Address clientAddress(String host) {
        return new Address(host, clientPort);
    }

    public String adminUrl(String host) {
        return (tls ? "https://" : "http://") + new Address(host, adminPort);
    }
}
