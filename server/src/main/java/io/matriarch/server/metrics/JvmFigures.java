package io.matriarch.server.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.matriarch.server.metrics.Family.Amount;
import io.matriarch.server.metrics.Family.Sample;
import io.matriarch.server.metrics.Family.Spread;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Collects JVM and process metrics. The names are those of the standard Prometheus Java client, which ZooKeeper also uses, so existing
 * dashboards work.
 */
public final class JvmFigures {
    private static final Path STATUS = Path.of("/proc/self/status");

    private final List<Family> families = new ArrayList<>();

    private JvmFigures() {}

    /** Reads all JVM and process metrics. This takes about a millisecond. */
    static List<Family> read() {
        JvmFigures jvm = new JvmFigures();
        jvm.memory();
        jvm.garbageCollection();
        jvm.threads(ManagementFactory.getThreadMXBean());
        jvm.classes(ManagementFactory.getClassLoadingMXBean());
        jvm.process(ManagementFactory.getRuntimeMXBean());
        return jvm.families;
    }

    private void gauge(String name, String help, Number value) {
        families.add(Family.gauge(name, help, value));
    }

    private void counter(String name, String help, Number value) {
        families.add(Family.counter(name, help, value));
    }

    private <T> void gauges(String name, String help, String label, Map<String, T> things, ToDoubleFunction<T> value) {
        List<Sample> samples = new ArrayList<>();
        things.forEach(
                (key, thing) -> samples.add(new Sample(Map.of(label, key), new Amount(value.applyAsDouble(thing)))));
        families.add(new Family(name, Family.Type.GAUGE, help, samples));
    }

    private void memory() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        Map<String, MemoryUsage> areas = new LinkedHashMap<>();
        areas.put("heap", memory.getHeapMemoryUsage());
        areas.put("nonheap", memory.getNonHeapMemoryUsage());
        usage("jvm_memory_bytes_", "per area (heap or non-heap)", "area", areas);
        Map<String, MemoryUsage> pools = new LinkedHashMap<>();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = pool.getUsage();
            if (usage != null) {
                pools.put(pool.getName(), usage);
            }
        }
        usage("jvm_memory_pool_bytes_", "per memory pool", "pool", pools);
        Map<String, BufferPoolMXBean> buffers = new LinkedHashMap<>();
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).forEach(each -> buffers.put(each.getName(), each));
        gauges(
                "jvm_buffer_pool_used_bytes",
                "bytes used in an off-heap buffer pool",
                "pool",
                buffers,
                BufferPoolMXBean::getMemoryUsed);
        gauges(
                "jvm_buffer_pool_capacity_bytes",
                "capacity of an off-heap buffer pool, in bytes",
                "pool",
                buffers,
                BufferPoolMXBean::getTotalCapacity);
        gauges(
                "jvm_buffer_pool_used_buffers",
                "buffers in an off-heap buffer pool",
                "pool",
                buffers,
                BufferPoolMXBean::getCount);
    }

    private void usage(String prefix, String help, String label, Map<String, MemoryUsage> usages) {
        gauges(prefix + "used", "used bytes " + help, label, usages, MemoryUsage::getUsed);
        gauges(prefix + "committed", "committed bytes " + help, label, usages, MemoryUsage::getCommitted);
        gauges(prefix + "max", "maximum bytes " + help + "; -1 if unlimited", label, usages, MemoryUsage::getMax);
        gauges(prefix + "init", "initial bytes " + help, label, usages, MemoryUsage::getInit);
    }

    private void garbageCollection() {
        List<Sample> samples = new ArrayList<>();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            Distribution runs = new Distribution(
                    collector.getCollectionCount(),
                    collector.getCollectionTime() / 1000.0,
                    0,
                    0,
                    Distribution.NOTHING.recent());
            samples.add(new Sample(Map.of("gc", collector.getName()), new Spread(runs)));
        }
        families.add(new Family(
                "jvm_gc_collection_seconds",
                Family.Type.TOTALS,
                "time spent in a garbage collector, in seconds",
                samples));
    }

    private void threads(ThreadMXBean threads) {
        gauge("jvm_threads_current", "live threads", threads.getThreadCount());
        gauge("jvm_threads_daemon", "live daemon threads", threads.getDaemonThreadCount());
        gauge("jvm_threads_peak", "peak number of live threads", threads.getPeakThreadCount());
        counter("jvm_threads_started_total", "threads started", threads.getTotalStartedThreadCount());
        gauge("jvm_threads_deadlocked", "deadlocked threads", lengthOf(threads.findDeadlockedThreads()));
        gauge(
                "jvm_threads_deadlocked_monitor",
                "threads deadlocked on object monitors",
                lengthOf(threads.findMonitorDeadlockedThreads()));
        Map<Thread.State, Integer> counts = new EnumMap<>(Thread.State.class);
        for (Thread.State state : Thread.State.values()) {
            counts.put(state, 0);
        }
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds(), 0)) {
            if (thread != null) {
                counts.merge(thread.getThreadState(), 1, Integer::sum);
            }
        }
        Map<String, Integer> states = new LinkedHashMap<>();
        counts.forEach((state, count) -> states.put(state.name(), count));
        gauges("jvm_threads_state", "threads by state", "state", states, Integer::doubleValue);
    }

    private static int lengthOf(long @Nullable [] threads) {
        return threads == null ? 0 : threads.length;
    }

    private void classes(ClassLoadingMXBean classes) {
        gauge("jvm_classes_loaded", "classes currently loaded", classes.getLoadedClassCount());
        counter("jvm_classes_loaded_total", "classes loaded", classes.getTotalLoadedClassCount());
        counter("jvm_classes_unloaded_total", "classes unloaded", classes.getUnloadedClassCount());
    }

    private void process(RuntimeMXBean runtime) {
        Map<String, String> version = new LinkedHashMap<>();
        version.put("version", System.getProperty("java.runtime.version", "unknown"));
        version.put("vendor", System.getProperty("java.vm.vendor", "unknown"));
        version.put("runtime", System.getProperty("java.runtime.name", "unknown"));
        families.add(
                new Family("jvm_info", Family.Type.GAUGE, "Java version", List.of(new Sample(version, new Amount(1)))));
        gauge(
                "process_start_time_seconds",
                "process start time, in seconds since the Unix epoch",
                runtime.getStartTime() / 1000.0);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            counter("process_cpu_seconds_total", "CPU time used, in seconds", unix.getProcessCpuTime() / 1e9);
            gauge("process_open_fds", "open file descriptors", unix.getOpenFileDescriptorCount());
            gauge("process_max_fds", "maximum number of open file descriptors", unix.getMaxFileDescriptorCount());
        }
        memoryOfProcess();
    }

    private void memoryOfProcess() {
        List<String> lines;
        try {
            lines = Files.readAllLines(STATUS);
        } catch (IOException e) {
            return; // the file exists only on Linux
        }
        for (String line : lines) {
            String[] words = line.split("\\s+", 3);
            if (words[0].equals("VmSize:")) {
                gauge("process_virtual_memory_bytes", "virtual memory size, in bytes", Long.parseLong(words[1]) * 1024);
            } else if (words[0].equals("VmRSS:")) {
                gauge(
                        "process_resident_memory_bytes",
                        "resident memory size, in bytes",
                        Long.parseLong(words[1]) * 1024);
            }
        }
    }
}
