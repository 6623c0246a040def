package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostSetup;
import io.matriarch.provision.host.HostState;
import io.matriarch.provision.host.SshHostAccess;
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
        if (description == null) {
            throw new OperationException(newest
                    + " has no copy of ensemble.json. If release 0.2.0 has set it up, run 'matriarch init --from' of release "
                    + Build.OLDEST_SUPPORTED + ".");
        }
        return InventoryFile.parse(description, newest).with(members).with(transport);
    }

    /** Returns the hosts that have a server of the ensemble, in the order of their revisions. */
    List<String> oldestFirst() {
        return states.keySet().stream()
                .sorted(Comparator.comparingInt(
                        host -> stateOf(host).revisions().number()))
                .toList();
    }

    HostState stateOf(String host) {
        return Objects.requireNonNull(states.get(host));
    }

    /** A temporary directory with an empty ID provides a script that inspects any ensemble. */
    private void inspect(List<String> hosts) throws OperationException, IOException, InterruptedException {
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
                Duration.ofDays(1).toMillis());
        Path scratch = Files.createTempDirectory("matriarch-survey");
        try {
            EnsembleDirectory.create(
                    scratch.resolve("any"), Inventory.of(any, hosts).with(transport));
            try (EnsembleDirectory directory = EnsembleDirectory.openToRead(scratch.resolve("any"))) {
                new HostSetup(directory, new SshHostAccess(directory, runner), runner)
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
}
