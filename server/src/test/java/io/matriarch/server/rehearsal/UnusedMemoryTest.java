package io.matriarch.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

@VerifyTier
class UnusedMemoryTest {
    private final AtomicReference<Object> root = new AtomicReference<>();

    @Test
    void aSmallServerFreesPromotedGarbage() {
        root.set(new Object());
        WeakReference<Object> promoted = new WeakReference<>(root.get());
        System.gc();
        root.set(null);

        UnusedMemory.shrinkHeap(1_000, 100_000);

        assertThat(promoted.get()).isNull();
    }

    @Test
    void aServerWithManyOrLargeZnodesIsNotPaused() {
        assertThat(UnusedMemory.shrinkHeap(1_000_000, 100_000)).isFalse();
        assertThat(UnusedMemory.shrinkHeap(2_000, 2_000L << 20)).isFalse();
    }
}
