package io.matriarch.bench.minority;

import io.matriarch.bench.summary.Table;
import io.matriarch.harness.await.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures cases one after another on one ensemble under load. The ensemble is unusable after a case that failed or killed the leader. */
final class MinorityRun {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The backlog of the slow followers when they become necessary. Their links need six times as long for it. */
    private static final Duration BACKLOG = Duration.ofMillis(250);

    /** Well below 1, because a member that the leader disconnects is idle for a while. */
    private static final double MIN_BUSY_SHARE = 0.25;

    private final MinoritySettings settings;
    private final ThrottledEnsemble ensemble;
    private final FixedRateLoad load;
    private final Consumer<String> progress;
    private final Map<MinorityCase.Target, PhaseResult> baselines = new HashMap<>();
    private MinorityCase.Target target = MinorityCase.Target.FOLLOWER;

    MinorityRun(MinoritySettings settings, ThrottledEnsemble ensemble, FixedRateLoad load, Consumer<String> progress) {
        this.settings = settings;
        this.ensemble = ensemble;
        this.load = load;
        this.progress = progress;
    }

    MinorityResult measure(MinorityCase of) throws IOException, InterruptedException {
        MinorityCase.Kind kind = of.kind();
        select(of.target());
        PhaseResult healthy = baseline(kind);
        progress.accept(of.label());
        long epoch = load.lastZxid() >>> Integer.SIZE;
        inject(kind);
        long[] busyBefore = busyNanos(kind);
        // The backlog behind a slow link must outgrow the buffers of the kernel and the leader.
        Duration duration = settings.duration().multipliedBy(kind == MinorityCase.Kind.NETWORK ? 2 : 1);
        PhaseResult faulty = load.measure(duration);
        double busyShare = Math.min(1, (double) minIncrease(busyBefore, busyNanos(kind)) / duration.toNanos());
        Optional<Duration> rejoin = kind == MinorityCase.Kind.NECESSARY ? replaceLeader() : heal();

        String failure = null;
        if (load.hasLostWrite(rejoin.isPresent() ? ensemble.runningAddresses() : List.of())) {
            failure = "write lost";
        } else if (rejoin.isEmpty()) {
            failure = "no rejoin";
        } else if (kind != MinorityCase.Kind.NECESSARY && load.lastZxid() >>> Integer.SIZE != epoch) {
            failure = "election";
        } else if (!hasTakenEffect(kind, busyShare)) {
            failure = "fault had no effect";
        }
        return new MinorityResult(of, healthy, faulty, busyShare, rejoin, Optional.ofNullable(failure));
    }

    private List<ThrottledMember> victims() {
        return ensemble.members(target);
    }

    /** The observer and the backup run only for their own cases, because all processes share this machine's CPUs. */
    private void select(MinorityCase.Target next) throws IOException, InterruptedException {
        if (next != target && target != MinorityCase.Target.FOLLOWER) {
            victims().forEach(ThrottledMember::kill);
        }
        boolean isStarting = next != target && next != MinorityCase.Target.FOLLOWER;
        target = next;
        if (isStarting) {
            progress.accept("starting the " + next.name().toLowerCase(Locale.ROOT));
            victims().forEach(ThrottledMember::start);
            requireCurrent();
            load.warmUp(settings.warmUp().dividedBy(2));
        }
        requireCurrent();
    }

