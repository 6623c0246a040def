package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Runs the starter together with Spring Cloud Zookeeper, which is on the class path only for the tests with this tag. */
@Tag("spring-cloud")
@VerifyTier
class SpringCloudTest extends ApplicationFixture {
    private final String name = path.substring(1);

    /** A web application that registers under its name, and has the starter's default path. */
    private SpringApplicationBuilder service(String... properties) {
        String servers = ensemble.connectString();
        return withDefaultPath()
                .web(WebApplicationType.SERVLET)
                .properties(
                        "spring.application.name=" + name,
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "server.shutdown=immediate",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.cloud.zookeeper.connect-string=" + servers,
                        "spring.cloud.zookeeper.discovery.instance-host=127.0.0.1",
                        "matriarch.candidate.servers=" + servers)
                .properties(List.of(properties).stream()
                        .map(property -> property.replace("SERVERS", servers).replace("NAME", name))
                        .toArray(String[]::new));
    }

    private List<?> lookUp(ConfigurableApplicationContext caller) throws Exception {
        Class<?> type = Class.forName("org.springframework.cloud.client.discovery.DiscoveryClient");
        return (List<?>) type.getMethod("getInstances", String.class).invoke(caller.getBean(type), name);
    }

    private void createChroot() throws Exception {
        closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}))
                .create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matriarch.candidate.join-early=true",
                "matriarch.candidate.path=/services/NAME/leader",
                "spring.cloud.zookeeper.discovery.root=found/ matriarch.candidate.path=/found/NAME",
                "matriarch.candidate.servers=SERVERS/services matriarch.candidate.path=/NAME"
            })
    void collision_failsStartup(String properties) {
        assertThat(startupFailure(service(properties.split(" "))))
                .contains("/" + name, "Spring Cloud Zookeeper", "matriarch.candidate.path=/elections/" + name);
    }

    @Test
    void collision_isFoundUnderAnotherNameOfTheServer() {
        String alias = ensemble.connectString().replace("127.0.0.1", "localhost");
        assertThat(startupFailure(service("matriarch.candidate.servers=" + alias)))
                .contains("Spring Cloud Zookeeper");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matriarch.candidate.path=/elections/NAME",
                "matriarch.candidate.path=/services/NAME-leader",
                "spring.cloud.zookeeper.discovery.root=/found",
                "matriarch.candidate.servers=SERVERS/NAME",
                "spring.cloud.zookeeper.connect-string=SERVERS/NAME"
            })
    void separatePaths_start_andTheServiceIsFound(String property) throws Exception {
        createChroot();
        assertThat(lookUp(runLeader(service(property)))).hasSize(1);
    }

    @Test
    void separateEnsembles_start() throws Exception {
        TestEnsemble other = closeLater(TestEnsemble.start(1));
        assertThat(lookUp(runLeader(service("matriarch.candidate.servers=" + other.connectString()))))
                .hasSize(1);
    }

    @Test
    void curatorNamespace_separatesThePaths() throws Exception {
        Class<?> type = Class.forName("org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer");
        Object customizer = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals("customize")
                        ? ClassUtils.getMethod(arguments[0].getClass(), "namespace", String.class)
                                .invoke(arguments[0], name)
                        : method.invoke(name, arguments));
        assertThat(lookUp(runLeader(service().initializers(context -> {
                    ConfigurableListableBeanFactory beans = context.getBeanFactory();
                    beans.registerSingleton("namespace", customizer);
                }))))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.cloud.zookeeper.enabled=false",
                "spring.cloud.zookeeper.discovery.enabled=false",
                "spring.cloud.zookeeper.discovery.register=false",
                "spring.cloud.service-registry.auto-registration.enabled=false",
                "spring.main.web-application-type=none"
            })
    void applicationThatDoesNotRegister_starts(String property) throws Exception {
        runLeader(service(property));
    }

    @Test
    void workerWithTheNameOfARegisteredService_isWarned() throws Exception {
        run(service("matriarch.candidate.servers="));
        runLeader(service("spring.main.web-application-type=none"));
        eventually(() -> assertThat(warnings()).anyMatch(warning -> warning.contains("at /services/" + name + "/")));
    }

    static class NamedElection {
        @LeaderOnly(value = "/services/${spring.application.name}", returnIfSkipped = true)
        public void work() {}
    }

    static class Job {
        @ScheduledOnce(name = "/services/${spring.application.name}/job", cron = "@yearly")
        public void work() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {NamedElection.class, Job.class})
    void collisionOfANamedElectionOrAJob_failsStartup(Class<?> bean) {
        assertThat(startupFailure(
                        service("matriarch.candidate.path=/elections/NAME").sources(bean)))
                .contains("/services/" + name, "Spring Cloud Zookeeper", "Change the name");
    }
}
