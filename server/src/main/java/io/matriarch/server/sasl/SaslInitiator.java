package io.matriarch.server.sasl;

import io.matriarch.server.link.Gate;
import io.matriarch.wire.quorum.AuthPacket;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Executor;
import javax.security.sasl.SaslException;

/**
 * Handles SASL on an outgoing connection. It sends the first token, responds to challenges, and proceeds only after the other side reports
 * success.
 */
final class SaslInitiator extends SaslStage {
    private final SaslExchange dialogue;

    SaslInitiator(SaslExchange dialogue, Executor executor, int timeoutMillis, Gate.Passage passage) {
        super(executor, timeoutMillis, passage);
        this.dialogue = dialogue;
    }

    @Override
    void begin(ChannelHandlerContext context) {
        runMechanism(context, dialogue::begin, first -> send(context, AuthPacket.Status.IN_PROGRESS, first));
    }

    @Override
    void read(ChannelHandlerContext context, ByteBuf in) {
        AuthPacket packet = packetOf(in);
        if (packet == null) {
            return;
        }
        byte[] token = tokenOf(packet);
        switch (packet.status()) {
            case IN_PROGRESS ->
                runMechanism(
                        context,
                        () -> dialogue.answer(token),
                        answer -> send(context, AuthPacket.Status.IN_PROGRESS, answer));
            case SUCCESS -> conclude(context, token);
            case ERROR ->
                refuse("it rejected this server's " + dialogue.user() + "; check its log and both JAAS files");
        }
    }

    private void conclude(ChannelHandlerContext context, byte[] token) {
        if (dialogue.isComplete()) {
            pass(context);
            return;
        }
        runMechanism(context, () -> dialogue.answer(token), nothing -> {
            if (!dialogue.isComplete()) {
                throw new SaslException("it reported success without completing mutual authentication");
            }
            pass(context);
        });
    }

    @Override
    void timedOut(ChannelHandlerContext context) {
        refuse("it did not respond; check that quorum.auth.enableSasl=true is set on that server");
    }

    @Override
    void failed(ChannelHandlerContext context, String why) {
        refuse(why);
    }

    @Override
    void removed() {
        dialogue.end();
    }
}
