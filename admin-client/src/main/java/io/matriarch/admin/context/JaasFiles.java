package io.matriarch.admin.context;

import io.matriarch.keys.internal.FileLimit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Combines JAAS files, such as a server's from JVMFLAGS and a client's. ZooKeeper's client reads only the JVM's one configuration.
 *
 * <p>The client's file adds only the sections that are missing from the file in JVMFLAGS.
 */
final class JaasFiles extends Configuration {
    private final Configuration first;
    private final Configuration second;

    private JaasFiles(Configuration first, Configuration second) {
        this.first = first;
        this.second = second;
    }

    /** Adds the sections of {@code file} that the JVM's configuration lacks. An error message starts with {@code origin}. */
    static synchronized void add(String origin, String file) {
        String present = System.getProperty(ContextKeys.JAAS);
        if (present == null) {
            System.setProperty(ContextKeys.JAAS, file);
        } else if (!present.equals(file) && Files.isReadable(Path.of(file))) {
            Configuration added = read(origin, file);
            try {
                Configuration.setConfiguration(new JaasFiles(Configuration.getConfiguration(), added));
            } catch (SecurityException e) {
                // A server's file is often readable only by the server's user.
                Configuration.setConfiguration(added);
            }
        }
    }

    private static Configuration read(String origin, String file) {
        try {
            FileLimit.SETTINGS.check(file);
            return Configuration.getInstance(
                    "JavaLoginConfig", new URIParameter(Path.of(file).toUri()));
        } catch (FileLimit.TooLargeException e) {
            throw new IllegalArgumentException(origin + ": " + e.getMessage(), e);
        } catch (NoSuchAlgorithmException e) {
            // The JVM's message quotes a token, which could be a password.
            throw new IllegalArgumentException(
                    origin + ": the JAAS file " + file + " has a syntax error; check its quotes and semicolons");
        }
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
        AppConfigurationEntry[] modules = first.getAppConfigurationEntry(name);
        return modules != null ? modules : second.getAppConfigurationEntry(name);
    }
}
