package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Records whether any data arrives on an outbound connection, and then removes itself from the pipeline. */
public final class FirstWord extends ChannelInboundHandlerAdapter {
    private final Contact contact;
    private final HostPort dialled;

    /** Creates a handler that reports to {@code contact} about a connection to {@code dialled}. */
    public FirstWord(Contact contact, HostPort dialled) {
        this.contact = contact;
        this.dialled = dialled;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        contact.heard(null);
        context.fireChannelRead(message);
        context.pipeline().remove(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        contact.hungUp(dialled);
        context.fireChannelInactive();
    }
}
