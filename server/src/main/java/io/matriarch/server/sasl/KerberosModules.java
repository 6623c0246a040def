package io.matriarch.server.sasl;

import io.matriarch.server.config.ReloadableJaas;
import java.util.Arrays;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/** The JAAS configuration for Kerberos logins. It omits ZooKeeper's password module, whose class is not available. */
final class KerberosModules extends Configuration {
    private final @Nullable ReloadableJaas<?> file;

    /** Uses the sections of {@code file}, or the JVM's configuration if that is null. */
    KerberosModules(@Nullable ReloadableJaas<?> file) {
        this.file = file;
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
        AppConfigurationEntry[] modules =
                (file == null ? Configuration.getConfiguration() : file.atStartup()).getAppConfigurationEntry(name);
        return modules == null
                ? null
                : Arrays.stream(modules)
                        .filter(module -> !module.getLoginModuleName().endsWith(".DigestLoginModule"))
                        .toArray(AppConfigurationEntry[]::new);
    }
}
