package io.matriarch.server.rehearsal;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returns the memory that the warm-up has touched to the operating system. A JVM that lacks one of the means keeps that part. */
final class UnusedMemory {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedMemory.class);
    private static final String PERIODIC_GC = "G1PeriodicGCInterval";
    /** G1 reads the option once per second. */
    private static final long PERIODIC_GC_WAIT_MILLIS = 2_500;
    /** The JVM frees the compilers' pooled memory at this interval. */
    private static final long COMPILER_POOL_MILLIS = 5_000;

    private UnusedMemory() {}

    /** Blocks for a few seconds. */
    static void release() throws InterruptedException {
        try {
            shrinkHeap();
            TimeUnit.MILLISECONDS.sleep(COMPILER_POOL_MILLIS - PERIODIC_GC_WAIT_MILLIS);
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            null,
                            null);
        } catch (JMException | IllegalArgumentException unsupported) {
            LOG.debug("this JVM does not release unused memory", unsupported);
        }
    }

    /** Unlike {@code System.gc()}, G1's periodic collection shrinks the heap without a pause that grows with the tree. */
    private static void shrinkHeap() throws InterruptedException {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (vm == null || !vm.getVMOption(PERIODIC_GC).getValue().equals("0")) {
            return;
        }
        vm.setVMOption(PERIODIC_GC, "1000");
        try {
            TimeUnit.MILLISECONDS.sleep(PERIODIC_GC_WAIT_MILLIS);
        } finally {
            vm.setVMOption(PERIODIC_GC, "0");
        }
    }
}
