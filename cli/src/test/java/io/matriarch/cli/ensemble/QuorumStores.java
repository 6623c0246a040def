package io.matriarch.cli.ensemble;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A self-signed key for tests. Its store is also the trust store. */
public record QuorumStores(Path file) {
    private static final String PASSWORD = "changeit-1";

    /** Creates the store with keytool. {@code alternativeNames} has the form dns:zk1,ip:127.0.0.1. */
    public static QuorumStores create(Path directory, String alternativeNames)
            throws IOException, InterruptedException {
        Path file = directory.resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=" + alternativeNames,
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + output);
        }
        return new QuorumStores(file);
    }

    /** Returns the lines of zoo.cfg for both stores. */
    public String settings() {
        return settings("keyStore") + settings("trustStore");
    }

    /** Returns the lines of zoo.cfg for {@code keyStore} or {@code trustStore}. */
    String settings(String store) {
        return "ssl.quorum." + store + ".location=" + file + "\nssl.quorum." + store + ".password=" + PASSWORD + "\n";
    }
}
