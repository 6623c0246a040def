package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.junit.VerifyTier;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests the warning about service registrations below {@code /services}. Each test has its own chroot. */
@VerifyTier
class RegistrationScanTest extends ApplicationFixture {
    private final String servers = ensemble.connectString() + path;
    private ZooKeeper client;

    @BeforeEach
    void createChroot() throws Exception {
        client = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private void registerShop() {
        closeLater(ElectionSession.builder(servers).start())
                .services("/services")
                .register(new ServiceInstance("shop", "1", "127.0.0.1", 8080, "", 0, true));
        eventually(() -> assertThat(exists("/services/shop/1")).isTrue());
    }

    private boolean exists(String znode) {
        try {
            return client.exists(path + znode, false) != null;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private SpringApplicationBuilder billing() {
        return withDefaultPath()
                .properties("matriarch.candidate.servers=" + servers, "spring.application.name=billing");
    }

    private static void awaitScan() {
        eventually(() -> assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("matriarch-registration-scan")));
    }

    @Test
    void registrationOfAnotherService_isReported_onceTheServersAreReachable() {
        registerShop();
        ensemble.server(1).clientLink().cut();
        run(billing());
        ensemble.heal();
        eventually(() -> assertThat(warnings())
                .anySatisfy(warning -> assertThat(warning).contains("/services/shop/1", "matriarch.candidate.path")));
    }

    @Test
    void pathElsewhere_isNotReported() throws Exception {
        registerShop();
        runLeader(billing().properties("matriarch.candidate.path=/elections/billing"));
        awaitScan();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void otherElections_areNotReported() throws Exception {
        awaitLeadership(rival(path + "/services/shop"));
        runLeader(billing());
        awaitScan();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void unreadableRoot_isNotAProblem() throws Exception {
        List<ACL> createOnly = Arrays.asList(new ACL(ZooDefs.Perms.CREATE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        client.create(path + "/services", new byte[0], createOnly, CreateMode.PERSISTENT);
        ConfigurableApplicationContext context = runLeader(billing());
        awaitScan();
        assertThat(warnings()).isEmpty();
        eventually(() -> assertThat(health(context)).startsWith("UP"));
    }
}
