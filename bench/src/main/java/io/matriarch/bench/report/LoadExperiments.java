package io.matriarch.bench.report;

import io.matriarch.bench.ensemble.EnsembleProcess;
import io.matriarch.bench.ensemble.ServerProcess;
import io.matriarch.bench.load.CycleLoad;
import io.matriarch.bench.load.FirstWrites;
import io.matriarch.bench.load.LoadResult;
import io.matriarch.bench.load.Outage;
import io.matriarch.bench.load.OutageProbe;
import io.matriarch.bench.load.Question;
import io.matriarch.bench.load.ShortSession;
import io.matriarch.bench.load.Swarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Benchmarks of freshly started servers, warmed-up servers and leader failover. */
final class LoadExperiments {
    static final int HEAP_MEGABYTES = 1024;
    static final int PAYLOAD_BYTES = 1024;
    static final int BIG_BUFFER_BYTES = 256 * 1024;
    private static final int SMALL_HEAP_MEGABYTES = 512;
    private static final int ZNODES = 64;
    private static final int FIRST_WRITES_EACH = 250;
    private static final List<Figure> FIRST_WRITES = List.of(
            Figure.FIRST_WRITES_250, Figure.FIRST_WRITES_500, Figure.FIRST_WRITES_750, Figure.FIRST_WRITES_1000);
    private static final int KILLS = 3;

    private LoadExperiments() {}

    static List<Experiment> all() {
        return List.of(
                Experiment.headline("young-writes", LoadExperiments::firstWrites),
                Experiment.headline("young-load", LoadExperiments::youngLoad),
                Experiment.headline("young-sessions", LoadExperiments::youngSessions),
                Experiment.headline("warm", LoadExperiments::warm),
                Experiment.full("kill-5", site -> kill(site, 5, Figure.KILL_5)));
    }

    private static void firstWrites(Site site) throws IOException {
        try (EnsembleProcess ensemble = EnsembleProcess.create(site.options(3, HEAP_MEGABYTES))) {
            try (OutageProbe probe = new OutageProbe(null, Site.addresses(ensemble.servers()), 1)) {
                Outage outage = probe.measure(ensemble::startAll, Site.BOUND);
                site.add(Figure.COLD_START, millis(outage.ofServing()));
            }
            ensemble.awaitServing(Site.BOUND);
            List<Duration> medians = FirstWrites.measure(
                    ensemble.server(1).clientAddress(), FIRST_WRITES.size(), FIRST_WRITES_EACH, PAYLOAD_BYTES);
            for (int i = 0; i < medians.size(); i++) {
                site.add(FIRST_WRITES.get(i), millis(medians.get(i)));
            }
        }
    }

