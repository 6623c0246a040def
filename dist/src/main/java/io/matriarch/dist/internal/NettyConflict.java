package io.matriarch.dist.internal;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import java.security.CodeSource;

/** Detects a Netty 4.1 that was left on the class path when ZooKeeper's jars were replaced. It would cause obscure linkage errors. */
public final class NettyConflict {
    private NettyConflict() {}

    /** Throws an {@link IllegalStateException} if an older Netty hides the bundled one. */
    public static void check() {
        // Only Netty 4.2 has IoEventLoop.
        CodeSource first = EventLoop.class.getProtectionDomain().getCodeSource();
        CodeSource needed = IoEventLoop.class.getProtectionDomain().getCodeSource();
        if (first != null && needed != null && !first.equals(needed)) {
            throw new IllegalStateException("Matriarch needs its bundled Netty 4.2, but " + first.getLocation()
                    + " comes first on the class path. Remove the netty-*.jar files that came with ZooKeeper, or put"
                    + " matriarch.jar before them.");
        }
    }
}
