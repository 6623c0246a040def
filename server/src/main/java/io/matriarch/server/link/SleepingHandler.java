package io.matriarch.server.link;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;

/**
 * Lets the event loop sleep until a timer is due, at the cost of timers that fire up to a millisecond late. Netty's NIO handler rounds
 * sleeps to the nearest millisecond and polls the selector for the remainder. On an idle server it does so 2,300 times per second, which
 * takes CPU time from other processes.
 */
final class SleepingHandler implements IoHandler {
    private static final long ALMOST_HALF_A_MILLISECOND = 499_999;

    private final IoHandler nio;

    private SleepingHandler(IoHandler nio) {
        this.nio = nio;
    }

    static IoHandlerFactory factory(IoHandlerFactory nio) {
        return executor -> new SleepingHandler(nio.newHandler(executor));
    }

    @Override
    public int run(IoHandlerContext runner) {
        return nio.run(new RoundedUp(runner));
    }

    @Override
    public void initialize() {
        nio.initialize();
    }

    @Override
    public void prepareToDestroy() {
        nio.prepareToDestroy();
    }

    @Override
    public void destroy() {
        nio.destroy();
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return nio.register(handle);
    }

    @Override
    public void wakeup() {
        nio.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return nio.isCompatible(type);
    }

    /** Wraps the loop's context so that Netty's rounding to the nearest millisecond always rounds delays up. */
    private record RoundedUp(IoHandlerContext loop) implements IoHandlerContext {
        @Override
        public boolean canBlock() {
            return loop.canBlock();
        }

        @Override
        public long delayNanos(long nowNanos) {
            long delay = loop.delayNanos(nowNanos);
            return delay <= 0 ? delay : delay + ALMOST_HALF_A_MILLISECOND;
        }

        @Override
        public long deadlineNanos() {
            return loop.deadlineNanos();
        }

        @Override
        public void reportActiveIoTime(long nanos) {
            loop.reportActiveIoTime(nanos);
        }

        @Override
        public boolean shouldReportActiveIoTime() {
            return loop.shouldReportActiveIoTime();
        }
    }
}
