package io.matriarch.provision.directory;

import io.matriarch.admin.connection.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code ensemble.json} that the user edits, and that {@code deploy} applies to every host.
 *
 * @param id distinguishes this ensemble's hosts and authorities from those of another
 * @param prefix the directory for all files on a host, in which {@code {host}} is replaced; null for the system's directories
 * @param dataDir replaces the default data directory
 * @param altNames further names in each server's certificate
 * @param settings further lines of zoo.cfg
 * @param hostSettings lines for single hosts, which override {@code settings}
 * @param heap the servers' heap, such as 2g; null for the default
 * @param companyCa whether the user provides all certificates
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
        Map<String, List<String>> hostSettings,
        @Nullable String heap,
        List<String> jvmOptions,
        boolean companyCa,
        @Nullable BackupHost backup,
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
        altNames = altNames.stream().map(HostNames::parse).toList();
        if (heap != null && !heap.matches("[1-9]\\d{0,8}[mMgG]?")) {
            throw new IllegalArgumentException("the heap '" + heap + "' is not a size such as 2g or 1500m");
        }
        for (String option : jvmOptions) {
            if (!option.matches("-[\\p{Graph}&&[^\"'`$\\\\]]+")) {
                throw new IllegalArgumentException("the JVM option '" + option
                        + "' must be one word that starts with -, without quotes, $ or a backslash");
            }
        }
        for (String setting : Stream.concat(
                        settings.stream(), hostSettings.values().stream().flatMap(List::stream))
                .toList()) {
            if (!setting.matches("[\\w.-]+=\\P{Cntrl}*")) {
                throw new IllegalArgumentException("the setting '" + setting + "' must have the form KEY=VALUE");
            } else if ((!tls && setting.startsWith("clientPort="))
                    || setting.matches(
                            "((server|group|weight)\\.\\d+|dynamicConfigFile|dataDir|secureClientPort|admin\\.serverPort)=.*")) {
                throw new IllegalArgumentException(
                        "the setting '" + setting + "' is derived from the hosts, ports and directories; remove it");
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
        return with(all, hostSettings, heap, jvmOptions);
    }

    /** Returns a copy with other settings and JVM options. */
    public Blueprint with(
            List<String> common, Map<String, List<String>> byHost, @Nullable String size, List<String> options) {
        return new Blueprint(
                id,
                tls,
                clientPort,
                quorumPort,
                electionPort,
                adminPort,
                prefix,
                dataDir,
                altNames,
                common,
                byHost,
                size,
                options,
                companyCa,
                backup,
                validMillis);
    }

    /** Returns the user's settings for one host, by key. */
    Map<String, String> settingsOn(String host) {
        Map<String, String> values = new LinkedHashMap<>();
        Stream.concat(settings.stream(), hostSettings.getOrDefault(host, List.of()).stream())
                .map(setting -> setting.split("=", 2))
                .forEach(parts -> values.put(parts[0], parts[1].replace("{host}", host)));
        return values;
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
