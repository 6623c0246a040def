package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/** Routes a session's warnings and permission errors to the user's listeners. */
public final class WarningRouter implements SessionListener {
    private final WarningLimiter warnings;
    private final @Nullable WarningLimiter denials;

    /** Creates the router. {@code denied} receives permission errors instead of {@code onWarning}, unless it is null. */
    WarningRouter(Consumer<String> onWarning, @Nullable Consumer<String> denied, Executor threads) {
        this.warnings = new WarningLimiter(onWarning, threads);
        this.denials = denied == null ? null : new WarningLimiter(denied, threads);
    }

    void warn(String what) {
        warnings.report(what);
    }

    /** Reports an operation that failed with {@code code} and will be retried. */
    public void failure(Code code, String why) {
        if (!ResultCodes.isDenial(code) || !denial(why)) {
            warn(why + "; retrying");
        }
    }

    /** Reports a permission error. Returns false if there is no listener for those. */
    public boolean denial(String why) {
        WarningLimiter limiter = denials;
        if (limiter != null) {
            limiter.report(why);
        }
        return limiter != null;
    }

    @Override
    public void openFailed(String what) {
        warn(what);
    }

    @Override
    public void warning(String what) {
        warn(what);
    }

    @Override
    public void denied(String why) {
        failure(Code.AUTHFAILED, why);
    }
}
