package io.matriarch.provision.ensemble;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.provision.directory.Blueprint;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.InventoryFile;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.host.Build;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The differences between one host and the directory. A value is a <em>hand edit</em> if it is neither the directory's nor the one that
 * deploy last wrote.
 */
public final class HostPlan {
    private static final String LOG_DIRECTORY = "dataLogDir";
    private static final String SECRET_FILE = "matriarch.session.secretFile";

    /** A restart with another value would cut the server off from its data, or from this command. */
    private static final Set<String> FIXED_KEYS = Set.of("dataDir", "clientPort", "secureClientPort");

    private final Server server;
    private final HostState state;
    private final List<String> onlineFiles = new ArrayList<>();
    private final List<Difference> changes = new ArrayList<>();
    private final List<Difference> handEdits = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private final Map<ManagedFile, String> records = new EnumMap<>(ManagedFile.class);
    private @Nullable Build upgrade;
    private boolean isRecorded = true;

    /** One value that differs. Null means that it is not set. */
    record Difference(
            ManagedFile file,
            String key,
            @Nullable String onHost,
            @Nullable String wanted) {
        @Nullable
        String shown(@Nullable String value) {
            return value == null ? null : file.shown(key, value);
        }
    }

    /** Compares the files. With {@code overwrites}, hand edits are also among the changes. */
    HostPlan(EnsembleDirectory directory, Server server, HostState state, boolean overwrites) throws IOException {
        this.server = server;
        this.state = state;
        if (!state.isInstalled()) {
            Path files = directory.of(server);
            warnings.addAll(ChangeReview.of(
                            PrivateFiles.read(files.resolve(HostFiles.SETTINGS)),
                            PrivateFiles.read(files.resolve(HostFiles.JVM_OPTIONS)))
                    .unknownKeysSince(ChangeReview.NONE));
            return;
        }
        for (String name : HostFiles.ONLINE_FILES) {
            String wanted = PrivateFiles.readIfPresent(directory.of(server).resolve(name));
            if (wanted != null && !wanted.equals(state.files().get(name))) {
                onlineFiles.add(name);
            }
        }
        for (ManagedFile file : ManagedFile.values()) {
            String wanted = PrivateFiles.readIfPresent(directory.of(server).resolve(file.fileName()));
            if (wanted != null) {
                compare(file, wanted, overwrites);
            }
        }
        checkPorts(directory.inventory().blueprint());
        review();
        if (!overwrites) {
            checkSecrets();
        }
    }

    private void compare(ManagedFile file, String wantedText, boolean overwrites) throws IOException {
        Map<String, String> wanted = file.values(wantedText);
        Map<String, String> own = file.values(textOf(file));
        String record = state.files().get("deployed/" + file.fileName());
        Map<String, String> deployed = file.values(Objects.requireNonNullElse(record, ""));
        String nextRecord = wantedText;
        Set<String> keys = new TreeSet<>(own.keySet());
        keys.addAll(wanted.keySet());
        for (String key : keys) {
            Difference difference = new Difference(file, key, own.get(key), wanted.get(key));
            boolean isHandEdit = !Objects.equals(difference.onHost, deployed.get(key));
            String remedy = null;
            if (Objects.equals(difference.onHost, difference.wanted)
                    || (key.equals(LOG_DIRECTORY) && Objects.equals(logDirectoryIn(own), logDirectoryIn(wanted)))) {
                continue;
            } else if (FIXED_KEYS.contains(key) && difference.onHost != null && difference.wanted != null) {
                refuseChangeOf(key, difference.onHost);
            } else if (key.equals(LOG_DIRECTORY)) {
                notes.add("keeps its " + LOG_DIRECTORY
                        + ", because deploy moves no data. Only a new or wiped host gets the directory's.");
                remedy = "deploy moves no data. Wipe the host, or put " + key + "=" + logDirectoryIn(own)
                        + " into its hostSettings.";
            } else if (!isHandEdit || overwrites) {
                changes.add(difference);
            } else {
                remedy = "the host has a hand edit of it. Choose with --pull or --overwrite.";
            }
            if (isHandEdit && (remedy != null || changes.contains(difference)) && !key.equals(LOG_DIRECTORY)) {
                handEdits.add(difference);
            }
            if (remedy != null && !Objects.equals(difference.wanted, deployed.get(key))) {
                omissions.add(server.host() + " did not get the new " + key + ", because " + remedy);
                // The next run must find the same omission.
                nextRecord = file.with(nextRecord, key, deployed.get(key));
            }
        }
        records.put(file, nextRecord);
        isRecorded &= record != null && deployed.equals(file.values(nextRecord));
    }

    private static @Nullable String logDirectoryIn(Map<String, String> settings) {
        return settings.getOrDefault(LOG_DIRECTORY, settings.get("dataDir"));
    }

    private void review() throws IOException {
        ChangeReview before = ChangeReview.of(textOf(ManagedFile.SETTINGS), textOf(ManagedFile.JVM));
        ChangeReview after = ChangeReview.of(updated(ManagedFile.SETTINGS), updated(ManagedFile.JVM));
        after.unknownKeysSince(before).forEach(problem -> refusals.add("In ensemble.json, " + problem + "."));
        after.protectionsLostSince(before).forEach(key -> warnings.add("the restart removes the protection of " + key));
    }

