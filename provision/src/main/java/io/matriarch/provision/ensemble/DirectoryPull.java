package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.AppCredentials;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.Certificates;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.directory.IssuedCertificate;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.directory.Revisions;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Brings the directory up to date from the hosts: first the changes that another copy has deployed, and then the hand edits. */
public final class DirectoryPull {
    private static final String FORMER = InventoryFile.NAME + ".before-pull";

    private final ManagedEnsemble ensemble;
    private final EnsembleDirectory directory;
    private final Consumer<String> output;

    public DirectoryPull(ManagedEnsemble ensemble, Consumer<String> output) {
        this.ensemble = ensemble;
        this.directory = ensemble.directory();
        this.output = output;
    }

    public void run() throws OperationException, IOException, InterruptedException {
        String before = PrivateFiles.read(directory.root().resolve(InventoryFile.NAME));
        Map<Server, HostState> states = inspect();
        boolean isBehind = !ensemble.hostsAhead(states).isEmpty();
        if (isBehind) {
            PrivateFiles.write(directory.root().resolve(FORMER), before);
            takeDescription(states);
            // The description may name other hosts. Those have the newest revision, or one from the same copy.
            states = inspect();
            takeFiles(states);
            output.accept("The directory has the hosts' description and certificates. Its former description is in "
                    + directory.root().resolve(FORMER) + ".");
        }
        if (!takeHandEdits(states) && !isBehind) {
            output.accept("The directory already has everything that the hosts have.");
        }
    }

    private Map<Server, HostState> inspect() throws OperationException, IOException, InterruptedException {
        Map<Server, HostState> states = new LinkedHashMap<>(
                ensemble.hosts().inspect(ensemble.inventory().members()));
        states.values().removeIf(state -> !state.isInstalled());
        if (states.isEmpty()) {
            throw new OperationException(
                    "no host of this directory has a server. If all were replaced, see 'matriarch help init'.");
        }
        return states;
    }

    private void takeDescription(Map<Server, HostState> states) throws OperationException, IOException {
        Map.Entry<Server, HostState> newest = Collections.max(
                states.entrySet(),
                Comparator.comparingInt(host -> host.getValue().revisions().number()));
        String description = newest.getValue().files().get(InventoryFile.NAME);
        if (description == null) {
            return;
        }
        Inventory own = ensemble.inventory();
        Inventory pulled =
                InventoryFile.parse(description, newest.getKey().host()).with(own.transport());
        if (pulled.generation() != own.generation()
                || (pulled.rotation() != Inventory.Rotation.NONE && own.rotation() == Inventory.Rotation.NONE)) {
            throw new OperationException(
                    "the authorities were replaced after this copy was made, and the hosts do not have their keys."
                            + " Use the current directory. If that is lost, see 'matriarch help init'.");
        }
        // The app commands do not contact the hosts, so this copy may know more. It issues no key for a name of the
        // other copy, which may have been revoked since.
        for (App app : pulled.apps()) {
            App known = own.app(app.name())
                    .filter(one -> one.custody() == App.Custody.OWN && one.role() == app.role())
                    .orElse(null);
            if (app.custody() != App.Custody.REMOVED) {
                pulled = pulled.with(
                        known != null
                                ? known.with(known.revoked() || isRevokedBy(app, known), app.parsedRules(), app.share())
                                : app.with(App.Custody.FOREIGN));
            }
        }
        for (App app : own.apps()) {
            if (pulled.app(app.name()).isEmpty() || own.policyRevision() > pulled.policyRevision()) {
                pulled = pulled.with(app);
            }
        }
        String secrets = newest.getValue().files().get("deployed/" + HostFiles.SECRETS);
        if (secrets != null) {
            PrivateFiles.write(directory.root().resolve(HostFiles.SECRETS), secrets);
        }
        directory.save(pulled.withPolicyRevision(Math.max(own.policyRevision(), pulled.policyRevision())));
    }

    /** The other copy's flag describes its own key. It applies only if this copy has no key, and would otherwise issue one. */
    private boolean isRevokedBy(App pulled, App known) throws IOException {
        AppCredentials own = new AppCredentials(directory, known);
        return own.exists()
                ? IsolationPolicy.of(pulled.parsedRules()).isRevoked(List.of(own.identity()), own.issuedSeconds())
                : pulled.revoked();
    }

