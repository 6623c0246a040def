package io.matriarch.core.zab.role;

import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/** Records that a role must end, and why. The first reason wins, and the code that sets it must take no further action. */
public final class RoleExit {
    private @Nullable String reason;
    private @Nullable ServerId successor;
    private boolean isHandOver;

    public void because(String why) {
        if (reason == null) {
            reason = why;
        }
    }

    /** Ends the role in order to switch to {@code leader}, which may be this server, without an election (ZAB-14). */
    public void toward(ServerId leader, String why) {
        if (reason == null) {
            reason = why;
            successor = leader;
        }
    }

    /** Like {@link #toward}, but forwarded requests that have no result yet may safely be resent to {@code leader}. */
    public void handOver(ServerId leader, String why) {
        isHandOver = reason == null;
        toward(leader, why);
    }

    public boolean isHandOver() {
        return isHandOver;
    }

    public boolean isDue() {
        return reason != null;
    }

    @Nullable
    public String reason() {
        return reason;
    }

    /** The leader to switch to; null if an election is needed. */
    @Nullable
    public ServerId successor() {
        return successor;
    }
}
