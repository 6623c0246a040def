package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.io.IOException;
import java.util.zip.CRC32;

/** The file {@code sessionSecret}: the secret for session passwords that the ensemble has generated (ZAB-23). */
public final class SessionSecretFile {
    private final AtomicFile file;

    SessionSecretFile(FileSystem files, DataDirLayout layout) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), "sessionSecret");
    }

    /** Whether the server with this data directory has a secret that it has not retired. Changes nothing. */
    public static boolean isInUse(FileSystem files, String dataDir) throws IOException {
        EnsembleSecret secret =
                new SessionSecretFile(files, new DataDirLayout(files, StorageOptions.in(dataDir))).read(new Notices());
        return !secret.equals(secret.retired());
    }

    /** Reads the secret. A damaged file does not count as missing, because the server would then accept derivable passwords. */
    EnsembleSecret read(Notices notices) throws IOException {
        String line = file.read();
        if (line == null) {
            return EnsembleSecret.NONE;
        }
        try {
            EnsembleSecret secret = EnsembleSecret.parse(line.substring(0, Math.max(0, line.lastIndexOf(' '))));
            if (line.equals(format(secret))) {
                return secret;
            }
        } catch (MalformedException e) {
            // Reported below, like a wrong checksum.
        }
        notices.add(
                "ignored " + file.path()
                        + ", which is damaged; this server will get the session secret from another server, or create a new one");
        return EnsembleSecret.LOST;
    }

    /** Durable on return. */
    void write(EnsembleSecret secret) throws IOException {
        if (secret.hasValue()) {
            file.replace(format(secret));
        } else {
            file.delete();
        }
    }

    /** The secret's text and its CRC-32 in hexadecimal. */
    private static String format(EnsembleSecret secret) {
        CRC32 crc = new CRC32();
        crc.update(Bytes.utf8(secret.text()).toByteArray());
        return secret.text() + " " + Long.toHexString(crc.getValue());
    }
}
