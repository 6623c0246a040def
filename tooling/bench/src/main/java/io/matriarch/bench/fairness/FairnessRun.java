package io.matriarch.bench.fairness;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Runs heavy workloads against one server, each while a {@link QuietClient} reads. */
final class FairnessRun implements AutoCloseable {
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int RECURSIVE_MODE = 1;
    private static final int REPEATS = 20;
    private static final Duration BOUND = Duration.ofMinutes(2);

    /** The quiet client also reads for this long before and after the heavy operation, which may leave work behind. */
    private static final Duration MARGIN = Duration.ofMillis(200);

    private final ServerProcess process;
    private final InetSocketAddress server;
    private final double scale;
    private final @Nullable SSLContext tls;
    private final List<BenchSession> sessions = new ArrayList<>();
    private boolean hasChildren;

    /** The quiet client's latencies, the heavy client's total time and the server's CPU time, in milliseconds. */
    record Result(double p99, double max, double heavy, double cpu) {}

    private interface Operation {
        void run() throws IOException;
    }

    /** Creates a run whose counts are multiplied by {@code scale}. Heavy clients use {@code tls} unless it is null. */
    FairnessRun(ServerProcess process, double scale, @Nullable SSLContext tls) throws IOException {
        this.tls = tls;
        this.process = process;
        this.server = process.clientAddress();
        this.scale = scale;
        open().call(create(QuietClient.PATH, 0, PERSISTENT));
    }

    /** Measures a workload. Each can run once on a server. */
    Result measure(HeavyWorkload workload) throws IOException {
        Operation heavy = prepare(workload, open());
        try (QuietClient quiet = new QuietClient(server)) {
            LockSupport.parkNanos(MARGIN.toNanos());
            Duration cpuBefore = process.cpuTime();
            long startNanos = System.nanoTime();
            heavy.run();
            double heavyMillis = (System.nanoTime() - startNanos) / 1e6;
            LockSupport.parkNanos(MARGIN.toNanos());
            Statistics latencies = quiet.stop();
            double cpuMillis = process.cpuTime().minus(cpuBefore).toNanos() / 1e6;
            return new Result(latencies.p99(), latencies.max(), heavyMillis, cpuMillis);
        } finally {
            close();
        }
    }

    private Operation prepare(HeavyWorkload workload, BenchSession heavy) throws IOException {
        return switch (workload) {
            case LARGE_READS, TLS_LARGE_READS -> {
                heavy.call(create("/large", 1_000_000, PERSISTENT));
                yield () -> heavy.pipeline(scaled(2000), i -> new Request.GetData("/large", false));
            }
            case LISTINGS -> {
                createChildren(heavy);
                yield () -> repeat(heavy, new Request.GetChildren("/wide", false, false), REPEATS);
            }
            case COUNTS -> {
                createChildren(heavy);
                yield () -> heavy.pipeline(REPEATS, i -> new Request.GetAllChildrenNumber("/wide"));
            }
            case WATCH_DUMP -> {
                watchChildren(heavy);
                yield () -> {
                    FourLetterWord.send(server, "wchp", BOUND);
                    FourLetterWord.send(server, "dump", BOUND);
                };
            }
            case CLOSE_WATCHES -> {
                watchChildren(heavy);
                yield () -> heavy.call(new Request.CloseSession());
            }
            case CLOSE_EPHEMERALS -> {
                heavy.call(create("/eph", 0, PERSISTENT));
                heavy.pipeline(scaled(50_000), i -> create("/eph/" + i, 0, EPHEMERAL));
                yield () -> heavy.call(new Request.CloseSession());
            }
            case SET_WATCHES -> setWatches(heavy);
            case LARGE_MULTIS -> largeMultis(heavy);
            case RECURSIVE_WATCHES -> recursiveWatches(heavy);
        };
    }

    /** Restores a watch on every child, in requests of about 128 KB as ZooKeeper's Java client does. */
    private Operation setWatches(BenchSession heavy) throws IOException {
        createChildren(heavy);
        int each = 4000;
        List<String> none = List.of();
        return () -> heavy.pipeline((children() + each - 1) / each, i -> {
            List<String> paths = IntStream.range(i * each, Math.min((i + 1) * each, children()))
                    .mapToObj(FairnessRun::child)
                    .toList();
            return new Request.SetWatches(Long.MAX_VALUE, paths, none, none, none, none, false);
        });
    }

    private Operation largeMultis(BenchSession heavy) throws IOException {
        heavy.call(create("/multi", 0, PERSISTENT));
        Request set = new Request.SetData("/multi", Bytes.EMPTY, -1);
        Request multi = new Request.Multi(IntStream.range(0, Math.min(10_000, scaled(10_000)))
                .mapToObj(i -> set)
                .toList());
        // A larger multi would exceed jute.maxbuffer.
        return () -> repeat(heavy, multi, Math.max(REPEATS, scaled(REPEATS)));
    }

    private Operation recursiveWatches(BenchSession heavy) throws IOException {
        heavy.call(create("/watched", 0, PERSISTENT));
        for (int i = 0; i < Math.min(200, scaled(200)); i++) {
            open().call(new Request.AddWatch("/watched", RECURSIVE_MODE));
        }
        return () -> heavy.pipeline(scaled(1000), i -> create("/watched/" + i, 0, PERSISTENT));
    }

    private static void repeat(BenchSession heavy, Request request, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            heavy.call(request);
        }
    }

    private void createChildren(BenchSession heavy) throws IOException {
        if (!hasChildren) {
            hasChildren = true;
            heavy.call(create("/wide", 0, PERSISTENT));
            heavy.pipeline(children(), i -> create(child(i), 0, PERSISTENT));
        }
    }

    private void watchChildren(BenchSession heavy) throws IOException {
        createChildren(heavy);
        heavy.pipeline(children(), i -> new Request.GetData(child(i), true));
    }

    private int scaled(int count) {
        return (int) Math.round(count * scale);
    }

    private int children() {
        return scaled(300_000);
    }

    /** Returns a path whose name has 24 characters. */
    private static String child(int number) {
        return "/wide/child-" + (100_000_000_000_000_000L + number);
    }

    private static Request create(String path, int sizeBytes, int flags) {
        return new Request.Create(
                OpCode.CREATE, path, Bytes.wrap(new byte[sizeBytes]), Acl.OPEN, flags, Request.Create.NO_TTL);
    }

    private BenchSession open() throws IOException {
        BenchSession session = new BenchSession(server, tls);
        sessions.add(session);
        return session;
    }

    /** Closes all connections, which removes their watches. */
    @Override
    public void close() throws IOException {
        for (BenchSession session : sessions) {
            session.close();
        }
        sessions.clear();
    }
}
