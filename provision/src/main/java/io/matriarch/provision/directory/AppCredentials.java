package io.matriarch.provision.directory;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The certificate or the password that an {@link EnsembleDirectory} has for one {@link App}. */
public final class AppCredentials {
    private final EnsembleDirectory directory;
    private final App app;
    private final boolean isTls;

    public AppCredentials(EnsembleDirectory directory, App app) {
        this.directory = directory;
        this.app = app;
        this.isTls = directory.inventory().blueprint().tls();
    }

    /** Creates a password if there is none. It has no rights until the policy or an ACL names it. */
    public Id identity() throws IOException {
        var identity = new ClientFiles(directory.inventory()).identity(directory.of(app), app.name());
        return new Id(identity.getScheme(), identity.getId());
    }

    /** Returns the Unix time at which the certificate's validity starts, or {@link IsolationPolicy#NOT_ISSUED} if there is none. */
    public long issuedSeconds() throws IOException {
        Path file = directory.of(app).resolve(ClientFiles.KEY);
        return isTls && Files.exists(file) ? CertifiedKey.read(file).issuedSeconds() : IsolationPolicy.NOT_ISSUED;
    }

    /** Returns the time for a revocation of every certificate until now. Certificates are backdated, so that time is in the past. */
    public long latestIssueSeconds() throws IOException {
        long own = issuedSeconds();
        // Another copy of the directory may have issued a certificate just after the last revocation.
        Instant start =
                directory.inventory().blueprint().companyCa() ? Instant.now() : CertifiedKey.backdated(Instant.now());
        long any = Math.max(start.getEpochSecond(), app.revokedUpToSeconds() + 1);
        return own == IsolationPolicy.NOT_ISSUED ? any : Math.max(own, any);
    }

    /** Throws if the application's key store is the user's and is unusable, or if it should be the directory's and is not. */
    public void check() throws IOException {
        if (directory.inventory().blueprint().companyCa()) {
            new CompanyCertificates(directory).requireFor(app);
        } else if (isTls) {
            new Authority(directory.root(), Authority.CLIENTS, directory.inventory(), false)
                    .readOwn(directory.of(app).resolve(ClientFiles.KEY));
        }
    }

    /** Deletes the key or password that {@code init --from} wrote before it could read a revocation. A key of the user stays. */
    public void discard() throws IOException {
        if (!directory.inventory().blueprint().companyCa()) {
            PrivateFiles.deleteTree(directory.of(app));
        }
    }

    /** Writes a new key or password, unless the user provides the keys. */
    public void replace() throws IOException {
        if (directory.inventory().blueprint().companyCa()) {
            check();
        } else if (isTls) {
            new Certificates(directory).renew(app);
        } else {
            ClientFiles.writePassword(directory.of(app), app.name());
        }
    }
}
