package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registration and discovery of services. The compat module tests them together with Curator. */
@Timeout(60)
@VerifyTier
class ServiceDirectoryTest extends TwoSessions {
    private static final ServiceInstance LAST = new ServiceInstance("s", "z", "host", 80, "");

    private final AtomicReference<List<ServiceInstance>> found = new AtomicReference<>();

    private void awaitFound(ServiceInstance... expected) throws Exception {
        await().untilAsserted(() -> assertThat(found.get()).containsExactly(expected));
    }

    /** Creates persistent znodes from pairs of path and content, and then registers {@link #LAST}. */
    private void create(String... pathsAndContents) throws Exception {
        ZooKeeper client = server.client();
        try {
            for (int i = 0; i < pathsAndContents.length; i += 2) {
                byte[] content = pathsAndContents[i + 1].replace('\'', '"').getBytes(UTF_8);
                client.create(pathsAndContents[i], content, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        } finally {
            client.close();
        }
        one.services("/d").register(LAST);
    }

    @Test
    @Smoke
    void disabledInstance_isReportedOnlyByWatchAll() throws Exception {
        AtomicReference<List<ServiceInstance>> all = new AtomicReference<>();
        two.services("/d").watch("s", found::set);
        two.services("/d").watchAll("s", all::set);
        ServiceDirectory directory = one.services("/d");
        ServiceInstance instance =
                ServiceInstance.of("s", "host", 0).withSslPort(443).with("blue");
        KeptZnode registration = directory.register(instance);
        awaitFound(instance);
        assertThat(found.get().get(0).sslPort()).isEqualTo(443);

        directory.update(registration, instance.withEnabled(false));
        awaitFound();
        await().untilAsserted(() -> assertThat(all.get()).containsExactly(instance.withEnabled(false)));
        directory.update(registration, instance);
        awaitFound(instance);
    }

    @Test
    void instanceWithoutTheEnabledField_isEnabled() throws Exception {
        create("/d", "", "/d/s", "", "/d/s/a", "{'name':'s','id':'a','address':null,'port':null,'sslPort':443}");
        two.services("/d").watch("s", found::set);
        awaitFound(new ServiceInstance("s", "a", "", 0, "", 443, true), LAST);
    }

    @Test
    void znodesBelowAnInstance_areIgnored() throws Exception {
        two.services("/d").watch("s", found::set);
        create("/d", "", "/d/s", "", "/d/s/a", "{'name':'s','id':'a'}", "/d/s/a/b", "{'name':'s','id':'b'}");
        awaitFound(new ServiceInstance("s", "a", "", 0, ""), LAST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{'name':null,'id':null}", "{'name':'s','id':'a','sslPort':70000}"})
    void znodeThatIsNotAnInstance_isSkipped(String content) throws Exception {
        create("/d", "", "/d/s", "", "/d/s/a", content);
        two.services("/d").watch("s", found::set);
        awaitFound(LAST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "a/", ".", "..", "line\nbreak"})
    void invalidName_isRejectedAtTheCall(String name) {
        ServiceDirectory directory = one.services("/d");
        assertThatIllegalArgumentException().isThrownBy(() -> directory.watch(name, found::set));
        assertThatIllegalArgumentException().isThrownBy(() -> directory.watchAll(name, found::set));
        assertThatIllegalArgumentException().isThrownBy(() -> ServiceInstance.of(name, "host", 80));
        assertThatIllegalArgumentException().isThrownBy(() -> new ServiceInstance("s", name, "host", 80, ""));
    }

    @Test
    void otherInvalidArguments_areRejectedAtTheCall() {
        ServiceDirectory directory = one.services("/d");
        assertThatNullPointerException()
                .isThrownBy(() -> directory.watch(null, found::set))
                .withMessage("name");
        assertThatNullPointerException()
                .isThrownBy(() -> directory.watch("s", null))
                .withMessage("listener");
        assertThatNullPointerException()
                .isThrownBy(() -> directory.register(null))
                .withMessage("instance");
        assertThatNullPointerException()
                .isThrownBy(() -> ServiceInstance.of("s", null, 80))
                .withMessage("address");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LAST.withSslPort(-1))
                .withMessageContaining("sslPort");
        KeptZnode registration = directory.register(LAST);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> directory.update(registration, ServiceInstance.of("s", "host", 80)))
                .withMessageContaining("/d/s/z");
    }
}
