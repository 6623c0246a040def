package io.matriarch.compat.advisories;

import static io.matriarch.harness.await.Await.await;
import static io.matriarch.harness.client.Writes.setData;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that a client's requests neither stop a server nor prevent its restart. Each check has its own server. */
final class AvailabilityChecks {
    /** With the stack size below, a recursion over the tree overflows well before this depth. */
    private static final int DEPTH = 4_000;

    private static final String SMALL_STACK = "-Xss256k";
    private static final int BATCH = 100;
    private static final int LARGE_ZNODE_BYTES = 1_000_000;

    /** The response would exceed the heap. The count is within ZooKeeper's limit, so that the size decides. */
    private static final int LARGE_READS = 1_000;

    /** ZooKeeper 3.9.7 needs more than 256 MB to reject the request, because it serializes the first 64 MiB of the response. */
    private static final int HEAP_MEGABYTES = 768;

    private static final String QUOTAS = "/zookeeper/quota";
    private static final List<String> QUOTA_ZNODES = List.of("/zookeeper_limits", "/zookeeper_stats");
    private static final List<String> MALFORMED_QUOTAS = List.of(
            "count=x,bytes=y", "count", "count=", "=", ",", "", "count=99999999999999999999", "count=1=;;=", "\0");

    private AvailabilityChecks() {}

    static void deepTreeSurvivesRestart(TestedProduct product) throws IOException {
        try (EnsembleProcess standalone = product.start(
                "deep", options -> options.withJvmFlag(SMALL_STACK).withSetting("snapCount", "3000"))) {
            ServerProcess server = standalone.server(1);
            try (RawSession client = Users.anonymous(server)) {
                for (int depth = 0; depth < DEPTH; depth += BATCH) {
                    client.attemptAll(IntStream.rangeClosed(depth + 1, depth + BATCH)
                            .mapToObj(level -> Writes.create("/d".repeat(level), Acl.OPEN))
                            .toList());
                }
                long completeZxid =
                        client.call(setData("/d".repeat(DEPTH), "leaf")).zxid();
                await("a snapshot of the whole tree").until(() -> {
                    client.attemptAll(Collections.nCopies(BATCH, setData("/d", "")));
                    return hasSnapshotSince(server, completeZxid) || !server.isAlive();
                });
            }
            assertRestarts(server);
            try (RawSession client = Users.anonymous(server)) {
                assertThat(client.attempt(new Request.Exists("/d".repeat(DEPTH), false))
                                .err())
                        .as("the deepest znode")
                        .isZero();
            }
        }
    }

    private static boolean hasSnapshotSince(ServerProcess server, long zxid) throws IOException {
        try (Stream<Path> files = Files.list(server.directory().resolve("data/version-2"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("snapshot\\.\\p{XDigit}+"))
                    .anyMatch(name -> Long.parseLong(name.substring(name.indexOf('.') + 1), 16) >= zxid);
        }
    }

    static void multiReadIsBounded(TestedProduct product) throws IOException {
        try (EnsembleProcess standalone =
                        product.start("multi-read", options -> options.withHeapMegabytes(HEAP_MEGABYTES));
                RawSession client = Users.anonymous(standalone.server(1))) {
            Request read = new Request.GetData("/large", false);
            client.call(Writes.create("/large", Bytes.wrap(new byte[LARGE_ZNODE_BYTES]), Acl.OPEN, Writes.PERSISTENT));
            int error = client.attempt(new Request.MultiRead(Collections.nCopies(LARGE_READS, read)))
                    .err();
            assertThat(error)
                    .as(
                            "the result of an oversized multiRead; the log has %s",
                            TestedProduct.throwablesOf(standalone.server(1)))
                    .isEqualTo(ErrorCode.BAD_ARGUMENTS);
            client.call(new Request.MultiRead(List.of(read, read)));
        }
    }

    /** A server may accept or reject each write, but it must respond. */
    static void malformedQuotasAreHarmless(TestedProduct product) throws IOException {
        try (EnsembleProcess standalone =
                product.start("quotas", options -> options.withSetting("enforceQuota", "true"))) {
            ServerProcess server = standalone.server(1);
            try (RawSession client = Users.anonymous(server)) {
                for (Request request : malformedQuotaRequests()) {
                    assertThat(client.attempt(request).err())
                            .as("the result of %s; the log has %s", request, TestedProduct.throwablesOf(server))
                            .isNotIn(ErrorCode.CONNECTION_LOSS, ErrorCode.MARSHALLING_ERROR, ErrorCode.SYSTEM_ERROR);
                }
            }
            assertRestarts(server);
            try (RawSession client = Users.anonymous(server)) {
                client.call(Writes.create("/after", Acl.OPEN));
            }
        }
    }

    private static List<Request> malformedQuotaRequests() {
        List<Request> requests = new ArrayList<>();
        for (String znode : QUOTA_ZNODES) {
            for (String text : MALFORMED_QUOTAS) {
                String app = "/app" + requests.size();
                requests.add(Writes.create(app, Acl.OPEN));
                requests.add(Writes.create(QUOTAS + app, Acl.OPEN));
                QUOTA_ZNODES.forEach(each -> requests.add(Writes.create(
                        QUOTAS + app + each, Bytes.utf8("count=9,bytes=9"), Acl.OPEN, Writes.PERSISTENT)));
                requests.add(setData(QUOTAS + app + znode, text));
                requests.add(Writes.create(app + "/child", Acl.OPEN));
                requests.add(new Request.SetData(QUOTAS + app + znode, null, -1));
                requests.add(setData(app, "data"));
                requests.add(new Request.Delete(QUOTAS + app + znode, -1));
                requests.add(Writes.create(QUOTAS + app + znode, Bytes.utf8(text), Acl.OPEN, Writes.PERSISTENT));
                requests.add(new Request.Delete(app + "/child", -1));
            }
            // These paths name no znode that the quota could apply to.
            for (String parent : List.of(QUOTAS, "/zookeeper")) {
                requests.add(Writes.create(parent + znode, Acl.OPEN));
                requests.add(new Request.Delete(parent + znode, -1));
                requests.add(Writes.create(parent + znode, Acl.OPEN));
            }
        }
        return requests;
    }

    private static void assertRestarts(ServerProcess server) throws IOException {
        server.kill();
        server.start();
        // ZooKeeper's process can outlive its main thread.
        await("the outcome of the restart")
                .until(() -> server.status().isPresent()
                        || !server.isAlive()
                        || TestedProduct.logOf(server).contains("main] died"));
        assertThat(server.status().isPresent())
                .as("the server restarts; the log has %s", TestedProduct.throwablesOf(server))
                .isTrue();
    }
}
