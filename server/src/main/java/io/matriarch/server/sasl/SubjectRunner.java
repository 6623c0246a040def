package io.matriarch.server.sasl;

import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** Runs steps of a SASL mechanism as a JAAS {@link Subject}. */
final class SubjectRunner {
    private SubjectRunner() {}

    /** A step of a SASL mechanism. */
    @FunctionalInterface
    interface Step<T extends @Nullable Object> {
        T take() throws SaslException;
    }

    /** A {@link Step} without a result. */
    @FunctionalInterface
    interface End {
        void take() throws SaslException;
    }

    /**
     * Runs {@code step} and returns its result.
     *
     * @param subject the subject to run as; null if the mechanism needs none
     */
    static <T extends @Nullable Object> T of(@Nullable Subject subject, Step<T> step) throws SaslException {
        if (subject == null) {
            return step.take();
        }
        try {
            return Subject.callAs(subject, step::take);
        } catch (CompletionException e) {
            if (e.getCause() instanceof SaslException failure) {
                throw new SaslException(KerberosFailure.explain(failure), failure);
            }
            throw new SaslException(KerberosFailure.explain(e), e);
        }
    }

    static void end(End step) {
        try {
            step.take();
        } catch (SaslException e) {
            // The exchange has ended, so a failure to dispose of it does not matter.
            return;
        }
    }
}
