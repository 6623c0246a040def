package io.matriarch.provision.ensemble;

import io.matriarch.backup.archive.Archive;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostAccess.Action;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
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

    /** Each character is one byte. */
    final Map<String, String> files = new HashMap<>();

    /** Null until software is installed. */
    String version;

    String jar = "first";

    /** The policy in the database that the host has received, if any. */
    IsolationPolicy policy;

    boolean isReachable = true;
    boolean isRunning;
    boolean hasData;
    int starts;

    /** The state before an update, until its commit or rollback. */
    private Former former;

    private record Former(Map<String, String> files, String version, String jar, Map<String, String> record) {}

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
            facts.put("jar", jar);
        }
        if (isUpdating()) {
            facts.put("update", "unconfirmed");
        }
        files.forEach((name, text) -> facts.put(
                "file:" + name, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1))));
        return HostState.parse(facts.entrySet().stream()
                .map(fact -> "@matriarch " + fact.getKey() + " " + fact.getValue())
                .toList());
    }

    /** {@code offered} and {@code offeredJar} describe the software that the command would send. */
    boolean run(Path source, Action action, HostAccess.Extras extras, String offered, String offeredJar)
            throws IOException {
        switch (action) {
            case INSTALL, START -> {
                files.putAll(read(source, HostFiles.ONLINE_FILES));
                if (!files.containsKey(HostFiles.SETTINGS)) {
                    version = Objects.requireNonNullElse(version, offered);
                    files.putAll(read(source, MANAGED));
                    recordDeployed(read(source, MANAGED));
                }
                if (extras.directory() != null
                        && Files.exists(extras.directory().resolve("restored/version-2"))) {
                    Archive database = Archive.open(extras.directory().resolve("restored"));
                    policy = database.load(database.snapshots().getFirst().zxid())
                            .isolation();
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
                former = new Former(new HashMap<>(files), version, jar, recordIn(source, extras));
                files.putAll(read(extras.directory().resolve("next"), MANAGED));
                version = extras.hasSoftware() ? offered : version;
                jar = extras.hasSoftware() ? offeredJar : jar;
                // The script returns before the server is serving.
                start();
            }
            case COMMIT -> {
                recordDeployed(isUpdating() ? former.record : recordIn(source, extras));
                former = null;
            }
            case ROLLBACK -> {
                files.putAll(former.files);
                version = former.version;
                jar = former.jar;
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

    private static Map<String, String> recordIn(Path source, HostAccess.Extras extras) throws IOException {
        return read(extras.directory() == null ? source : extras.directory().resolve("record"), MANAGED);
    }

    private void recordDeployed(Map<String, String> record) {
        record.forEach((name, text) -> files.put("deployed/" + name, text));
    }

    private static boolean contains(Map<String, String> files, String text) {
        return MANAGED.stream().anyMatch(name -> files.getOrDefault(name, "").contains(text));
    }

    private static Map<String, String> read(Path directory, List<String> names) throws IOException {
        Map<String, String> texts = new HashMap<>();
        for (String name : names) {
            if (Files.exists(directory.resolve(name))) {
                texts.put(name, Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1));
            }
        }
        return texts;
    }
}