    private void checkPorts(Blueprint wanted) throws IOException {
        String description = state.files().get(InventoryFile.NAME);
        Blueprint own = description == null
                ? wanted
                : InventoryFile.parse(description, server.host()).blueprint();
        if (own.tls() != wanted.tls()) {
            refuseChangeOf("tls", own.tls());
        } else if (own.quorumPort() != wanted.quorumPort()) {
            refuseChangeOf("quorumPort", own.quorumPort());
        } else if (own.electionPort() != wanted.electionPort()) {
            refuseChangeOf("electionPort", own.electionPort());
        }
    }

    private void refuseChangeOf(String key, Object value) {
        refusals.add(server.host() + " has " + key + "=" + value
                + ", which cannot change on an installed host. Restore that value in ensemble.json.");
    }

    /** The clients hold passwords from the server's first secret. */
    private void checkSecrets() throws IOException {
        String first = secretsIn(textOf(ManagedFile.SETTINGS), textOf(ManagedFile.SECRETS))
                .get(0);
        boolean isRemoved =
                changes.stream().anyMatch(change -> change.key.equals(SECRET_FILE) && change.wanted == null);
        if (isRemoved && !first.equals(SessionPasswords.ZOOKEEPER)) {
            refusals.add(
                    server.host() + " would lose the setting " + SECRET_FILE
                            + ", so its clients' sessions would expire. Put the line back"
                            + " into settings, with matriarch.isolation and enforceQuota. To disable it, see docs/reference/isolation.md.");
        } else if (!secretsIn(updated(ManagedFile.SETTINGS), updated(ManagedFile.SECRETS))
                .contains(first)) {
            refusals.add(server.host()
                    + " would no longer accept its clients' passwords, so their sessions would expire. First deploy "
                    + (first.equals(SessionPasswords.ZOOKEEPER) ? "with the word zookeeper" : "with its present secret")
                    + " as the second line of session-secrets, or add --overwrite.");
        }
    }

    private static List<String> secretsIn(String settings, String secrets) throws IOException {
        boolean isEnabled = ManagedFile.SETTINGS
                .values(settings)
                .getOrDefault(SECRET_FILE, "")
                .endsWith("/" + HostFiles.SECRETS);
        String lines = isEnabled ? ManagedFile.SECRETS.values(secrets).get(HostFiles.SECRETS) : null;
        return Objects.requireNonNullElse(lines, SessionPasswords.ZOOKEEPER)
                .lines()
                .toList();
    }

    /** Why the software was offered. */
    enum Source {
        /** The command runs from it. */
        OWN,
        /** An earlier command has named it. Its successor may have been installed in another way. */
        REMEMBERED,
        /** This command names it. */
        NAMED
    }

    /** Plans an upgrade if {@code offered} is newer than the host's software, or another build of the same age. */
    void offer(Build offered, boolean isDebianPackage, Source source) {
        Build own = state.build();
        if (!state.isInstalled() || own == null) {
            return;
        } else if (offered.compareTo(own) < 0) {
            keep(
                    "keeps its software, because deploy does not downgrade " + offered.describeUpgradeFrom(own) + ".",
                    source == Source.NAMED);
        } else if (offered.replaces(own) && isDebianPackage != state.hasDebianPackage()) {
            keep(
                    "keeps " + own + ". To upgrade it, name the " + (isDebianPackage ? "tarball" : "Debian package")
                            + " with --package.",
                    source != Source.OWN);
        } else if (offered.replaces(own)) {
            upgrade = offered;
        }
    }

    private void keep(String note, boolean isRequested) {
        notes.add(note);
        if (isRequested) {
            omissions.add(server.host() + " " + note);
        }
    }

    private String textOf(ManagedFile file) {
        return state.files().getOrDefault(file.fileName(), "");
    }

    /** Returns the host's file with the changes. Its comments and the hand edits that are kept stay as they are. */
    String updated(ManagedFile file) {
        String text = textOf(file);
        for (Difference change : changes) {
            text = change.file == file ? file.with(text, change.key, change.wanted) : text;
        }
        return text;
    }

    Server server() {
        return server;
    }

    HostState state() {
        return state;
    }

    /** The files to replace without a restart. */
    List<String> onlineFiles() {
        return onlineFiles;
    }

    /** The values to change with a restart. */
    List<Difference> changes() {
        return changes;
    }

    List<Difference> handEdits() {
        return handEdits;
    }

    /** The differences that stay. */
    List<String> notes() {
        return notes;
    }

    /** The consequences that the user must know before confirming. */
    List<String> warnings() {
        return warnings;
    }

    /** The requested changes that the host does not get, each with its remedy. */
    List<String> omissions() {
        return omissions;
    }

    /** The files that the host records as deployed. They lack the {@link #omissions}. */
    Map<ManagedFile, String> records() {
        return records;
    }

    /** The reasons to change no host at all. */
    List<String> refusals() {
        return refusals;
    }

    @Nullable
    Build upgrade() {
        return upgrade;
    }

    boolean needsUpdate() {
        return upgrade != null || !changes.isEmpty();
    }

    /** Whether the host's record of the deployed values matches {@link #records}. */
    boolean isRecorded() {
        return isRecorded;
    }

    /** Whether the host needs something that does not interrupt a server. */
    boolean needsSetup() {
        return !state.isInstalled() || !state.isRunning() || !onlineFiles.isEmpty();
    }
}