    private void requireCurrent() throws IOException {
        if (awaitCurrent(victims()).isEmpty()) {
            throw new IOException("a member without a fault did not catch up within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private PhaseResult baseline(MinorityCase.Kind kind) throws IOException, InterruptedException {
        if (kind == MinorityCase.Kind.LEADER_LINK) {
            // The limit adds latency even without a transfer, so it is part of this baseline.
            victims().forEach(ThrottledMember::kill);
            ensemble.leaderLink()
                    .limit(settings.leaderBytesPerSecond(
                            ensemble.healthyFollowers().size()));
            return measureBaseline();
        }
        PhaseResult baseline = baselines.get(target);
        if (baseline == null) {
            baseline = measureBaseline();
            baselines.put(target, baseline);
        }
        return baseline;
    }

    private PhaseResult measureBaseline() throws IOException, InterruptedException {
        progress.accept("baseline");
        PhaseResult baseline = load.measure(settings.duration());
        if (baseline.writesPerSecond() < settings.writesPerSecond() / 2.0) {
            throw new IOException("the healthy ensemble acknowledged only "
                    + Table.decimal(baseline.writesPerSecond(), 1) + " writes per second: lower --rate or --size");
        }
        return baseline;
    }

    private void inject(MinorityCase.Kind kind) throws IOException, InterruptedException {
        switch (kind) {
            case NETWORK -> limitLinks(settings.slowBytesPerSecond());
            case DISK -> victims().forEach(victim -> victim.disk().setLatency(MinoritySettings.SLOW_FSYNC));
            case CPU ->
                victims().forEach(victim -> victim.cpu().limit(victim.process().pid()));
            case SYNC -> {
                limitLinks(settings.syncBytesPerSecond());
                replaceDisks();
            }
            case LEADER_LINK -> replaceDisks();
            case NECESSARY -> {
                limitLinks(settings.slowBytesPerSecond());
                Thread.sleep(BACKLOG.toMillis());
                ensemble.healthyFollowers().forEach(ThrottledMember::kill);
            }
        }
    }

    private void limitLinks(long bytesPerSecond) {
        victims().forEach(victim -> victim.link().bandwidth().limit(bytesPerSecond));
    }

    /** Returns when the leader has responded, so that the phase measures the transfer and not the start of a JVM on the same CPUs. */
    private void replaceDisks() throws IOException {
        for (ThrottledMember victim : victims()) {
            victim.kill();
            victim.process().erase();
        }
        victims().forEach(ThrottledMember::start);
        victims().forEach(victim -> victim.link().resetReceivedBytes());
        if (!Await.isTrueWithin(TIMEOUT, () -> haveReceived(1))) {
            throw new IOException("an empty member did not reach the leader within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private boolean haveReceived(long bytes) {
        return victims().stream().allMatch(victim -> victim.link().receivedBytes() >= bytes);
    }

    private boolean hasTakenEffect(MinorityCase.Kind kind, double busyShare) {
        // A leader may pause a transfer in favor of its clients, so the link need not be busy for long.
        return (kind == MinorityCase.Kind.SYNC || kind == MinorityCase.Kind.LEADER_LINK)
                ? busyShare > 0 && haveReceived(settings.treeBytes())
                : busyShare >= MIN_BUSY_SHARE;
    }

    private long[] busyNanos(MinorityCase.Kind kind) {
        return victims().stream()
                .mapToLong(victim -> switch (kind) {
                    case NETWORK, SYNC, NECESSARY -> victim.link().bandwidth().busyNanos();
                    case DISK -> victim.disk().busyNanos();
                    case CPU -> victim.cpu().stoppedNanos();
                    case LEADER_LINK -> ensemble.leaderLink().busyNanos();
                })
                .toArray();
    }

    private static long minIncrease(long[] before, long[] after) {
        long min = Long.MAX_VALUE;
        for (int i = 0; i < before.length; i++) {
            min = Math.min(min, after[i] - before[i]);
        }
        return min;
    }

    private Optional<Duration> heal() {
        ensemble.heal();
        return awaitCurrent(victims());
    }

    /** Leaves the slow followers as the only source of the writes of the last phase. */
    private Optional<Duration> replaceLeader() {
        ensemble.leader().kill();
        // Otherwise the proposals in the socket buffers would still arrive.
        victims().forEach(victim -> victim.link().breakConnections());
        ensemble.heal();
        ensemble.healthyFollowers().forEach(ThrottledMember::start);
        return awaitCurrent(Stream.concat(victims().stream(), ensemble.healthyFollowers().stream())
                .toList());
    }

    /** Returns the time until the members have all writes that are acknowledged now, or empty on timeout. */
    private Optional<Duration> awaitCurrent(List<ThrottledMember> members) {
        long startNanos = System.nanoTime();
        long zxid = load.lastZxid();
        // A later zxid shows that the member is also still connected.
        boolean isCurrent = Await.isTrueWithin(
                TIMEOUT,
                POLL_INTERVAL,
                () -> members.stream().allMatch(member -> member.process().lastZxid() > zxid));
        return isCurrent ? Optional.of(Duration.ofNanos(System.nanoTime() - startNanos)) : Optional.empty();
    }
}