    private void takeFiles(Map<Server, HostState> states) throws IOException {
        Revisions all = Revisions.parse(null);
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            for (String name : HostFiles.CERTIFICATES) {
                String text = host.getValue().files().get(name);
                if (text != null) {
                    Path file = directory.of(host.getKey()).resolve(name);
                    String provided =
                            ensemble.inventory().blueprint().companyCa() ? PrivateFiles.readIfPresent(file) : null;
                    if (provided != null && !provided.equals(text) && provided.contains("PRIVATE KEY")) {
                        Path kept =
                                Path.of(file + ".before-pull-" + Instant.now().getEpochSecond());
                        Files.move(file, kept);
                        output.accept("The host has another key. Yours is in " + kept + ".");
                    }
                    PrivateFiles.write(file, text);
                }
            }
            all = all.withAll(host.getValue().revisions());
        }
        PrivateFiles.write(directory.root().resolve(Revisions.NAME), all.text());
        Blueprint blueprint = ensemble.inventory().blueprint();
        if (blueprint.tls() && !blueprint.companyCa()) {
            for (IssuedCertificate client : new Certificates(directory).ofClients()) {
                if (client.expiry().isBefore(Instant.now())) {
                    Files.move(client.file(), Path.of(client.file() + ".expired"), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        directory.save(ensemble.inventory());
    }

    /** Returns whether there were any. An edit that all hosts have becomes a common one. */
    private boolean takeHandEdits(Map<Server, HostState> states) throws IOException {
        Map<HostPlan.Difference, List<String>> hostsByEdit = new LinkedHashMap<>();
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            for (HostPlan.Difference edit :
                    new HostPlan(directory, host.getKey(), host.getValue(), false).handEdits()) {
                hostsByEdit
                        .computeIfAbsent(edit, same -> new ArrayList<>())
                        .add(host.getKey().host());
            }
        }
        for (Map.Entry<HostPlan.Difference, List<String>> edit : hostsByEdit.entrySet()) {
            String name = edit.getKey().key() + " from " + String.join(", ", edit.getValue());
            try {
                take(edit.getKey(), edit.getValue(), edit.getValue().size() == states.size());
                output.accept("Took " + name + ".");
            } catch (IllegalArgumentException e) {
                output.accept("Did not take " + name + ": " + e.getMessage() + ".");
            }
        }
        return !hostsByEdit.isEmpty();
    }

    private void take(HostPlan.Difference edit, List<String> hosts, boolean isCommon) throws IOException {
        Blueprint old = ensemble.inventory().blueprint();
        List<String> settings = old.settings();
        Map<String, List<String>> byHost = new TreeMap<>(old.hostSettings());
        String heap = old.heap();
        List<String> options = old.jvmOptions();
        String value = edit.onHost();
        if (edit.file() == ManagedFile.SETTINGS && value != null && !isCommon) {
            hosts.forEach(host -> byHost.put(host, replaced(byHost.getOrDefault(host, List.of()), edit)));
        } else if (!isCommon) {
            throw new IllegalArgumentException(
                    "ensemble.json has one value for all hosts. Set that value there, or discard the edit with --overwrite");
        } else if (edit.file() == ManagedFile.SETTINGS) {
            settings = replaced(settings, edit);
            if (settings.equals(old.settings())) {
                throw new IllegalArgumentException("ensemble.json can change this setting, but cannot remove it");
            }
        } else if (edit.file() == ManagedFile.SECRETS) {
            PrivateFiles.write(
                    directory.root().resolve(HostFiles.SECRETS),
                    ManagedFile.SECRETS.with("", edit.key(), value == null ? edit.wanted() : value));
        } else if (edit.key().equals(ManagedFile.HEAP)) {
            heap = value;
        } else {
            options = value == null ? List.of() : List.of(value.split(" "));
        }
        directory.save(ensemble.inventory().with(old.with(settings, byHost, heap, options)));
    }

    private static List<String> replaced(List<String> settings, HostPlan.Difference edit) {
        return Stream.concat(
                        settings.stream().filter(line -> !line.startsWith(edit.key() + "=")),
                        Stream.ofNullable(edit.onHost()).map(value -> edit.key() + "=" + value))
                .toList();
    }
}
