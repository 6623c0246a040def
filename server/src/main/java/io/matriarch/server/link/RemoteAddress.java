package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Formats the remote address of a connection for log lines. */
public final class RemoteAddress {
    private RemoteAddress() {}

    /** Returns an address such as {@code 10.0.0.7:51234} or {@code [::1]:51234}, never a host name. */
    public static String of(Channel channel) {
        return of(channel.remoteAddress());
    }

    /** Formats an address like {@link #of(Channel)}. */
    public static String of(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress remote && remote.getAddress() != null
                ? new HostPort(remote.getAddress().getHostAddress(), remote.getPort()).toString()
                : String.valueOf(address);
    }
}
