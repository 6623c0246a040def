package io.matriarch.logging;

import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.matriarch.server.internal.log.LogText;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A view of an exception and its causes with escaped messages. A message can quote a client's text, which must not start a log line. */
final class EscapedThrowable implements IThrowableProxy {
    private final IThrowableProxy thrown;

    EscapedThrowable(IThrowableProxy thrown) {
        this.thrown = thrown;
    }

    @Override
    public @Nullable String getMessage() {
        return escape(thrown.getMessage());
    }

    @Override
    public @Nullable String getOverridingMessage() {
        return escape(thrown.getOverridingMessage());
    }

    @Override
    public @Nullable IThrowableProxy getCause() {
        IThrowableProxy cause = thrown.getCause();
        return cause == null ? null : new EscapedThrowable(cause);
    }

    @Override
    public IThrowableProxy[] getSuppressed() {
        return Arrays.stream(thrown.getSuppressed()).map(EscapedThrowable::new).toArray(IThrowableProxy[]::new);
    }

    @Override
    public String getClassName() {
        return thrown.getClassName();
    }

    @Override
    public StackTraceElementProxy[] getStackTraceElementProxyArray() {
        return thrown.getStackTraceElementProxyArray();
    }

    @Override
    public int getCommonFrames() {
        return thrown.getCommonFrames();
    }

    @Override
    public boolean isCyclic() {
        return thrown.isCyclic();
    }

    private static @Nullable String escape(@Nullable String message) {
        return message == null ? null : LogText.escape(message);
    }
}
