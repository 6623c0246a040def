package io.matriarch.provision.adopt;

import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The environment variables from which the official ZooKeeper image generates zoo.cfg, read from an {@code --env-file} file. */
final class ImageVariables {
    private static final String PREFIX = "ZOO_";
    /** Each row has a zoo.cfg key, its environment variable, and the image's default. */
    private static final String[][] KEYS = {
        {"tickTime", "ZOO_TICK_TIME", "2000"},
        {"initLimit", "ZOO_INIT_LIMIT", "5"},
        {"syncLimit", "ZOO_SYNC_LIMIT", "2"},
        {"autopurge.snapRetainCount", "ZOO_AUTOPURGE_SNAPRETAINCOUNT", "3"},
        {"autopurge.purgeInterval", "ZOO_AUTOPURGE_PURGEINTERVAL", "0"},
        {"maxClientCnxns", "ZOO_MAX_CLIENT_CNXNS", "60"},
        {"standaloneEnabled", "ZOO_STANDALONE_ENABLED", "true"},
        {"admin.enableServer", "ZOO_ADMINSERVER_ENABLED", "true"},
    };

    /** The variables that only the Bitnami image has. Matriarch's entry point, docker-entrypoint.sh, reports the same ones. */
    private static final Pattern BITNAMI = Pattern.compile("ALLOW_ANONYMOUS_LOGIN|ZOO_("
            + "SERVER_(ID|USERS|PASSWORDS)|CLIENT_(USER|PASSWORD)|(ENABLE|TLS|QUORUM|ADMIN_SERVER)_\\w+"
            + "|PORT_NUMBER|PEER_TYPE|HEAP_SIZE|LOG_LEVEL|AUTOPURGE_(INTERVAL|RETAIN_COUNT)|(LISTEN_ALLIPS|RECONFIG)_ENABLED"
            + "|MAX_CNXNS|MAX_SESSION_TIMEOUT|PRE_ALLOC_SIZE|SNAPCOUNT)(_FILE)?");

    private final Map<String, String> variables;

    private ImageVariables(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Parses {@code file}; returns null if it sets no {@code ZOO_} variable. */
    static @Nullable ImageVariables in(Path file) throws NoInstallationException {
        List<String> lines;
        try {
            lines = Files.isRegularFile(file) ? TextFile.read(file) : List.of();
        } catch (IOException e) {
            throw new NoInstallationException("cannot read " + file + ": " + TextFiles.describeReadError(e));
        }
        Map<String, String> variables = new LinkedHashMap<>();
        for (String line : TextFile.settings(lines)) {
            String assignment = line.startsWith("export ") ? line.substring("export ".length()) : line;
            int end = assignment.indexOf('=');
            if (end > 0) {
                variables.put(
                        assignment.substring(0, end).strip(),
                        assignment.substring(end + 1).strip().replaceAll("^\"(.*)\"$|^'(.*)'$", "$1$2"));
            }
        }
        boolean isAny = variables.keySet().stream().anyMatch(name -> name.startsWith(PREFIX));
        return isAny ? new ImageVariables(variables) : null;
    }

    /** Detects the Bitnami image, which uses different variable names and keeps the zoo.cfg that it generates. */
    boolean isBitnami() {
        // Bitnami lists servers as HOST:PORT:PORT, without a key.
        String servers = valueOf("ZOO_SERVERS", "");
        return variables.keySet().stream().anyMatch(BITNAMI.asMatchPredicate())
                || (!servers.isBlank() && !servers.contains("="));
    }

    private String valueOf(String name, String otherwise) {
        // Compat: an empty variable overrides the image's default.
        return variables.getOrDefault(name, otherwise);
    }

    /** Returns the volume for /data or /datalog: a directory next to the environment file, or else the path inside the container. */
    private Path volume(Path directory, String variable, String otherwise) {
        Path inside = Path.of(valueOf(variable, otherwise));
        Path beside = directory.resolve(inside.getFileName().toString());
        return Files.isDirectory(beside) ? beside : inside;
    }

    /** Returns the paths and contents of the files that the container generates at startup. */
    Map<Path, String> files(Path zooCfg) {
        Path directory = Objects.requireNonNull(zooCfg.toAbsolutePath().getParent());
        Path dataDir = volume(directory, "ZOO_DATA_DIR", "/data");
        StringBuilder text = new StringBuilder();
        text.append("dataDir=").append(dataDir).append('\n');
        text.append("dataLogDir=")
                .append(volume(directory, "ZOO_DATA_LOG_DIR", "/datalog"))
                .append('\n');
        for (String[] key : KEYS) {
            text.append(key[0]).append('=').append(valueOf(key[1], key[2])).append('\n');
        }
        String servers = valueOf("ZOO_SERVERS", "");
        for (String server : (servers.isBlank() ? "server.1=localhost:2888:3888;2181" : servers).split("\\s+")) {
            text.append(server).append('\n');
        }
        String words = valueOf("ZOO_4LW_COMMANDS_WHITELIST", "");
        if (!words.isEmpty()) {
            text.append("4lw.commands.whitelist=").append(words).append('\n');
        }
        for (String line : valueOf("ZOO_CFG_EXTRA", "").split("\\s+")) {
            text.append(line).append('\n');
        }
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(zooCfg, text.toString());
        Path myid = dataDir.resolve("myid");
        if (!Files.exists(myid)) {
            String id = valueOf("ZOO_MY_ID", "");
            files.put(myid, (id.isEmpty() ? "1" : id) + "\n");
        }
        return files;
    }
}
