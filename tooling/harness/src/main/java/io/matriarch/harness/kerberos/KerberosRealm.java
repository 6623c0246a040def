package io.matriarch.harness.kerberos;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.jspecify.annotations.Nullable;

/** The realm EXAMPLE.COM with a KDC of Apache Kerby on the loopback; the keys of all principals are in one file. */
public final class KerberosRealm implements AutoCloseable {
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String CONFIG = "java.security.krb5.conf";

    private final SimpleKdcServer kdc;
    private final Path directory;
    private final Path keyTab;
    private final Map<String, AppConfigurationEntry[]> installed = new ConcurrentHashMap<>();

    /** Starts the KDC, which knows these principals. */
    public KerberosRealm(Path directory, String... principals) throws KrbException, IOException {
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.keyTab = this.directory.resolve("keys");
        kdc = new SimpleKdcServer();
        kdc.setWorkDir(this.directory.toFile());
        kdc.setKdcRealm("EXAMPLE.COM");
        kdc.setKdcHost("127.0.0.1");
        kdc.setAllowUdp(false);
        kdc.setKdcTcpPort(FreePorts.next());
        kdc.init();
        kdc.start();
        // The KDC deletes its own copy when it stops.
        Files.copy(this.directory.resolve("krb5.conf"), krb5Conf(), StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(keyTab);
        kdc.createAndExportPrincipals(keyTab.toFile(), principals);
    }

    /** A section of a JAAS file that logs in as {@code principal}. */
    public String section(String name, String principal) {
        return """
                %s {
                    %s required useKeyTab=true keyTab="%s"
                    storeKey=true useTicketCache=false doNotPrompt=true principal="%s";
                };
                """.formatted(name, MODULE, keyTab, principal);
    }

    /** Has servers find the KDC, and their sections in a JAAS file of this name. */
    public EnsembleOptions knownTo(EnsembleOptions options, String jaasFile) {
        return options.withJvmFlag("-Djava.security.auth.login.config=" + directory.resolve(jaasFile))
                .withJvmFlag("-D" + CONFIG + "=" + krb5Conf());
    }

    /** Writes a JAAS file. */
    public void writeJaas(String jaasFile, String... sections) throws IOException {
        Files.writeString(directory.resolve(jaasFile), String.join("", sections));
    }

    /** Names the realm and its KDC. */
    public Path krb5Conf() {
        return directory.resolve("realm.conf");
    }

    /** Makes this the default realm of this JVM, until {@link #close}. */
    public void makeDefault() {
        System.setProperty(CONFIG, krb5Conf().toString());
    }

    /** Adds a section that logs in as {@code principal} to this JVM's JAAS configuration, until {@link #close}. Returns its name. */
    public String installSection(String principal) {
        String name = principal.replaceAll("[^a-z]", "-");
        installed.put(name, entries(principal, /* storesKey= */ true));
        Configuration.setConfiguration(configuration(installed));
        return name;
    }

    /** Logs in as a client in this JVM. Requires {@link #makeDefault}. */
    public Subject login(String principal) throws LoginException {
        Configuration jaas = configuration(Map.of("client", entries(principal, /* storesKey= */ false)));
        LoginContext context = new LoginContext("client", new Subject(), null, jaas);
        context.login();
        return context.getSubject();
    }

    /** Stops the KDC. Tickets that it has issued remain valid. */
    public void stopKdc() throws KrbException {
        kdc.stop();
    }

    @Override
    public void close() throws KrbException {
        stopKdc();
        System.getProperties().remove(CONFIG, krb5Conf().toString());
        if (!installed.isEmpty()) {
            Configuration.setConfiguration(null);
        }
    }

    private AppConfigurationEntry[] entries(String principal, boolean storesKey) {
        Map<String, String> options = Map.of(
                "refreshKrb5Config", "true",
                "useKeyTab", "true",
                "keyTab", keyTab.toString(),
                "storeKey", Boolean.toString(storesKey),
                "useTicketCache", "false",
                "doNotPrompt", "true",
                "principal", principal);
        return new AppConfigurationEntry[] {
            new AppConfigurationEntry(MODULE, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options)
        };
    }

    private static Configuration configuration(Map<String, AppConfigurationEntry[]> sections) {
        return new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
                return sections.get(name);
            }
        };
    }
}
