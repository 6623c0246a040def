package io.matriarch.provision.check;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.HttpAddresses;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.MetricsPort;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.server.tls.HostnameForecast;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking whether a server would start, without starting it.
 * @param config the result of reading the configuration
 * @param start the result of loading the certificates and the database; null if the configuration is invalid
 * @param heap the heap from which the limits were computed
 * @param load the load of the running servers
 * @param limits the result for every restriction, in the order of their declaration
 * @param data the findings of the trial load that belong to no restriction
 */
public record ServerCheck(
        ConfigCheck config,
        @Nullable DryStart start,
        ServerHeap heap,
        ClientLoad load,
        Map<Restriction, LimitResult> limits,
        DataFindings data) {
    /** A database of this size loads too fast for a progress display. */
    private static final int QUIET_RECORDS = 10_000;

    /**
     * A port that the server listens on.
     * @param address the host and port; the host is 0.0.0.0 for all addresses
     * @param purpose what the port is used for
     */
    public record Port(String address, String purpose) {}

    /**
     * The findings of the trial load that belong to no restriction.
     * @param unchecked why the database could not be loaded; null if the load has a result
     * @param hasUnreadableZnodes whether an ACL hides a znode from anonymous clients
     */
    public record DataFindings(
            List<String> warnings, @Nullable String unchecked, boolean hasUnreadableZnodes) {}

    /** Checks {@code zooCfg} with the system properties and environment of this process. */
    public static ServerCheck of(Path zooCfg) {
        return of(ConfigSource.of(zooCfg), ServerHeap.ofThisProcess(), ClientLoad.UNKNOWN, Progress.NONE);
    }

    /** Checks a server with this configuration, heap and load. */
    public static ServerCheck of(ConfigSource source, ServerHeap heap, ClientLoad load, Progress progress) {
        return of(source, heap, load, progress, null);
    }

    /** Checks a server, and loads its configuration, keys and database in {@code jvm} unless that is null. */
    public static ServerCheck of(
            ConfigSource source, ServerHeap heap, ClientLoad load, Progress progress, @Nullable ServerJvm jvm) {
        Map<String, List<String>> refusals = new HashMap<>();
        ConfigCheck read = source.read(refusals::put);
        ServerConfig config = read.config().orElse(null);
        if (config == null) {
            return new ServerCheck(
                    read,
                    null,
                    heap,
                    load,
                    testAll(each -> LimitChecks.testInvalid(refusals, each)),
                    new DataFindings(List.of(), null, false));
        }
        LongConsumer loaded =
                records -> progress.show(() -> "Loading the database: " + records + " znodes and transactions");
        TrialLoad trial = jvm == null
                ? TrialLoad.of(source, config, heap, loaded)
                : LoadProcess.run(jvm, heap, records -> {
                    if (records > QUIET_RECORDS) {
                        loaded.accept(records);
                    }
                });
        progress.clear();
        LimitChecks checks = new LimitChecks(config, trial, heap, load, HostnameForecast.of(config));
        TreeFacts tree = trial.tree();
        return new ServerCheck(
                read,
                trial.start(),
                heap,
                load,
                testAll(checks::test),
                tree == null
                        ? new DataFindings(List.of(), trial.unchecked(), false)
                        : new DataFindings(tree.aclWarnings(), null, tree.hasUnreadableZnodes()));
    }

    private static Map<Restriction, LimitResult> testAll(Function<Restriction, LimitResult> test) {
        Map<Restriction, LimitResult> results = new EnumMap<>(Restriction.class);
        for (Restriction restriction : Restriction.values()) {
            results.put(restriction, test.apply(restriction));
        }
        return results;
    }

    /** Whether the result for {@code restriction} has this status. */
    public boolean has(Restriction restriction, Status status) {
        LimitResult result = limits.get(restriction);
        return result != null && result.status() == status;
    }

    /** Returns a copy with a result that the caller has determined. */
    public ServerCheck with(Restriction restriction, LimitResult result) {
        return new ServerCheck(
                config,
                start,
                heap,
                load,
                testAll(each -> each == restriction ? result : Objects.requireNonNull(limits.get(each))),
                data);
    }

    /** Returns a copy whose advice has a complete command. See {@link EnsembleCommandLines} for the parameters. */
    public ServerCheck withCommands(Path zooCfg, boolean isFileUsable, ConnectionSettings connection) {
        return config.config()
                .filter(valid -> !valid.isStandalone())
                .map(valid -> new EnsembleCommandLines(valid, zooCfg, isFileUsable, this, connection).verify())
                .map(command -> with(Restriction.DIFFERENT_DATA, adviceToRun(command)))
                .orElse(this);
    }

    /** The command is a detail of its own, so that it can be pasted. The meanings of its variables follow it. */
    private static LimitResult adviceToRun(String command) {
        List<String> details = new ArrayList<>(List.of("run " + command));
        ShellVariable.usedIn(List.of(command)).forEach(variable -> details.add(variable + " is " + variable.meaning));
        return new LimitResult(Status.UNKNOWN, List.copyOf(details), null, null);
    }

    /** Returns whether an anonymous client could not connect. */
    boolean enforcesAuthentication() {
        return isEnabled("sessionRequireClientSASLAuth") || isEnabled("enforce.auth.enabled");
    }

    /** Returns whether an anonymous client could not read all znodes. */
    boolean hidesZnodes() {
        return data.hasUnreadableZnodes() && !isEnabled("skipACL");
    }

    private boolean isEnabled(String key) {
        return Stream.concat(settings(Effect.USED).stream(), settings(Effect.DOUBTFUL).stream())
                .anyMatch(line ->
                        line.key().endsWith(key) && String.valueOf(line.value()).matches("(?i)true|yes"));
    }

    /** Returns a copy that includes the refusal of zkServer.sh, if any, to start in this environment. */
    public ServerCheck withEnvironment(Map<String, String> environment) {
        String problem = RemoteJmx.problem(config.file(), environment);
        if (problem == null) {
            return this;
        }
        ConfigCheck refused = new ConfigCheck(
                config.file(),
                config.lines(),
                config.options(),
                config.defaults(),
                Stream.concat(config.problems().stream(), Stream.of(problem)).toList(),
                config.warnings(),
                config.config(),
                StopReason.EXIT_INVALID);
        return new ServerCheck(refused, start, heap, load, limits, data);
    }

    /** Returns the details of the results with this status, each followed by the ID of its restriction. */
    public List<String> findings(Status status) {
        return findings(status, restriction -> true);
    }

    private List<String> findings(Status status, Predicate<Restriction> filter) {
        List<String> findings = new ArrayList<>();
        limits.forEach((restriction, result) -> {
            if (result.status() == status && filter.test(restriction)) {
                result.details().forEach(detail -> findings.add(detail + " [" + restriction.id() + "]"));
            }
        });
        return findings;
    }

    /** Returns the errors that prevent startup with a valid configuration. */
    public List<String> startErrors() {
        LimitResult volume = Objects.requireNonNull(limits.get(Restriction.VOLUME));
        return Stream.concat(
                        Stream.ofNullable(start == null ? null : start.refusal()),
                        volume.status() == Status.REFUSED ? volume.details().stream() : Stream.empty())
                .toList();
    }

    /** Returns the certificates that would keep this server or another out of the ensemble, although it starts. */
    public List<String> rejectedCertificates() {
        return findings(Status.EXCEEDED, Restriction.CERTIFICATE_HOST::equals);
    }

    /** Returns the checks that could not be made, each with its reason. Limits that depend on future clients are not among them. */
    public List<String> unchecked() {
        return Stream.of(
                        Stream.ofNullable(data.unchecked()).toList(),
                        findings(Status.UNKNOWN, Restriction.VOLUME::equals),
                        load.unchecked())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns done if the server would start and no certificate is rejected. */
    public Outcome outcome() {
        return Outcome.of(startExitCode() == 0 && rejectedCertificates().isEmpty())
                .andCheck(unchecked().isEmpty() ? Outcome.DONE : Outcome.UNKNOWN);
    }

    /** Returns the exit code of the outcome, except that a failed check has the code with which the server would exit. */
    public int exitCode() {
        if (outcome() != Outcome.NOT_DONE) {
            return outcome().exitCode();
        }
        return startExitCode() == 0 ? StopReason.EXIT_INVALID : startExitCode();
    }

    /** Returns the exit code with which startup would fail, or 0 if no failure was found. */
    public int startExitCode() {
        int exitCode = start == null || config.exitCode() != 0 ? config.exitCode() : start.exitCode();
        return exitCode == 0 && !startErrors().isEmpty() ? StopReason.EXIT_STORAGE : exitCode;
    }

    /** Returns every error that fails the check, with its file and line if it has one. */
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>(config.problems());
        settings(Effect.REFUSED).forEach(line -> obstacles.add(placeOf(line) + line.key() + ": " + line.meaning()));
        obstacles.addAll(startErrors());
        obstacles.addAll(rejectedCertificates());
        return obstacles;
    }

    /** Returns the warnings that belong to no line of the configuration. */
    public List<String> warnings() {
        return Stream.of(
                        findings(Status.EXCEEDED, restriction -> restriction != Restriction.CERTIFICATE_HOST),
                        findings(Status.WARNING),
                        data.warnings(),
                        load.warnings(),
                        config.warnings())
                .flatMap(List::stream)
                .toList();
    }

    private static String placeOf(ConfigLine line) {
        return line.file() == null ? "" : line.file() + ":" + line.number() + ": ";
    }

    /** Returns the settings that have the given effect: file lines first, then JVM options. */
    public List<ConfigLine> settings(Effect effect) {
        return Stream.concat(config.lines().stream(), config.options().stream())
                .filter(line -> line.effect() == effect)
                .toList();
    }

    /** Returns the ports that the server would listen on; empty if the configuration is invalid. */
    public List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        ServerConfig would = config.config().orElse(null);
        if (would == null) {
            return ports;
        }
        would.clientAddress().ifPresent(at -> ports.add(new Port(at.toString(), "clients")));
        would.clientTls()
                .map(ClientTlsSettings::address)
                .ifPresent(at -> ports.add(new Port(at.toString(), "clients, with TLS")));
        AdminSettings admin = would.admin();
        if (admin.isEnabled()) {
            ports.add(new Port(new HostPort(admin.host(), admin.port()).toString(), "admin HTTP"));
        }
        for (MetricsPort metrics : would.metricsPorts()) {
            ports.add(new Port(
                    metrics.address().toString(),
                    metrics.tls() == null ? "Prometheus" : "Prometheus, over " + metrics.protocols()));
        }

        MemberConfig own = would.ownEntry().orElse(null);
        if (own != null) {
            own.electionAddresses().forEach(at -> ports.add(new Port(bound(would, at), "leader election")));
            own.quorumAddresses()
                    .forEach(at ->
                            ports.add(new Port(bound(would, at), "quorum port, while this server is the leader")));
            int observers = would.observers().masterPort();
            if (observers > 0 && own.isParticipant()) {
                ports.add(new Port(
                        bound(would, new HostPort(own.host(), observers)),
                        "observers, while this server is a" + " follower"));
            }
        }
        return ports;
    }

    /** Returns a sentence for each HTTP port that listens on fewer addresses than ZooKeeper's would. */
    public List<String> narrowedPorts() {
        return config.config().map(HttpAddresses::narrowed).orElse(List.of());
    }

    private static String bound(ServerConfig config, HostPort address) {
        return config.listensOnAllAddresses() ? new HostPort("0.0.0.0", address.port()).toString() : address.toString();
    }
}
