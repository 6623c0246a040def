package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacedOutputTest {
    private static final int TURN_BYTES = 256 * 1024;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final Outbox outbox = new Outbox(new ChannelConduit(channel), touched -> {}, turns::add);
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final JuteWriter expected = new JuteWriter();
    private final JuteWriter scratch = new JuteWriter();

    private void reply(int dataBytes) {
        byte[] data = new byte[dataBytes];
        new Random(dataBytes).nextBytes(data);
        Stat stat = new Stat(1, 2, 3, 4, 5, 6, 7, 8, dataBytes, 9, 10);
        Reply reply = new Reply(1, 2, 0, new Response.Data(Bytes.wrap(data), stat));
        reply.encodeFramed(expected);
        scratch.resetToShare();
        reply.encodeFramed(scratch);
        outbox.append(scratch);
    }

    private int drain() {
        int before = sent.size();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            sent.writeBytes(ByteBufUtil.getBytes(next));
        }
        return sent.size() - before;
    }

    @Test
    void sendsALargeResponseInPartsAndKeepsTheOrder() {
        List<Integer> unsentAtCallback = new ArrayList<>();
        reply(10);
        reply(1_000_000);
        int firstBytes = expected.length();
        outbox.flushThen(isTaken -> unsentAtCallback.add((int) outbox.backlogBytes()));
        reply(20);
        reply(700_000);
        outbox.flush();

        assertThat(scratch.length()).as("copied bytes").isLessThan(200);
        assertThat(drain()).isEqualTo(TURN_BYTES);
        assertThat(outbox.backlogBytes()).isEqualTo(expected.length() - TURN_BYTES);
        while (!turns.isEmpty()) {
            turns.remove().run();
            assertThat(drain()).isLessThanOrEqualTo(TURN_BYTES);
        }
        assertThat(Bytes.wrap(sent.toByteArray())).isEqualTo(Bytes.wrap(expected.array(), 0, expected.length()));
        assertThat(unsentAtCallback).containsExactly(expected.length() - firstBytes);
        assertThat(outbox.backlogBytes()).isZero();
    }

    @Test
    void releasesTheRestWhenTheConnectionCloses() {
        reply(1_000_000);
        outbox.flush();
        channel.close().syncUninterruptibly();
        while (!turns.isEmpty()) {
            turns.remove().run();
        }
        assertThat(outbox.backlogBytes()).isZero();
    }

    @Test
    void sharesDataOf16KilobytesEvenInAShortResponse() {
        reply(16 * 1024);
        assertThat(scratch.length()).isLessThan(200);
    }

    @Test
    void encodesALongResponseWithoutGrowingTheScratchBuffer() {
        Reply reply = new Reply(1, 2, 0, new Response.Ephemerals(Collections.nCopies(100_000, "/some/path")));
        reply.encodeFramed(expected);
        scratch.resetToShare();
        reply.encodeFramed(scratch);
        JuteWriter joined = new JuteWriter();
        scratch.pieces().forEach(joined::writeRaw);

        assertThat(scratch.array().length).isLessThanOrEqualTo(64 * 1024);
        assertThat(joined.toBytes()).isEqualTo(expected.toBytes());
    }

    @Test
    void passesABlockedChannelOnlyAFewRecords() {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext context) {
                // The socket accepts nothing.
            }
        });
        for (int i = 0; i < 100; i++) {
            reply(10_000);
            outbox.flush();
        }
        assertThat(new ChannelConduit(channel).waitingBytes()).isLessThan(40_000);
    }
}
