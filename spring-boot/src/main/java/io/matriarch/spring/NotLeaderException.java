package io.matriarch.spring;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Ends a call that cannot be skipped, because its caller would treat a normal return as success. */
final class NotLeaderException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    NotLeaderException(Method method, @Nullable Throwable cause) {
        this(method, "", cause);
    }

    NotLeaderException(Method method, String advice, @Nullable Throwable cause) {
        super("Cannot run " + AnnotatedMethods.describe(method) + ": this instance does not lead" + advice, cause);
    }
}
