package io.matriarch.server.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Marks an accepted connection that has received no data yet. If it closes in that state, it was a redundant parallel attempt (ZAB-2.1) or
 * a host liveness probe (ZAB-R29), and needs no warning.
 */
public final class SilentSoFar extends ChannelInboundHandlerAdapter {
    /** Returns whether {@code channel} is marked and has received no data. */
    public static boolean is(Channel channel) {
        return channel.pipeline().get(SilentSoFar.class) != null;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        context.pipeline().remove(this);
        context.fireChannelRead(message);
    }
}
