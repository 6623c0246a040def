package io.matriarch.provision.adopt;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.server.config.IsolationKeys;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SessionSecretFile;
import java.io.IOException;
import java.util.List;

/** The steps that enable a session secret after a migration, and return to ZooKeeper's passwords before a rollback. */
final class SessionSecretSteps {
    private static final String SETTING = "matriarch.session.secretFile";

    private final ServerConfig config;
    private final String restart;
    /** Whether the server will retire any secret that it has stored. */
    private final boolean joinsZooKeeper;

    SessionSecretSteps(Adoption adoption, ServerConfig config) {
        this.joinsZooKeeper = !adoption.isMoved() && !config.isStandalone();
        this.config = config;
        this.restart = config.isStandalone() ? "restart the server" : "do a rolling restart";
    }

    /** Returns the last step of a migration; none if the server accepts no derivable passwords. */
    List<AdoptionStep> enable() {
        List<String> secrets = fingerprints();
        if (secrets.isEmpty() ? hasGeneratedSecret() : !secrets.contains(SessionPasswords.ZOOKEEPER)) {
            return List.of();
        }
        return List.of(new AdoptionStep(
                (config.isStandalone() ? "Enable" : "When no ZooKeeper server is left, enable")
                        + " the session secret. Until then, anyone can derive a session's password from its ID. Create a file"
                        + " with two lines: the output of 'openssl rand -hex 32', and the word zookeeper. "
                        + (config.isStandalone() ? "Name it" : "Copy it to every server, name it")
                        + " in " + SETTING + ", and " + restart + ". Then remove the second line, and " + restart
                        + " again. Before a later rollback, " + wayBack(),
                null));
    }

    /** Returns the first step of a rollback; none if the server issues ZooKeeper's passwords. */
    List<AdoptionStep> disable() {
        List<String> secrets = fingerprints();
        if (secrets.isEmpty() ? !hasGeneratedSecret() : secrets.get(0).equals(SessionPasswords.ZOOKEEPER)) {
            return List.of();
        }
        return List.of(new AdoptionStep(
                "Return to ZooKeeper's session passwords, or the sessions expire: " + wayBack()
                        + (secrets.isEmpty() ? " Create that file and add the setting first." : ""),
                null));
    }

    private String wayBack() {
        return "make the word zookeeper the first line of " + (config.isStandalone() ? "the" : "each server's")
                + " file in " + SETTING + ", and " + restart + ".";
    }

    private List<String> fingerprints() {
        return config.get(IsolationKeys.SESSION_SECRETS)
                .map(SessionPasswords::fingerprints)
                .orElse(List.of());
    }

    private boolean hasGeneratedSecret() {
        try {
            return !joinsZooKeeper
                    && SessionSecretFile.isInUse(
                            new RealFileSystem(), config.dataDir().toString());
        } catch (IOException unreadable) {
            // Loading the database reports this error.
            return false;
        }
    }
}
