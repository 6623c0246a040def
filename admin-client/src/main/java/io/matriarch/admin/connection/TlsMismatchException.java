package io.matriarch.admin.connection;

import io.matriarch.candidate.internal.client.TlsDiagnosis;
import java.io.IOException;

/** Thrown when the TLS settings of a command do not fit a server. A retry does not help. */
public final class TlsMismatchException extends IOException {
    /** Names the options that provide a command's TLS settings. */
    public static final String ADVICE = "Pass the TLS settings with --context or --client-configuration";

    private static final long serialVersionUID = 1;

    private final String finding;

    TlsMismatchException(String finding) {
        super(withAdvice(finding));
        this.finding = finding;
    }

    /** Returns the message without {@link #ADVICE}, for a program that has other options. */
    public String finding() {
        return finding;
    }

    /** Appends {@link #ADVICE} if {@code message} reports a mismatch. The library's own messages cannot name command-line options. */
    public static String withAdvice(String message) {
        return message.contains(TlsDiagnosis.PREFIX) ? message + ". " + ADVICE : message;
    }
}
