package io.matriarch.server.metrics;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.matriarch.core.tree.HeapLayout;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the layout and the live size of this JVM's heap. It never starts a collection. */
final class JvmHeap {
    /** The collectors that stop the application and visit the whole heap. The results of all others include garbage. */
    private static final Set<String> FULL_COLLECTORS = Set.of("G1 Old Generation", "MarkSweepCompact", "PS MarkSweep");

    private final List<GarbageCollectorMXBean> collectors =
            ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
                    .filter(collector -> FULL_COLLECTORS.contains(collector.getName()))
                    .toList();

    /** Returns the standard layout on a JVM that does not have HotSpot's options. */
    static HeapLayout layout() {
        try {
            HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            if (vm == null) {
                return HeapLayout.STANDARD;
            }
            long regionBytes = HeapLayout.STANDARD.regionBytes();
            if (isOn(vm, "UseG1GC")) {
                regionBytes = Long.parseLong(vm.getVMOption("G1HeapRegionSize").getValue());
            } else if (isOn(vm, "UseSerialGC") || isOn(vm, "UseParallelGC")) {
                regionBytes = 0;
            }
            return new HeapLayout(isOn(vm, "UseCompressedOops"), regionBytes);
        } catch (IllegalArgumentException unknownOption) {
            return HeapLayout.STANDARD;
        }
    }

    private static boolean isOn(HotSpotDiagnosticMXBean vm, String option) {
        return Boolean.parseBoolean(vm.getVMOption(option).getValue());
    }

    long fullCollections() {
        return collectors.isEmpty() ? 0 : collectors.get(0).getCollectionCount();
    }

    /** The heap use after the last full collection; 0 if there was none. */
    long liveBytes() {
        GcInfo last = collectors.isEmpty() ? null : collectors.get(0).getLastGcInfo();
        Map<String, MemoryUsage> after = last == null ? Map.of() : last.getMemoryUsageAfterGc();
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = after.get(pool.getName());
            bytes += usage != null && pool.getType() == MemoryType.HEAP ? usage.getUsed() : 0;
        }
        return bytes;
    }
}
