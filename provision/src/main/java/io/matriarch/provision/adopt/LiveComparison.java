package io.matriarch.provision.adopt;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.provision.check.ConnectionSettings;
import io.matriarch.provision.check.Release;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.election.HostPort;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Compares Matriarch's effective settings with those of the running ZooKeeper. It connects only to ports of that process. */
public final class LiveComparison {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final String FIX = " Undo the change, or restart ZooKeeper with it first.";

    /** Linux rounds the boot time, from which a process's start time is derived. */
    private static final int START_TOLERANCE_SECONDS = 2;

    private static final int REWRITE_MILLIS = 2000;

    /** The fields of the admin command "configuration", and their names in the response to conf. */
    private static final Map<String, String> ADMIN_FIELDS = Map.of(
            "data_dir",
            "dataDir",
            "data_log_dir",
            "dataLogDir",
            "tick_time",
            "tickTime",
            "max_client_cnxns",
            "maxClientCnxns",
            "min_session_timeout",
            "minSessionTimeout",
            "max_session_timeout",
            "maxSessionTimeout",
            "server_id",
            "serverId");

    final List<String> problems = new ArrayList<>();
    final List<String> differences = new ArrayList<>();
    public boolean hasSettings;

    static LiveComparison of(
            @Nullable RunningServer running,
            @Nullable Release release,
            StartPlan plan,
            ServerCheck check,
            ConnectionSettings connection) {
        LiveComparison result = new LiveComparison();
        ServerConfig config = check.config().config().orElse(null);
        if (running == null || plan.jvm() == null) {
            return result;
        }
        result.checkDirectory(running, check);
        if (config == null || !result.problems.isEmpty()) {
            return result;
        }
        for (ConfigLine option : check.config().options()) {
            if (option.effect() != ConfigLine.Effect.IGNORED
                    && !running.options().properties().containsKey(option.key())
                    && ReleaseDefault.of(release).stream().noneMatch(row -> row.matches(option))
                    && !option.key().contains("matriarch.")) {
                result.problems.add("Matriarch would get -D" + option.key() + "=" + option.value() + ", which process "
                        + running.pid() + " does not have." + FIX);
            }
        }
        result.compareLogDirectory(running.options(), plan.options());
        List<ListeningPort> ports = ListeningPort.around(running);
        if (ports.stream().anyMatch(ListeningPort::isOwn)) {
            result.comparePorts(ports, check);
        }
        result.compareSettings(query(ports, config, connection), config);
        result.checkAge(running, check.config().file());
        return result;
    }

    private void checkDirectory(RunningServer running, ServerCheck check) {
        Path directory = running.directory();
        for (ConfigLine line : check.config().lines()) {
            if (line.key().matches("data(Log)?Dir|dynamicConfigFile")
                    && !line.value().startsWith("/")
                    && directory != null
                    && !TextFile.isSame(directory, Path.of("."))) {
                problems.add(line.key() + "=" + line.value()
                        + " is relative to the server's working directory. Run adopt in " + directory + ".");
            }
        }
    }

    /** The steps pass ZooKeeper's directory, so it differs only if a file that overrides them has changed since the start. */
    void compareLogDirectory(JvmOptions before, JvmOptions after) {
        String theirs = before.properties().get("zookeeper.log.dir");
        String own = after.properties().get("zookeeper.log.dir");
        if (theirs != null
                && own != null
                && !Path.of(theirs).normalize().equals(Path.of(own).normalize())) {
            problems.add("Matriarch's log directory would be " + Path.of(own).normalize() + ", but ZooKeeper's is "
                    + Path.of(theirs).normalize() + ", because ZOO_LOG_DIR has changed." + FIX);
        }
    }

    private void comparePorts(List<ListeningPort> ports, ServerCheck check) {
        for (ServerCheck.Port port : check.ports()) {
            if (port.address().endsWith(":0")) {
                continue;
            }
            Address address = Address.parse(port.address());
            List<ListeningPort> holders =
                    ports.stream().filter(each -> each.overlaps(address)).toList();
            String start = "Matriarch would listen on " + address + " (" + port.purpose() + "), ";
            if (holders.stream().anyMatch(holder -> !holder.isOwn())) {
                problems.add(start + "which another process uses. Change or disable that port in zoo.cfg.");
            } else if (holders.isEmpty() && port.purpose().startsWith("clients")) {
                problems.add(start + "but ZooKeeper does not." + FIX);
            } else if (holders.isEmpty() && !port.purpose().contains("while")) {
                differences.add(start + "which ZooKeeper has not opened");
            }
        }
    }

