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

    /** Returns whether the directory has the certificate or the password. */
    public boolean exists() {
        return Files.exists(file());
    }

    public Path file() {
        return directory.of(app).resolve(isTls ? ClientFiles.KEY : ClientFiles.PASSWORD);
    }

    /** Returns whether {@link #identity} has a result. Only the identity of a password depends on a file. */
    public boolean hasIdentity() {
        return isTls || exists();
    }

    /** Creates a password if the name needs one. It has no rights until the policy or an ACL names it. */
    public void createIdentity() throws IOException {
        if (!isTls) {
            ClientFiles.createPassword(directory.of(app), app.name());
        }
    }

    public Id identity() throws IOException {
        var identity = new ClientFiles(directory.inventory()).identity(directory.of(app), app.name());
        return new Id(identity.getScheme(), identity.getId());
    }

    /** Returns the Unix time at which the certificate's validity starts, or {@link IsolationPolicy#NOT_ISSUED} if there is none. */
    public long issuedSeconds() throws IOException {
        return isTls && exists() ? CertifiedKey.read(file()).issuedSeconds() : IsolationPolicy.NOT_ISSUED;
    }

    /** Returns the certificate's SHA-256 fingerprint, as servers report it. */
    public String fingerprint() throws IOException {
        return IssuedCertificate.read(file()).sha256();
    }

    /** Returns the start of a certificate that a directory issues at {@code time}. It is backdated. */
    public static Instant startAt(Instant time) {
        return CertifiedKey.backdated(time);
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

    /** Deletes the files of a revoked name, unless the user has provided its key. */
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
