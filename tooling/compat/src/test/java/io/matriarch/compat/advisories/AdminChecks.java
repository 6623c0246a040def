package io.matriarch.compat.advisories;

import static io.matriarch.compat.advisories.Users.grant;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/** Checks the authorization of the admin port's snapshot and restore commands. */
final class AdminChecks {
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final List<Integer> PERMISSIONS =
            List.of(Permission.READ, Permission.WRITE, Permission.CREATE, Permission.DELETE, Permission.ADMIN);

    private AdminChecks() {}

    static void backupNeedsEveryPermission(TestedProduct product) throws Exception {
        int port = FreePorts.next();
        try (EnsembleProcess standalone = start(product, "admin-permissions", port);
                RawSession owner = Users.session(standalone.server(1), "owner")) {
            String[] operator = {"Authorization", "digest " + Users.credentialsOf("operator")};
            byte[] snapshot = snapshot(port, operator).body();
            for (int missing : PERMISSIONS) {
                owner.call(rootAcl(grant(Permission.ALL & ~missing, "operator")));
                assertThat(List.of(snapshot(port, operator).statusCode(), restore(port, snapshot, operator)))
                        .as("snapshot and restore without the permission %s", Permission.letters(missing))
                        .containsOnly(FORBIDDEN);
            }
            owner.call(rootAcl(grant(Permission.ALL, "operator")));
            assertThat(List.of(snapshot(port, operator).statusCode(), restore(port, snapshot, operator)))
                    .containsOnly(OK);
        }
    }

    /** The address only appears in an ACL and a header. Nothing connects to it. */
    static void forwardedAddressIsIgnored(TestedProduct product) throws Exception {
        int port = FreePorts.next();
        try (EnsembleProcess standalone = start(product, "admin-forwarded", port);
                RawSession owner = Users.session(standalone.server(1), "owner")) {
            String[] headers = {"Authorization", "ip", "X-Forwarded-For", "192.0.2.7"};
            owner.call(rootAcl(new Acl(Permission.ALL, new Id("ip", "192.0.2.7"))));
            assertThat(snapshot(port, headers).statusCode())
                    .as("a snapshot for a forwarded address")
                    .isEqualTo(FORBIDDEN);
            owner.call(rootAcl(new Acl(Permission.ALL, new Id("ip", "127.0.0.1"))));
            assertThat(snapshot(port, headers).statusCode()).isEqualTo(OK);
        }
    }

    private static EnsembleProcess start(TestedProduct product, String purpose, int port) throws IOException {
        EnsembleProcess standalone = product.start(
                purpose,
                options -> options.withSetting("admin.enableServer", "true")
                        .withSetting("admin.serverAddress", "127.0.0.1")
                        .withSetting("admin.serverPort", String.valueOf(port))
                        .withSetting("admin.snapshot.enabled", "true")
                        .withSetting("admin.restore.enabled", "true")
                        .withSetting("admin.rateLimiterIntervalInMS", "0")
                        // Matriarch's additional policy would hide a fault in the rule that it shares with ZooKeeper.
                        .withSetting("admin.enforceClientAccess", "false"));
        await("the admin port")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(request(port, "ruok")).statusCode() == OK);
        return standalone;
    }

    private static Request rootAcl(Acl entry) throws NoSuchAlgorithmException {
        return new Request.SetAcl("/", List.of(grant(Permission.ALL, "owner"), entry), -1);
    }

    private static HttpResponse<byte[]> snapshot(int port, String[] headers) throws IOException, InterruptedException {
        return send(request(port, "snapshot?streaming=true").headers(headers));
    }

    private static int restore(int port, byte[] snapshot, String[] headers) throws IOException, InterruptedException {
        return send(request(port, "restore").headers(headers).POST(HttpRequest.BodyPublishers.ofByteArray(snapshot)))
                .statusCode();
    }

    private static HttpRequest.Builder request(int port, String command) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/commands/" + command))
                .timeout(Clients.SERVING_BOUND);
    }

    /** A server may close the connection after it rejects a request, so each request has its own. */
    private static HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }
}
