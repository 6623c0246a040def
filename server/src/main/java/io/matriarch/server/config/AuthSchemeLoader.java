package io.matriarch.server.config;

import io.matriarch.server.auth.AuthenticationScheme;
import org.jspecify.annotations.Nullable;

/** Instantiates a custom {@link AuthenticationScheme} from the class name in the configuration. */
final class AuthSchemeLoader {
    private static final String APACHE = "org/apache/zookeeper/";
    private static final String REMEDY =
            "implement " + AuthenticationScheme.class.getName() + " instead, see docs/security.md";

    private final Settings settings;
    private final String key;

    /**
     * Creates a loader.
     *
     * @param key the setting that contains the class name
     */
    AuthSchemeLoader(Settings settings, String key) {
        this.settings = settings;
        this.key = key;
    }

    /** Returns the scheme, or null after reporting an error. */
    @Nullable
    AuthenticationScheme load(String name) {
        try {
            Object made = Class.forName(name, true, AuthSchemeLoader.class.getClassLoader())
                    .getConstructor()
                    .newInstance();
            if (made instanceof AuthenticationScheme scheme) {
                return scheme;
            }
            settings.add(key, isOfApache(made.getClass()) ? ofApache() : "is not an authentication scheme; " + REMEDY);
        } catch (ClassNotFoundException e) {
            settings.add(key, "class not found; add its jar to the server's class path");
        } catch (NoClassDefFoundError e) {
            boolean isOfApache = String.valueOf(e.getMessage()).startsWith(APACHE);
            settings.add(key, isOfApache ? ofApache() : "depends on a missing class: " + e.getMessage());
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            settings.add(key, "cannot be instantiated with a public no-argument constructor: " + cause);
        }
        return null;
    }

    private static String ofApache() {
        return "depends on internal classes of the ZooKeeper server, which Matriarch does not have; " + REMEDY;
    }

    private static boolean isOfApache(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Class<?> implemented : each.getInterfaces()) {
                if (implemented.getName().startsWith("org.apache.zookeeper.")) {
                    return true;
                }
            }
        }
        return false;
    }
}
