package io.matriarch.spring;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Rejects elections and jobs at or below the path where Spring Cloud Zookeeper will register this instance. Lookups parse every child of
 * that path as a registration, so any other child makes them throw in all other services. {@link RegistrationScan} covers what is not
 * certain at startup.
 */
final class DiscoveryCollision {
    private static final String REGISTRATION =
            "org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration";
    private static final String PROPERTIES =
            "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties";
    private static final String CURATOR = "org.apache.curator.framework.CuratorFramework";

    private final ConnectStringParser servers;
    private final String name;

    /** The parent of this application's registrations, including chroot and namespace. */
    private final String registered;

    private DiscoveryCollision(ConnectStringParser servers, String name, String registered) {
        this.servers = servers;
        this.name = name;
        this.registered = registered;
    }

    /** Returns empty unless Spring Cloud will register this instance on the starter's servers. */
    static Optional<DiscoveryCollision> of(ApplicationContext context, String servers) {
        if (!hasWebServer(context) || beanName(context, REGISTRATION) == null) {
            return Optional.empty();
        }
        BeanWrapper discovery = bean(context, PROPERTIES);
        BeanWrapper curator = bean(context, CURATOR);
        if (discovery == null || curator == null || !Boolean.TRUE.equals(discovery.getPropertyValue("register"))) {
            return Optional.empty();
        }
        // Curator replaces its connect string with the ensemble's own addresses soon after connecting.
        ConnectStringParser theirs = new ConnectStringParser(Binder.get(context.getEnvironment())
                .bind("spring.cloud.zookeeper.connect-string", String.class)
                .orElseGet(() -> text(curator, "zookeeperClient.currentConnectionString")));
        ConnectStringParser ours = new ConnectStringParser(servers);
        String name = ZnodePaths.applicationName(context.getEnvironment());
        String registered = absolute(theirs, text(curator, "namespace") + "/" + text(discovery, "root") + "/" + name);
        return Collections.disjoint(endpoints(ours), endpoints(theirs))
                ? Optional.empty()
                : Optional.of(new DiscoveryCollision(ours, name, registered));
    }

    /**
     * Checks the application's election, and each named election and job when it is declared.
     *
     * @throws IllegalStateException if one of them would break lookups
     */
    void reject(ZnodePaths paths, Registrations<String> elections, Registrations<JobMethod> jobs) {
        reject("the election", paths.application(), fix(name));
        String rename = "Change the name to a path outside it, and stop all instances with the old name first.";
        elections.subscribe(election -> {
            if (!election.equals(Elections.DEFAULT)) {
                reject("the @LeaderOnly election '" + election + "'", paths.election(election), rename);
            }
        });
        jobs.subscribe(job -> reject("the @ScheduledOnce job '" + job.name() + "'", paths.job(job.name()), rename));
    }

    private void reject(String subject, String path, String fix) {
        String absolute = absolute(servers, path);
        if (absolute.equals(registered) || absolute.startsWith(registered + "/")) {
            throw new IllegalStateException(
                    "Cannot keep " + subject + " at " + absolute
                            + ": Spring Cloud Zookeeper registers this application at " + registered
                            + ", and lookups of '" + name
                            + "' would fail in all other services. " + fix
                            + " If no service looks it up, you can set spring.cloud.zookeeper.discovery.register=false instead.");
        }
    }

    static String fix(String applicationName) {
        return "Set matriarch.candidate.path=/elections/" + applicationName
                + ", and stop all instances with the old path first: the two paths have separate leaders.";
    }

    /** Spring Cloud registers when the web server has started. The interface's package differs between Spring Boot 3 and 4. */
    private static boolean hasWebServer(ApplicationContext context) {
        return ClassUtils.getAllInterfacesAsSet(context).stream()
                .anyMatch(type -> type.getSimpleName().endsWith("WebServerApplicationContext"));
    }

    /** Returns null unless exactly one bean has that type. */
    private static @Nullable String beanName(ApplicationContext context, String type) {
        if (!ClassUtils.isPresent(type, context.getClassLoader())) {
            return null;
        }
        String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                context, ClassUtils.resolveClassName(type, context.getClassLoader()), true, false);
        return names.length == 1 ? names[0] : null;
    }

    private static @Nullable BeanWrapper bean(ApplicationContext context, String type) {
        String name = beanName(context, type);
        return name == null ? null : PropertyAccessorFactory.forBeanPropertyAccess(context.getBean(name));
    }

    private static String text(BeanWrapper bean, String property) {
        return Objects.toString(bean.getPropertyValue(property), "");
    }

    private static String absolute(ConnectStringParser servers, String path) {
        String joined = Objects.toString(servers.getChrootPath(), "") + "/" + path;
        return "/" + String.join("/", StringUtils.tokenizeToStringArray(joined, "/"));
    }

    /** Returns each server as {@code host:port}, by name and by every address. */
    private static Set<String> endpoints(ConnectStringParser servers) {
        Set<String> endpoints = new HashSet<>();
        for (InetSocketAddress server : servers.getServerAddresses()) {
            endpoints.add(server.getHostString().toLowerCase(Locale.ROOT) + ":" + server.getPort());
            try {
                for (InetAddress address : InetAddress.getAllByName(server.getHostString())) {
                    endpoints.add(address.getHostAddress() + ":" + server.getPort());
                }
            } catch (UnknownHostException e) {
                // The name is still compared, and the session reports that it cannot be resolved.
            }
        }
        return endpoints;
    }
}
