package io.matriarch.provision.adopt;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.provision.check.ClientLoad;
import io.matriarch.provision.check.ConfigSource;
import io.matriarch.provision.check.ConnectionSettings;
import io.matriarch.provision.check.EnsembleCommandLines;
import io.matriarch.provision.check.LimitResult;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.provision.check.Release;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.InertSettings;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of inspecting a ZooKeeper installation for migration.
 *
 * @param running the server's process; null if none was found
 * @param release null if no ZooKeeper jar was found, and the user named no release
 * @param defaults the defaults of that release which the steps set; {@code check} assumes them
 * @param check the result of {@code server --check} with the same files and options
 * @param script Matriarch's zkServer.sh, which replaces ZooKeeper's; null if it is not installed
 * @param files null if the configuration is invalid, so that the data directories are unknown
 * @param connection the options that the printed commands repeat
 * @param needsTrial whether the result is unknown without a trial of the start command
 */
public record Adoption(
        Installation installation,
        SystemSetup around,
        @Nullable RunningServer running,
        @Nullable Release release,
        List<ReleaseDefault> defaults,
        ServerCheck check,
        @Nullable Path script,
        @Nullable StoredFiles files,
        ConnectionSettings connection,
        StartPlan plan,
        LiveComparison live,
        boolean needsTrial) {

    /**
     * Inspects the installation in {@code directory}.
     *
     * @param root the directory under which system files such as /etc and /proc are looked up
     * @param script Matriarch's zkServer.sh; null if it is not installed
     * @param launcher Matriarch's bin/matriarch; null if this process was started without it
     * @param needsTrial false to check only the files
     * @param named the release that the user named; null to detect it
     * @param heap the heap that Matriarch will have; null for that of the installation
     */
    public static Adoption of(
            Path directory,
            Path root,
            @Nullable Path script,
            @Nullable Path launcher,
            boolean needsTrial,
            @Nullable Release named,
            @Nullable ServerHeap heap,
            ClientLoad load,
            ConnectionSettings connection,
            Progress progress)
            throws NoInstallationException {
        Installation installation = Installation.in(directory);
        Path zooCfg = installation.zooCfg();
        SystemSetup around = SystemSetup.of(
                root, zooCfg, Stream.ofNullable(installation.environment()).toList());
        RunningServer running = RunningServer.of(root.resolve("proc"), zooCfg);
        dropInertOptions(running, around);
        if (heap != null) {
            optionsOf(running, around).resize(heap.bytes());
        }
        StartPlan plan = new StartPlanner(installation, around, running, script, heap).plan(launcher);
        Release release = named != null ? named : release(installation, running, root);
        Map<String, String> properties = plan.options().properties();
        List<ReleaseDefault> defaults = running != null && running.isOurs()
                ? List.of()
                : ReleaseDefault.missing(release, installation, properties);
        Map<String, String> unwritten = new HashMap<>();
        installation.unwritten().forEach((path, text) -> unwritten.put(path.toString(), text));
        ServerCheck check = ServerCheck.of(
                new ConfigSource(zooCfg.toString(), ReleaseDefault.added(properties, defaults), unwritten),
                heap != null ? heap : HeapLocator.forAdoption(running, around, plan),
                load,
                progress,
                plan.jvm());
        if (release != null
                && !check.has(Restriction.PEER_RELEASE, Status.EXCEEDED)
                && !check.config().config().map(ServerConfig::isStandalone).orElse(false)) {
            check = check.with(
                    Restriction.PEER_RELEASE,
                    LimitResult.ifAny(
                            Status.EXCEEDED,
                            Stream.ofNullable(release.obstacle()).toList()));
        }
        if (running != null && running.isOurs()) {
            // That process holds the lock, and no other is about to start.
            check = check.with(Restriction.DIRECTORY_LOCK, LimitResult.of(Status.PASSED));
        }
        StoredFiles files = check.config().config().map(StoredFiles::of).orElse(null);
        check = check.withCommands(zooCfg, !installation.isContainer(), connection);
        return new Adoption(
                installation,
                around,
                running,
                release,
                defaults,
                check,
                script,
                files,
                connection,
                plan,
                LiveComparison.of(running, release, plan, check, connection),
                needsTrial);
    }

    private static void dropInertOptions(@Nullable RunningServer running, SystemSetup around) {
        if (running != null && !running.isOurs()) {
            // An option that ZooKeeper ignores is left behind, unless a file would pass it to Matriarch too.
            running.options()
                    .properties()
                    .keySet()
                    .removeIf(name -> InertSettings.isInertProperty(name)
                            && !around.options().properties().containsKey(name));
        }
    }

    EnsembleCommandLines commands(ServerConfig config) {
        return new EnsembleCommandLines(config, installation.zooCfg(), !installation.isContainer(), check, connection);
    }

    private static JvmOptions optionsOf(@Nullable RunningServer running, SystemSetup around) {
        return running == null ? around.options() : running.options();
    }

    /** Returns the JVM options of the running process, or else the options that the next start would use. */
    JvmOptions options() {
        return optionsOf(running, around);
    }

    private static @Nullable Release release(Installation installation, @Nullable RunningServer running, Path root) {
        Set<Path> jars = new LinkedHashSet<>(running == null ? List.of() : running.classPath());
        Path conf =
                Objects.requireNonNull(installation.zooCfg().toAbsolutePath().getParent());
        for (Path home : new Path[] {installation.named(), conf, conf.resolve("..")}) {
            jars.addAll(TextFile.entries(home.resolve("lib")));
            jars.addAll(TextFile.entries(home));
        }
        if (!installation.isContainer()) {
            jars.add(root.resolve("usr/share/java/zookeeper.jar"));
        }
        return Release.among(jars);
    }

    /** Returns whether the running process is already Matriarch. */
    public boolean isMoved() {
        return running != null && running.isOurs();
    }

    /** Returns the problems that block the migration, each with its fix. */
    public List<String> obstacles() {
        List<String> inert = isMoved()
                ? List.of()
                : InertSettings.in(
                        check.config(), release == null || release.major() > 3 ? Integer.MAX_VALUE : release.minor());
        // An inert setting would also appear in the comparison, with the wrong fix.
        return Stream.of(
                        inert.isEmpty() ? live.problems : inert,
                        plan.problems(),
                        check.obstacles(),
                        check.findings(Status.EXCEEDED))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns the checks that could not be made, each with its fix. */
    public List<String> unchecked() {
        List<String> unchecked =
                new ArrayList<>(Stream.ofNullable(plan.unchecked()).toList());
        // An image brings its own start command, so the steps for a container have none to try.
        boolean isUntried = plan.jvm() == null && plan.problems().isEmpty() && plan.unchecked() == null;
        if (isUntried && needsTrial && !installation.isContainer() && !isMoved()) {
            unchecked.add("The start command was not tried. Run adopt with bin/matriarch of the tarball or the Debian"
                    + " package, on the host or in the container in which ZooKeeper runs.");
        }
        unchecked.addAll(check.unchecked());
        ServerConfig config = check.config().config().orElse(null);
        if (config != null && !config.isStandalone() && release == null && !isMoved()) {
            unchecked.add("ZooKeeper's release is unknown, and not every release can share an ensemble with Matriarch."
                    + " Repeat adopt with --release and the version that srvr reports.");
        }
        if (config != null && installation.isContainer() && !Files.isDirectory(config.dataLogDir())) {
            unchecked.add("The container's " + config.dataLogDir() + " was not found, so the database was loaded"
                    + " without its transaction log. Pass a directory that contains the volumes as data and datalog.");
        }
        return unchecked;
    }

    /** Returns done if every check was made, and nothing blocks the migration. */
    public Outcome outcome() {
        return Outcome.of(obstacles().isEmpty()).andCheck(unchecked().isEmpty() ? Outcome.DONE : Outcome.UNKNOWN);
    }

    /** Returns whether the steps can be printed: nothing blocks them, and the trial of their start command was not refused. */
    public boolean hasSteps() {
        return obstacles().isEmpty() && plan.unchecked() == null;
    }

    /** Returns one sentence for each difference in behavior. {@link #check} reports the settings that have no effect. */
    public List<String> differences() {
        List<String> differences = new ArrayList<>(releaseDifferences());
        differences.addAll(check.findings(Status.WARNING));
        differences.addAll(check.narrowedPorts());
        differences.addAll(check.data().warnings());
        differences.addAll(check.load().warnings());
        for (String job : around.cronJobs()) {
            differences.add(job + " is a cron job that purges ZooKeeper's files; remove it and set"
                    + " autopurge.purgeInterval=24 in zoo.cfg, which both ZooKeeper and Matriarch support");
        }
        for (Path file : around.logFiles()) {
            differences.add(file + " is not read; "
                    + (script == null ? "the log goes to standard output" : "use a logback.xml in the same directory"));
        }
        differences.addAll(live.differences);
        TrialJvm jvm = plan.jvm();
        List<String> dropped = options().tuning().stream()
                .filter(option -> jvm == null || (!jvm.options().contains(option) && !option.contains("$")))
                .toList();
        if (!dropped.isEmpty() && !isMoved()) {
            differences.add("the start command does not add these JVM options: " + String.join(" ", dropped)
                    + "; Matriarch needs none of them");
        }
        if (jvm != null) {
            jvm.options().stream()
                    .filter(OptionWords::isAgent)
                    .forEach(agent -> differences.add(OptionWords.nameOf(agent)
                            + " is kept, but was not run, because it could bind a port; check that it supports "
                            + jvm.java()));
        }
        ServerConfig config = check.config().config().orElse(null);
        String whitelist = config == null ? null : whitelistAdvice(config.fourLetterWords());
        if (whitelist != null) {
            differences.add(whitelist);
        }
        return differences;
    }

    private List<String> releaseDifferences() {
        if (release == null
                && !isMoved()
                && check.config().config().map(ServerConfig::isStandalone).orElse(false)) {
            return List.of(
                    "ZooKeeper's release is unknown, so its defaults are not carried over; if it is later than 3.9.5,"
                            + " repeat adopt with --release and the version that srvr reports");
        }
        return defaults.stream()
                .map(row -> "by default, ZooKeeper " + release + " " + row.behavior() + "; the steps set "
                        + row.setting() + ", so that Matriarch does the same")
                .toList();
    }

    /** Returns the whitelist line that also enables Matriarch's own four-letter words; null if they are enabled. */
    private static @Nullable String whitelistAdvice(Set<String> enabled) {
        List<String> missing = Stream.of("jrnl", "peer")
                .filter(word -> !enabled.contains(word))
                .toList();
        if (missing.isEmpty() || enabled.contains("*")) {
            return null;
        }
        return "the whitelist of four-letter words lacks " + String.join(" and ", missing)
                + ", so the ensemble commands, explain and the console get less information from this server; set 4lw.commands.whitelist="
                + Stream.concat(enabled.stream().sorted(), missing.stream()).collect(Collectors.joining(","))
                + ", which ZooKeeper accepts too";
    }

    /** Returns the JVM options that Matriarch needs in JVMFLAGS to behave the same. Secrets are masked. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>(options().heap());
        options().carried(check.config()).stream().map(OptionWords::shown).forEach(flags::add);
        defaults.forEach(row -> flags.add(row.option()));
        return flags;
    }

    /** Returns the server's user; empty if unknown. */
    public String user() {
        if (running != null && !running.user().isEmpty()) {
            return running.user();
        }
        TrialJvm jvm = plan.jvm();
        return jvm != null
                ? jvm.user().name()
                : check.config().config().map(StoredFiles::owner).orElse("");
    }

    /** Returns the database statistics; null if the database was not loaded. */
    public DryStart.@Nullable Database database() {
        return check.start() == null ? null : check.start().database();
    }
}