    private static void youngLoad(Site site) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, HEAP_MEGABYTES));
                Swarm swarm = new Swarm(Site.addresses(ensemble.servers()), 16, BIG_BUFFER_BYTES)) {
            Question writes = prepare(swarm, 10);
            double before = Site.cpuMicros(ensemble);
            LoadResult result = swarm.load(writes, 64, Duration.ZERO, site.time(3));
            site.addRate(Figure.YOUNG_WRITES, 0, Site.Rate.of(result, Site.cpuMicros(ensemble) - before));
        }
    }

    private static void youngSessions(Site site) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, HEAP_MEGABYTES))) {
            double before = Site.cpuMicros(ensemble);
            LoadResult result = new CycleLoad(Site.addresses(ensemble.servers()), ShortSession::use)
                    .run(Duration.ZERO, site.time(3));
            site.addRate(Figure.YOUNG_SESSIONS, 0, Site.Rate.of(result, Site.cpuMicros(ensemble) - before));
        }
    }

    private static void warm(Site site) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, HEAP_MEGABYTES))) {
            List<InetSocketAddress> addresses = Site.addresses(ensemble.servers());
            try (Swarm swarm = new Swarm(addresses, 16, BIG_BUFFER_BYTES)) {
                Question writes = prepare(swarm, 10);
                swarm.load(writes, 64, site.time(4), Duration.ZERO);
                site.addRate(Figure.WRITES, 0, Site.rate(ensemble, swarm, writes, 64, site.time(3)));
                site.addRate(Figure.READS, 0, Site.rate(ensemble, swarm, question(0), 64, site.time(3)));
                site.addRate(Figure.MIX, 0, Site.rate(ensemble, swarm, question(1), 64, site.time(3)));
            }
            try (Swarm eight = new Swarm(addresses, 8)) {
                Site.Rate rate = Site.rate(ensemble, eight, question(10), 1, site.time(3));
                site.add(Figure.ONE_WRITE_8_MEDIAN, 0, rate.result().latencyMillis(50), rate.cpuMicros());
                site.add(Figure.ONE_WRITE_8_P99, rate.result().latencyMillis(99));
                freshReads(site, ensemble, eight);
            }
            try (Swarm one = new Swarm(addresses, 1)) {
                Site.Rate rate = Site.rate(ensemble, one, question(10), 1, site.time(3));
                site.add(Figure.ONE_WRITE_1_MEDIAN, 0, rate.result().latencyMillis(50), rate.cpuMicros());
            }
            kills(site, ensemble, Figure.KILL_3);
        }
    }

    /** Matriarch has linearizable reads on every server. ZooKeeper's closest equivalent is a sync followed by a read. */
    private static void freshReads(Site site, EnsembleProcess ensemble, Swarm clients) throws IOException {
        site.addRate(Figure.ORDINARY_READS, 0, Site.rate(ensemble, clients, question(0), 1, site.time(2)));
        if (site.contestant() == Contestant.MATRIARCH) {
            clients.serve(Question.freshReads(), 1, Site.BOUND);
            site.addRate(Figure.FRESH_READS, 0, Site.rate(ensemble, clients, question(0), 1, site.time(2)));
        } else {
            Site.Rate pairs = Site.rate(ensemble, clients, Question.syncAndRead("/load/c0"), 1, site.time(2));
            site.add(Figure.FRESH_READS, 0, pairs.result().perSecond() / 2, pairs.cpuMicros() * 2);
        }
    }

    private static void kill(Site site, int servers, Figure figure) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(servers, SMALL_HEAP_MEGABYTES))) {
            try (Swarm swarm = new Swarm(Site.addresses(ensemble.servers()), 16, BIG_BUFFER_BYTES)) {
                swarm.load(prepare(swarm, 10), 64, site.time(4), Duration.ZERO);
            }
            kills(site, ensemble, figure);
        }
    }

    private static void kills(Site site, EnsembleProcess ensemble, Figure figure) throws IOException {
        for (int i = 0; i < KILLS; i++) {
            ServerProcess leader = ensemble.leader();
            List<ServerProcess> others =
                    ensemble.servers().stream().filter(s -> s != leader).toList();
            try (OutageProbe probe = new OutageProbe(null, Site.addresses(others), 2)) {
                probe.connect(Site.BOUND);
                site.add(
                        figure,
                        millis(probe.measure(leader::signalKill, Site.BOUND).ofServing()));
            }
            leader.kill();
            leader.start();
            ensemble.awaitServing(Site.BOUND);
            try (Swarm swarm = new Swarm(Site.addresses(ensemble.servers()), 16, BIG_BUFFER_BYTES)) {
                // Warm up the server that was just restarted, because production servers have run for longer.
                swarm.load(question(10), 16, site.time(1), Duration.ZERO);
            }
        }
    }

    /** Creates the znodes for the load and returns its request generator. */
    static Question prepare(Swarm swarm, int writesInTen) throws IOException {
        swarm.serve(Question.create("/load", 0), 1, Site.BOUND);
        swarm.serve(
                (client, number) ->
                        Question.create("/load/c" + number, PAYLOAD_BYTES).frame(client, number),
                ZNODES,
                Site.BOUND);
        return question(writesInTen);
    }

    static Question question(int writesInTen) {
        return Question.mix("/load", ZNODES, PAYLOAD_BYTES, writesInTen);
    }

    static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }
}
