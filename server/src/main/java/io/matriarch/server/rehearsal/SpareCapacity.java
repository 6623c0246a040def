package io.matriarch.server.rehearsal;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** A measurement of the resources that a round of the {@link JitWarmUp} needs. CPU use is a fraction, or negative if it is unknown. */
record SpareCapacity(int processors, long freeHeapBytes, long nonHeapBytes, double ownCpu, double hostCpu) {
    private static final long SAMPLE_MILLIS = 300;
    /** A round needs memory that the heap ledger does not know of. */
    private static final long MIN_FREE_HEAP_BYTES = 128L << 20;
    /** The memory limit less the maximum heap. The compilers must not push a small container over its limit. */
    private static final long MIN_NON_HEAP_BYTES = 256L << 20;
    /** Of one CPU. It includes the compilers, so a round also waits until they have finished the work of the previous one. */
    private static final double MAX_OWN_CPU = 0.25;
    /** Of all CPUs, or of the container's limit. */
    private static final double MAX_HOST_CPU = 0.8;

    /** Blocks for the duration of the sample. */
    static SpareCapacity measure() throws InterruptedException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long cpuNanos = system.getProcessCpuTime();
        // Each call reports the load since the previous one.
        var unused = system.getCpuLoad();
        TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
        Runtime jvm = Runtime.getRuntime();
        return new SpareCapacity(
                jvm.availableProcessors(),
                jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory(),
                system.getTotalMemorySize() - jvm.maxMemory(),
                (system.getProcessCpuTime() - cpuNanos) / (double) TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS),
                system.getCpuLoad());
    }

    /** With a limit of one CPU or less, a round would delay the real server. */
    boolean isEnough() {
        return processors > 1
                && freeHeapBytes >= MIN_FREE_HEAP_BYTES
                && nonHeapBytes >= MIN_NON_HEAP_BYTES
                && ownCpu <= MAX_OWN_CPU
                && hostCpu <= MAX_HOST_CPU;
    }
}
