package io.matriarch.provision.ensemble;

import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostAccess.Action;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One host in memory. It follows the actions of {@code setup.sh}, and its server starts and stops at once. */
final class FakeHost {
    /** A server whose files contain this text fails {@code server --check}. */
    static final String INVALID = "invalid";

    /** A server whose files contain this text passes the check, but does not start. */
    static final String CRASH = "crash";

    private static final List<String> MANAGED = List.of(HostFiles.SETTINGS, HostFiles.JVM_OPTIONS, HostFiles.SECRETS);

    final Map<String, String> files = new HashMap<>();

    /** Null until software is installed. */
    String version;

    boolean isReachable = true;
    boolean isRunning;
    boolean hasData;
    int starts;

    /** The state before an update, until its commit or rollback. */
    private Former former;

    private record Former(Map<String, String> files, String version) {}

    boolean isUpdating() {
        return former != null;
    }

    HostState state() {
        Map<String, String> facts = new HashMap<>();
        Map.of("installed", files.containsKey(HostFiles.SETTINGS), "running", isRunning, "data", hasData)
                .forEach((fact, holds) -> {
                    if (holds) {
                        facts.put(fact, "");
                    }
                });
        if (version != null) {
            facts.put("version", "Matriarch " + version + " on Java 25");
        }
        if (isUpdating()) {
            facts.put("update", "unconfirmed");
        }
        return new HostState(facts, Map.copyOf(files));
    }

    /** {@code offered} is the version of the software that the command would send. */
    boolean run(Path source, Action action, HostAccess.Extras extras, String offered) throws IOException {
        switch (action) {
            case INSTALL, START -> {
                files.putAll(read(source, HostFiles.ONLINE_FILES));
                if (!files.containsKey(HostFiles.SETTINGS)) {
                    version = Objects.requireNonNullElse(version, offered);
                    files.putAll(read(source, MANAGED));
                    recordDeployed(source);
                }
                hasData |= extras.directory() != null
                        && Files.exists(extras.directory().resolve("restored/id"));
                return action == Action.INSTALL || isRunning || start();
            }
            case CERTIFICATES -> files.putAll(read(source, HostFiles.ONLINE_FILES));
            case CHECK -> {
                return !contains(read(extras.directory().resolve("next"), MANAGED), INVALID);
            }
            case UPDATE -> {
                files.putAll(read(source, HostFiles.ONLINE_FILES));
                former = new Former(new HashMap<>(files), version);
                files.putAll(read(extras.directory().resolve("next"), MANAGED));
                version = extras.hasSoftware() ? offered : version;
                // The script returns before the server is serving.
                start();
            }
            case COMMIT -> {
                recordDeployed(source);
                former = null;
            }
            case ROLLBACK -> {
                files.putAll(former.files);
                version = former.version;
                former = null;
                return start();
            }
            case INSPECT, RETIRE -> throw new AssertionError("unexpected " + action);
        }
        return true;
    }

    private boolean start() {
        starts++;
        isRunning = !contains(files, CRASH);
        hasData |= isRunning;
        return isRunning;
    }

    private void recordDeployed(Path source) throws IOException {
        read(source, MANAGED).forEach((name, text) -> files.put("deployed/" + name, text));
    }

    private static boolean contains(Map<String, String> files, String text) {
        return MANAGED.stream().anyMatch(name -> files.getOrDefault(name, "").contains(text));
    }

    private static Map<String, String> read(Path directory, List<String> names) throws IOException {
        Map<String, String> texts = new HashMap<>();
        for (String name : names) {
            if (Files.exists(directory.resolve(name))) {
                texts.put(name, Files.readString(directory.resolve(name)));
            }
        }
        return texts;
    }
}
