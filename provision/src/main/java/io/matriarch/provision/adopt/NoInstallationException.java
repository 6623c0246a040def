package io.matriarch.provision.adopt;

/** Thrown when no installation is found. The message says what was found and which path to pass instead. */
public final class NoInstallationException extends Exception {
    private static final long serialVersionUID = 1L;

    NoInstallationException(String message) {
        super(message);
    }
}
