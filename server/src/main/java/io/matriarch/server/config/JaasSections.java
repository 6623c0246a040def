package io.matriarch.server.config;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/** The login modules of a parsed JAAS file, by section. Immutable. */
final class JaasSections extends Configuration {
    private final Map<String, List<AppConfigurationEntry>> modules;

    JaasSections(Map<String, List<AppConfigurationEntry>> modules) {
        this.modules = Map.copyOf(modules);
    }

    Set<String> names() {
        return modules.keySet();
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
        List<AppConfigurationEntry> found = modules.getOrDefault(name, List.of());
        return found.isEmpty() ? null : found.toArray(AppConfigurationEntry[]::new);
    }
}
