package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.Blueprint;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.HostFiles;
import io.matriarch.cli.provision.directory.Inventory;
import io.matriarch.cli.provision.directory.InventoryFile;
import io.matriarch.cli.provision.directory.PrivateFiles;
import io.matriarch.cli.provision.directory.RecoveredFiles;
import io.matriarch.core.quorum.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads an ensemble's description from its hosts, without a directory. */
final class HostSurvey {
    private static final long DEFAULT_VALID_MILLIS = Duration.ofDays(365).toMillis();

    private final Inventory.Transport transport;
    private final @Nullable String prefix;
    private final StepRunner runner;
    private final Map<String, HostState> states = new LinkedHashMap<>();

    HostSurvey(Inventory.Transport transport, @Nullable String prefix, StepRunner runner) {
        this.transport = transport;
        this.prefix = prefix;
        this.runner = runner;
    }

    /** Inspects {@code first} and the members that it knows. Returns the newest description, with the newest membership. */
    Inventory run(String first) throws OperationException, IOException, InterruptedException {
        inspect(List.of(first));
        HostState known = states.get(first);
        if (known == null) {
            throw new OperationException("found no server from 'matriarch deploy' on " + first
                    + ". Name another host, or the --prefix that the ensemble was created with.");
        }
        inspect(membersOn(known).members().values().stream()
                .map(member -> member.addresses().get(0).host())
                .filter(host -> !host.equals(first))
                .toList());
        states.values().removeIf(state -> !ensembleOf(state).equals(ensembleOf(known)));
        Configuration members = states.values().stream()
                .map(HostSurvey::membersOn)
                .max(Comparator.comparingLong(Configuration::version))
                .orElseThrow();
        // The first host may have been named by an alias, or may have been removed.
        states.keySet()
                .removeIf(host -> members.members().values().stream()
                        .noneMatch(member -> member.addresses().get(0).host().equals(host)));
        if (states.isEmpty()) {
            throw new OperationException(
                    "none of the members that " + first + " knows can be inspected. Name a current member.");
        }
        List<String> hosts = oldestFirst();
        String newest = hosts.get(hosts.size() - 1);
        String description = stateOf(newest).files().get(InventoryFile.NAME);
        Inventory described = description == null
                ? Inventory.of(derive(newest, members), List.of())
                : InventoryFile.parse(description, newest);
        return described.with(members).with(transport);
    }

    /** Returns the hosts that have a server of the ensemble, in the order of their revisions. */
    List<String> oldestFirst() {
        return states.keySet().stream()
                .sorted(Comparator.comparing(host -> stateOf(host).revisions().number()))
                .toList();
    }

    HostState stateOf(String host) {
        return Objects.requireNonNull(states.get(host));
    }

    /** A temporary directory with an empty ID provides a script that inspects any ensemble. */
    private void inspect(List<String> hosts) throws IOException, InterruptedException {
        if (hosts.isEmpty()) {
            return;
        }
        Blueprint any = new Blueprint(
                "",
                false,
                1,
                2,
                3,
                4,
                prefix,
                null,
                List.of(),
                List.of(),
                Map.of(),
                null,
                List.of(),
                false,
                null,
                DEFAULT_VALID_MILLIS);
        Path scratch = Files.createTempDirectory("matriarch-survey");
        try {
            EnsembleDirectory.create(
                    scratch.resolve("any"), Inventory.of(any, hosts).with(transport));
            try (EnsembleDirectory directory = EnsembleDirectory.openToRead(scratch.resolve("any"))) {
                new HostSetup(directory, runner)
                        .inspect(directory.inventory().members())
                        .forEach((server, state) -> {
                            if (!ensembleOf(state).isEmpty() && state.files().containsKey(HostFiles.SETTINGS)) {
                                states.put(server.host(), state);
                            }
                        });
            }
        } finally {
            PrivateFiles.deleteTree(scratch);
        }
    }

    private static String ensembleOf(HostState state) {
        return state.facts().getOrDefault("ensemble", "");
    }

    private static Configuration membersOn(HostState state) {
        return Configuration.parse(state.files().getOrDefault("members", "").replace("\\:", ":"));
    }

    Map<String, String> settingsOn(String host) throws IOException {
        return ManagedFile.SETTINGS.values(stateOf(host).files().getOrDefault(HostFiles.SETTINGS, ""));
    }

    /** Describes a host of release 0.2.0. {@link DirectoryPull} then adds its other settings. */
    private Blueprint derive(String host, Configuration members) throws IOException {
        Map<String, String> settings = settingsOn(host);
        String key = stateOf(host).files().get(HostFiles.KEY);
        var address = members.members().values().iterator().next().addresses().get(0);
        String dataDir = settings.getOrDefault("dataDir", "");
        boolean isDefault =
                dataDir.equals(prefix == null ? "/var/lib/matriarch" : prefix.replace("{host}", host) + "/data");
        boolean isCommon = true;
        for (String other : states.keySet()) {
            isCommon &= dataDir.equals(settingsOn(other).get("dataDir"));
        }
        return new Blueprint(
                ensembleOf(stateOf(host)),
                key != null,
                Integer.parseInt(settings.getOrDefault(key != null ? "secureClientPort" : "clientPort", "2181")),
                address.quorumPort(),
                address.electionPort(),
                Integer.parseInt(settings.getOrDefault("admin.serverPort", "8080")),
                prefix,
                isDefault ? null : isCommon ? dataDir : dataDir.replace(host, "{host}"),
                key == null ? List.of() : RecoveredFiles.altNames(key, host),
                List.of(),
                Map.of(),
                null,
                List.of(),
                false,
                null,
                key == null ? DEFAULT_VALID_MILLIS : RecoveredFiles.validMillis(key, host));
    }
}
