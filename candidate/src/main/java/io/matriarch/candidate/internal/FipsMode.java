package io.matriarch.candidate.internal;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.common.ZKConfig;
import org.jspecify.annotations.Nullable;

/**
 * Detects a SASL password that ZooKeeper's client refuses to use. In FIPS mode, the default in 3.9, the client fails with AUTHFAILED before
 * it sends anything, which looks like a wrong password. The mode is not disabled automatically, because it is a security policy and also
 * affects TLS.
 */
public final class FipsMode {
    private FipsMode() {}

    /**
     * Returns why a client with {@code settings} cannot log in, with the fix; null if FIPS mode does not prevent that.
     *
     * @param fix the instruction for disabling the mode, such as "set zookeeper.fips-mode=false"
     */
    public static @Nullable String obstacle(ZKClientConfig settings, String fix) {
        String section = settings.getProperty(
                ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
        if (!settings.isSaslClientEnabled() || !hasPassword(section) || !forbidsDigest(settings)) {
            return null;
        }
        return "ZooKeeper's client is in FIPS mode, which forbids the password login (DIGEST-MD5) in section " + section
                + " of the JAAS file: " + fix + ", or use Kerberos";
    }

    /** Returns whether the client is in FIPS mode. Both the existence of the mode and its default depend on the release. */
    public static boolean isEnabled(X509Util tls, ZKClientConfig settings) {
        return getter().filter(method -> isSet(method, tls, settings)).isPresent();
    }

    private static boolean forbidsDigest(ZKClientConfig settings) {
        // The method is static only in releases that forbid DIGEST-MD5.
        return getter().filter(method -> Modifier.isStatic(method.getModifiers()) && isSet(method, null, settings))
                .isPresent();
    }

    private static Optional<Method> getter() {
        try {
            return Optional.of(X509Util.class.getMethod("getFipsMode", ZKConfig.class));
        } catch (NoSuchMethodException olderClient) {
            return Optional.empty();
        }
    }

    private static boolean isSet(Method getter, @Nullable X509Util tls, ZKClientConfig settings) {
        try {
            return Boolean.TRUE.equals(getter.invoke(tls, settings));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read zookeeper.fips-mode", e);
        }
    }

    private static boolean hasPassword(String section) {
        try {
            AppConfigurationEntry[] modules = Configuration.getConfiguration().getAppConfigurationEntry(section);
            return modules != null && modules.length > 0 && Stream.of(modules).allMatch(FipsMode::isPasswordModule);
        } catch (SecurityException | IllegalArgumentException unreadable) {
            // The client reports an unreadable JAAS file itself, and continues without SASL.
            return false;
        }
    }

    /** Recognizes ZooKeeper's and Kafka's modules. If the class is missing, the client continues without SASL. */
    private static boolean isPasswordModule(AppConfigurationEntry module) {
        String name = module.getLoginModuleName();
        if (!name.endsWith(".DigestLoginModule") && !name.endsWith(".PlainLoginModule")) {
            return false;
        }
        try {
            Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
