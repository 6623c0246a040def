package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Deploys an ensemble, runs the cycles of each {@link Phase}, and measures every {@link Subject} after each cycle. */
final class EnduranceRun {
    private final EnduranceSettings settings;
    private final Path work;
    private final PrintWriter out;
    private final Events events = new Events();
    private final EnduranceReport report;
    private final List<Subject> subjects = new ArrayList<>();

    EnduranceRun(EnduranceSettings settings, PrintWriter out) {
        this.settings = settings;
        this.work = settings.run().directory();
        this.out = out;
        report = new EnduranceReport(settings, events, out);
    }

    /** Returns the report, which also has the failure if an event did not have its effect. */
    EnduranceReport run() throws IOException {
        Files.createDirectories(settings.output());
        out.println("scale " + settings.scale() + ", " + settings.totalCycles() + " cycles");
        try (DeployedEnsemble ensemble = new DeployedEnsemble(work)) {
            ensemble.deploy(settings.tarball(), SeedData.write(work.resolve("seed"), settings.totalCycles()));
            runOn(ensemble);
            ensemble.verifyBackups();
        } catch (IOException | RuntimeException e) {
            e.printStackTrace(out);
            report.fail(e);
        }
        for (Subject subject : subjects) {
            report.addLimitedFiles(subject.name, FileUsage.of(subject.home).limited());
            Path logs = Files.createDirectories(settings.output().resolve(subject.name.replace(' ', '-')));
            for (Path log : subject.logFiles()) {
                Files.write(logs.resolve(log.getFileName()), Files.readAllBytes(log));
            }
        }
        report.finish();
        return report;
    }

    private void runOn(DeployedEnsemble ensemble) throws IOException {
        Administrator administrator = new Administrator(ensemble);
        try (FleetProcess fleet = new FleetProcess(ensemble, work.resolve("fleet"), events);
                CycleDriver driver = new CycleDriver(settings, ensemble, administrator, fleet, events);
                PlantedLeaks leaks = new PlantedLeaks(administrator)) {
            for (int id : DeployedEnsemble.SERVERS) {
                subjects.add(new Subject(
                        "server " + id,
                        ensemble.serverHome(id),
                        () -> ensemble.pid(id),
                        () -> administrator.series(ensemble.serverMetrics(id))));
            }
            subjects.add(new Subject(
                    "backup",
                    ensemble.backupHome(),
                    ensemble::backupPid,
                    () -> administrator.series(ensemble.backupMetrics())));
            subjects.add(new Subject("fleet", fleet.home(), fleet::pid, fleet::series));
            report.progress("deployed", cpuTimes());
            driver.start();
            report.progress("filled the bounded tables", cpuTimes());
            if (settings.plantsLeaks()) {
                leaks.attach(subjects, work);
            }
            for (Phase phase : EnumSet.copyOf(settings.phases())) {
                runPhase(phase, driver, leaks);
            }
        }
    }

    private void runPhase(Phase phase, CycleDriver driver, PlantedLeaks leaks) throws IOException {
        for (Subject subject : subjects) {
            subject.startPhase(phase.restartedServers.stream().anyMatch(id -> subject.name.equals("server " + id)));
        }
        int warmUps = settings.warmUpCycles(phase);
        int cycles = warmUps + settings.measuredCycles(phase);
        long sessions = events.get(Events.Kind.SESSIONS);
        long leaderChanges = events.leaderChanges();
        long elections = events.elections();
        Set<Long> measuredEpochs = new HashSet<>();
        for (int cycle = 1; cycle <= cycles; cycle++) {
            if (settings.plantsLeaks()) {
                leaks.leak();
            }
            driver.runCycle(phase);
            if (cycle > warmUps) {
                measuredEpochs.add(driver.epoch());
            }
            for (Subject subject : subjects) {
                subject.measure(cycle <= warmUps, work);
            }
            report.progress(phase + " " + cycle + "/" + cycles + (cycle <= warmUps ? ", warm-up" : ""), cpuTimes());
        }
        EnduranceReport.CycleSize size = new EnduranceReport.CycleSize(
                (double) (events.get(Events.Kind.SESSIONS) - sessions) / cycles,
                (double) (events.leaderChanges() - leaderChanges) / cycles,
                (double) (events.elections() - elections) / cycles);
        Checks.require(
                size.sessions() >= settings.sessions(phase) && size.leaderChanges() >= settings.leaderChanges(phase),
                "too few events: %s",
                size);
        for (Subject subject : subjects) {
            subject.growth(phase).forEach(growth -> report.add(growth, subject.suspects(growth.measure())));
        }
        report.endPhase(phase, size);
        if (phase == Phase.STEADY && measuredEpochs.size() > 1) {
            report.markInconclusive(
                    "the leader changed in the steady phase, which resets the leaks of a role. Use an idle machine");
        }
    }

    private Map<String, Duration> cpuTimes() throws IOException {
        Map<String, Duration> times = new LinkedHashMap<>();
        for (Subject subject : subjects) {
            times.put(subject.name, subject.cpuTime());
        }
        times.put("harness", ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
        // The fields cutime and cstime, in hundredths of a second.
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
        times.put("commands", Duration.ofMillis(10 * (Long.parseLong(fields[13]) + Long.parseLong(fields[14]))));
        return times;
    }
}
