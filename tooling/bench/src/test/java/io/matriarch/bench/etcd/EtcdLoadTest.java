package io.matriarch.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ReleaseTier
class EtcdLoadTest {
    @TempDir
    Path directory;

    /** A key's version tells how often it was written. */
    @Test
    void etcdCountsAsManyWritesAsTheLoad() throws IOException {
        assumeTrue(EtcdEnsemble.isInstalledWithClient(null), "etcd or etcdctl is not on the PATH");
        try (EtcdEnsemble etcd = EtcdEnsemble.start(null, directory, 1)) {
            EtcdLoad load = new EtcdLoad(etcd.addresses(), 1024);
            load.awaitServing(Duration.ofSeconds(30));
            long before = version(etcd.addresses().get(0), "bench-0");

            long written = load.run(EtcdLoad.Kind.PUT, 2, 64, Duration.ofMillis(300))
                    .latencies()
                    .getTotalCount();

            InetSocketAddress server = etcd.addresses().get(0);
            assertThat(version(server, "bench-0") - before + version(server, "bench-1"))
                    .isEqualTo(written)
                    .isGreaterThan(2);
            for (EtcdLoad.Kind read :
                    new EtcdLoad.Kind[] {EtcdLoad.Kind.SERIALIZABLE_READ, EtcdLoad.Kind.LINEARIZABLE_READ}) {
                assertThat(load.run(read, 2, 1, Duration.ofMillis(300))
                                .latencies()
                                .getTotalCount())
                        .as("each client goes on until the time is up")
                        .isGreaterThan(4);
            }
        }
    }

    private static long version(InetSocketAddress server, String key) {
        String output = ProcessCommand.of(
                        "etcdctl", "--endpoints", "http://127.0.0.1:" + server.getPort(), "get", key, "-w", "fields")
                .env("ETCDCTL_API", "3")
                .run()
                .output();
        return output.lines()
                .filter(line -> line.startsWith("\"Version\""))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new AssertionError(key + " is not there: " + output));
    }
}
