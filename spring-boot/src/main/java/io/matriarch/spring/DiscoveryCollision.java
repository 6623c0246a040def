package io.matriarch.spring;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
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
 * Detects that Spring Cloud Zookeeper will register this instance at the path of its election. Lookups parse every child of that path as a
 * registration, so one candidate makes them throw in all other services. {@link RegistrationScan} covers what is not certain at startup.
 */
final class DiscoveryCollision {
    private static final String REGISTRATION =
            "org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration";
    private static final String PROPERTIES =
            "org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties";
    private static final String CURATOR = "org.apache.curator.framework.CuratorFramework";

    private DiscoveryCollision() {}

    /** @throws IllegalStateException if the election and the registration would have the same parent znode on the same servers */
    static void reject(ApplicationContext context, String servers, String path) {
        if (!hasWebServer(context) || beanName(context, REGISTRATION) == null) {
            return;
        }
        BeanWrapper discovery = bean(context, PROPERTIES);
        BeanWrapper curator = bean(context, CURATOR);
        if (discovery == null || curator == null || !Boolean.TRUE.equals(discovery.getPropertyValue("register"))) {
            return;
        }
        // Curator replaces its connect string with the ensemble's own addresses soon after connecting.
        ConnectStringParser theirs = new ConnectStringParser(Binder.get(context.getEnvironment())
                .bind("spring.cloud.zookeeper.connect-string", String.class)
                .orElseGet(() -> text(curator, "zookeeperClient.currentConnectionString")));
        ConnectStringParser ours = new ConnectStringParser(servers);
        String name = ZnodePaths.applicationName(context.getEnvironment());
        String registered = absolute(theirs, text(curator, "namespace") + "/" + text(discovery, "root") + "/" + name);
        if (registered.equals(absolute(ours, path)) && !Collections.disjoint(endpoints(ours), endpoints(theirs))) {
            throw new IllegalStateException(
                    "Cannot hold the election at " + registered
                            + ": Spring Cloud Zookeeper registers this application there, and lookups of '" + name
                            + "' would fail in all other services. " + fix(name)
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
