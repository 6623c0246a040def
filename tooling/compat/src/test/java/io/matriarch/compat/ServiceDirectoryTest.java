package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.ServiceDirectory;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceInstanceBuilder;
import org.apache.curator.x.discovery.ServiceProvider;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Services that register with Curator's x-discovery see ours, and ours see them. */
@Timeout(90)
@VerifyTier
class ServiceDirectoryTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.of(1);

    @Test
    void bothSeeEachOther() throws Exception {
        String servers = SERVERS.ensemble().connectString();
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(
                        servers, Clients.SESSION_TIMEOUT_MILLIS, 15_000, new RetryForever(50));
                ElectionSession session = ElectionSession.builder(servers).start()) {
            client.start();
            ServiceInstance<String> ofCurator = ServiceInstance.<String>builder()
                    .name("billing")
                    .id("theirs")
                    .address("10.0.0.7")
                    .port(80)
                    .payload("green")
                    .build();
            ServiceDirectory directory = session.services("/discovery");
            BlockingQueue<List<io.matriarch.candidate.ServiceInstance>> seen = new LinkedBlockingQueue<>();
            directory.watch("billing", seen::add);
            try (ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                    .client(client)
                    .basePath("/discovery")
                    .thisInstance(ofCurator)
                    .build()) {
                discovery.start();
                io.matriarch.candidate.ServiceInstance their =
                        new io.matriarch.candidate.ServiceInstance("billing", "theirs", "10.0.0.7", 80, "green");
                awaitList(seen, List.of(their));
                io.matriarch.candidate.ServiceInstance ours =
                        new io.matriarch.candidate.ServiceInstance("billing", "ours", "10.0.0.8", 81, "blue");
                KeptZnode registered = directory.register(ours);
                awaitList(seen, List.of(ours, their));
                assertThat(discovery.queryForInstance("billing", "theirs")).isEqualTo(ofCurator);
                ServiceInstance<String> found = discovery.queryForInstance("billing", "ours");
                assertThat(found.getAddress()).isEqualTo("10.0.0.8");
                assertThat(found.getPort()).isEqualTo(81);
                assertThat(found.getPayload()).isEqualTo("blue");
                registered.close();
                awaitList(seen, List.of(their));
                await().atMost(Duration.ofSeconds(10))
                        .until(() -> discovery.queryForInstances("billing").size() == 1);
            }
            awaitList(seen, List.of());
        }
    }

    @Test
    void enabledAndSslPort_areHonoredInBothDirections() throws Exception {
        String servers = SERVERS.ensemble().connectString();
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(
                        servers, Clients.SESSION_TIMEOUT_MILLIS, 15_000, new RetryForever(50));
                ElectionSession session = ElectionSession.builder(servers).start();
                ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                        .client(client)
                        .basePath("/flags")
                        .serializer(new JsonInstanceSerializer<>(String.class, false))
                        .build()) {
            client.start();
            discovery.start();
            ServiceDirectory directory = session.services("/flags");
            BlockingQueue<List<io.matriarch.candidate.ServiceInstance>> seen = new LinkedBlockingQueue<>();
            directory.watch("ledger", seen::add);
            ServiceInstanceBuilder<String> curator = ServiceInstance.<String>builder()
                    .name("ledger")
                    .id("c")
                    .address("host")
                    .sslPort(443);
            discovery.registerService(curator.build());
            awaitList(
                    seen, List.of(new io.matriarch.candidate.ServiceInstance("ledger", "c", "host", 0, "", 443, true)));
            discovery.updateService(curator.enabled(false).build());
            awaitList(seen, List.of());

            io.matriarch.candidate.ServiceInstance instance = io.matriarch.candidate.ServiceInstance.of(
                            "billing", "host", 0)
                    .withSslPort(8443);
            KeptZnode registration = directory.register(instance);
            try (ServiceProvider<String> provider =
                    discovery.serviceProviderBuilder().serviceName("billing").build()) {
                provider.start();
                await().atMost(Duration.ofSeconds(10)).until(() -> provider.getInstance() != null);
                assertThat(provider.getInstance().getSslPort()).isEqualTo(8443);
                assertThat(provider.getInstance().getPort()).isNull();
                directory.update(registration, instance.withEnabled(false));
                await().atMost(Duration.ofSeconds(10)).until(() -> provider.getInstance() == null);
                assertThat(discovery.queryForInstance("billing", instance.id()).isEnabled())
                        .isFalse();
            }
        }
    }

    private static void awaitList(
            BlockingQueue<List<io.matriarch.candidate.ServiceInstance>> seen,
            List<io.matriarch.candidate.ServiceInstance> expected)
            throws InterruptedException {
        List<io.matriarch.candidate.ServiceInstance> next = seen.poll(30, TimeUnit.SECONDS);
        while (!expected.equals(next)) {
            assertThat(next).as("instead of " + expected).isNotNull();
            next = seen.poll(30, TimeUnit.SECONDS);
        }
    }
}
