package io.matriarch.compat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** The realm EXAMPLE.COM with a KDC of Apache Kerby on the loopback; the keys of all principals are in one file. */
public final class KerberosRealm implements AutoCloseable {
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    private final SimpleKdcServer kdc;
    private final Path directory;
    private final Path keyTab;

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
        // The KDC takes its own away when it stops.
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
                .withJvmFlag("-Djava.security.krb5.conf=" + krb5Conf());
    }

    /** Writes a JAAS file. */
    public void writeJaas(String jaasFile, String... sections) throws IOException {
        Files.writeString(directory.resolve(jaasFile), String.join("", sections));
    }

    /** Names the realm and its KDC. */
    public Path krb5Conf() {
        return directory.resolve("realm.conf");
    }

    /** Logs in to Kerberos in this process, which must have been told of {@link #krb5Conf}. */
    public Subject login(String principal) throws LoginException {
        Map<String, String> options = Map.of(
                "refreshKrb5Config", "true",
                "useKeyTab", "true",
                "keyTab", keyTab.toString(),
                "doNotPrompt", "true",
                "principal", principal);
        AppConfigurationEntry entry =
                new AppConfigurationEntry(MODULE, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options);
        LoginContext context = new LoginContext("client", new Subject(), null, new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {entry};
            }
        });
        context.login();
        return context.getSubject();
    }

    /** From now on nobody gets a ticket. */
    @Override
    public void close() throws KrbException {
        kdc.stop();
    }
}
