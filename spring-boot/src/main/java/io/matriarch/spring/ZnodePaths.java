package io.matriarch.spring;

import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Derives the paths of elections and jobs. They are siblings of the application's election, because other libraries treat every child of
 * an election as a candidate. Changing these rules would split an election during a rolling deployment.
 *
 * @param application the path of the application's election
 */
record ZnodePaths(String application) {
    /** Also the default root of Spring Cloud Zookeeper; see {@link DiscoveryCollision}. */
    static final String DEFAULT_PARENT = "/services";

    /** For an application without servers, which creates no znodes. */
    static final ZnodePaths UNUSED = new ZnodePaths("/unguarded");

    /** @throws IllegalStateException without a path and a name, because unrelated applications would share any default */
    static ZnodePaths of(@Nullable String configured, Environment environment) {
        if (configured == null && !StringUtils.hasText(environment.getProperty("spring.application.name"))) {
            throw new IllegalStateException(
                    "The election has no path: neither matriarch.candidate.path nor"
                            + " spring.application.name is set. Add matriarch.candidate.path=/elections/NAME, with a name that no"
                            + " other application has. If instances of version 0.3.0 are still running without either, add"
                            + " matriarch.candidate.path=/services/application instead, or the old and the new ones would both lead.");
        }
        return new ZnodePaths(configured == null ? DEFAULT_PARENT + "/" + applicationName(environment) : configured);
    }

    /** The name under which Spring Cloud registers the application. */
    static String applicationName(Environment environment) {
        return environment.getProperty("spring.application.name", "application");
    }

    /** @throws IllegalArgumentException unless the name is one path segment or an absolute path */
    static String checkName(String name) {
        if (name.isBlank() || name.equals("/") || (name.contains("/") && !name.startsWith("/"))) {
            throw new IllegalArgumentException(
                    "invalid name '" + name + "': expected a name without '/', or an absolute path");
        }
        PathUtils.validatePath(name.startsWith("/") ? name : "/" + name);
        return name;
    }

    static String guardOf(String election) {
        return election + "-guard";
    }

    String election(String name) {
        return name.startsWith("/") ? name : application + "-elections/" + name;
    }

    String job(String name) {
        return name.startsWith("/") ? name : application + "-jobs/" + name;
    }
}
