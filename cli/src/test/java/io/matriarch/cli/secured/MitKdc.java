package io.matriarch.cli.secured;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The KDC of MIT Kerberos, from Debian's krb5-kdc and krb5-admin-server, on the loopback. It needs no root and reads nothing in /etc. */
final class MitKdc implements AutoCloseable {
    private final Path directory;
    private final ChildProcess process;

    /** Starts the realm EXAMPLE.COM, and writes krb5.conf and a keytab with all principals. */
    MitKdc(Path directory, List<String> principals) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve("krb5.conf"), """
                [libdefaults]
                default_realm = EXAMPLE.COM
                udp_preference_limit = 1
                dns_lookup_kdc = false
                dns_canonicalize_hostname = false
                [realms]
                EXAMPLE.COM = {
                  kdc = 127.0.0.1:%1$d
                  kdc_listen = 127.0.0.1:%1$d
                  kdc_tcp_listen = 127.0.0.1:%1$d
                  database_name = %2$s/principals
                  key_stash_file = %2$s/stash
                }
                [logging]
                default = STDERR
                """.formatted(FreePorts.next(), directory));
        command("kdb5_util", "create", "-s", "-P", "master").run().checked();
        for (String principal : principals) {
            command("kadmin.local", "-p", "test", "addprinc", "-randkey", principal)
                    .run()
                    .checked();
        }
        command("kadmin.local", "-p", "test", "ktadd", "-k", "keytab")
                .arguments(principals)
                .run()
                .checked();
        process =
                command("krb5kdc", "-n").outputTo(directory.resolve("kdc.log")).start();
        await().until(process::output, log -> log.contains("commencing operation"));
    }

    static boolean isInstalled() {
        return Stream.of("krb5kdc", "kdb5_util", "kadmin.local").allMatch(name -> Files.isExecutable(program(name)));
    }

    private static Path program(String name) {
        return ProcessCommand.find(name).orElse(Path.of("/usr/sbin", name));
    }

    private ProcessCommand command(String name, String... arguments) {
        String profile = directory.resolve("krb5.conf").toString();
        return ProcessCommand.of(program(name).toString())
                .arguments(arguments)
                .in(directory)
                .env(Map.of("KRB5_CONFIG", profile, "KRB5_KDC_PROFILE", profile, "LC_ALL", "C"));
    }

    @Override
    public void close() {
        process.close();
    }
}