    /** Returns the settings from conf, or else from the admin port; none if neither responds. */
    private static Map<String, String> query(
            List<ListeningPort> ports, ServerConfig config, ConnectionSettings connection) {
        int clientPort = config.clientAddress()
                .or(() -> config.clientTls().map(ClientTlsSettings::address))
                .map(HostPort::port)
                .orElse(0);
        Network plaintext = new Network(null, TIMEOUT_MILLIS);
        Map<String, String> settings = new HashMap<>();
        for (ListeningPort port : ports.stream().filter(ListeningPort::isOwn).toList()) {
            try {
                if (port.port() == clientPort) {
                    Network network = config.clientAddress().isPresent()
                            ? plaintext
                            : new Network(null, TIMEOUT_MILLIS, connection.access());
                    FourLetterWord.send(network, port.local(), "conf")
                            .lines()
                            .forEach(line -> settings.put(line.split("=", 2)[0], OptionWords.valueOf(line)));
                } else if (config.admin().isEnabled()
                        && port.port() == config.admin().port()) {
                    JsonNode fields = new AdminClient(URI.create("http://" + port.local()), plaintext)
                            .get("configuration")
                            .fields();
                    ADMIN_FIELDS.forEach((field, name) -> {
                        if (fields.has(field)) {
                            settings.put(name, fields.path(field).asString(""));
                        }
                    });
                }
            } catch (IOException | IllegalArgumentException unavailable) {
                // The report says so if no port supplies the settings.
            }
        }
        return settings;
    }

    private void compareSettings(Map<String, String> reported, ServerConfig config) {
        hasSettings = reported.containsKey("tickTime");
        if (!hasSettings) {
            differences.add(
                    "ZooKeeper did not report its settings, so they were not compared; that needs a serving server with"
                            + " conf in 4lw.commands.whitelist, or its admin port");
            return;
        }
        Map<String, Object> own = new TreeMap<>(Map.of(
                "tickTime",
                config.tickMillis(),
                "maxClientCnxns",
                config.maxClientConnections(),
                "minSessionTimeout",
                config.minSessionTimeoutMillis(),
                "maxSessionTimeout",
                config.maxSessionTimeoutMillis()));
        config.ownEntry()
                .ifPresent(member -> own.putAll(Map.of(
                        "serverId",
                        config.self().value(),
                        "initLimit",
                        config.initLimit(),
                        "syncLimit",
                        config.syncLimit(),
                        "electionAlg",
                        config.leadership().algorithm().number(),
                        "peerType",
                        member.isParticipant() ? 0 : 1,
                        "quorumPort",
                        member.quorumPort())));
        own.forEach((name, value) -> {
            // A server with several addresses lists its ports.
            String theirs = reported.get(name);
            if (theirs != null && !List.of(theirs.split("\\|", -1)).contains(value.toString())) {
                mismatch(name, theirs, value);
            }
        });
        Set<String> members = new TreeSet<>(reported.keySet());
        members.removeIf(name -> !name.startsWith("server."));
        Set<String> ownMembers = new TreeSet<>();
        config.members().forEach(member -> ownMembers.add("server." + member.sid()));
        if (!members.isEmpty() && !members.equals(ownMembers)) {
            mismatch("members", members, ownMembers);
        }
        // Compat: some releases report each directory under the other's name.
        Path first = Path.of(reported.getOrDefault("dataDir", ""));
        Path second = Path.of(reported.getOrDefault("dataLogDir", ""));
        Path data = config.dataDir().resolve("version-2");
        Path logs = config.dataLogDir().resolve("version-2");
        if (!(TextFile.isSame(first, data) && TextFile.isSame(second, logs))
                && !(TextFile.isSame(first, logs) && TextFile.isSame(second, data))) {
            mismatch("dataDir,dataLogDir", first + "," + second, data + "," + logs);
        }
    }

    private void mismatch(String name, Object theirs, Object own) {
        problems.add("ZooKeeper reports " + name + "=" + theirs + ", but Matriarch would use " + own + "." + FIX);
    }

    /** ZooKeeper reports only some settings. */
    private void checkAge(RunningServer running, Path zooCfg) {
        Instant changed = Instant.ofEpochMilli(zooCfg.toFile().lastModified());
        if (isRewrittenByServer(zooCfg)) {
            return;
        }
        ProcessHandle.of(running.pid())
                .flatMap(process -> process.info().startInstant())
                .filter(started -> changed.isAfter(started.plusSeconds(START_TOLERANCE_SECONDS)))
                .ifPresent(started -> differences.add(
                        zooCfg + " was changed after ZooKeeper started, and Matriarch will apply the changes"));
    }

    /** With reconfigEnabled, ZooKeeper rewrites zoo.cfg right after it has written a dynamic configuration file. */
    static boolean isRewrittenByServer(Path zooCfg) {
        File file = zooCfg.toAbsolutePath().toFile();
        File[] dynamic =
                file.getParentFile().listFiles((directory, name) -> name.startsWith(file.getName() + ".dynamic."));
        return dynamic != null
                && Stream.of(dynamic)
                        .anyMatch(each -> Math.abs(file.lastModified() - each.lastModified()) <= REWRITE_MILLIS);
    }
}
