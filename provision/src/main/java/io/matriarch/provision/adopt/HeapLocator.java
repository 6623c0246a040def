package io.matriarch.provision.adopt;

import io.matriarch.provision.check.ServerHeap;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the heap size of an installed server, which usually differs from that of the command that inspects it. */
public final class HeapLocator {
    private static final long SCRIPT_DEFAULT_BYTES = 1000L << 20;

    private HeapLocator() {}

    /** Returns the heap for {@code server --check}. A size in the options of this process takes precedence over the installation. */
    public static ServerHeap forCheck(Path zooCfg) {
        return forCheck(
                zooCfg, Path.of("/"), ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getenv());
    }

    public static ServerHeap forCheck(Path zooCfg, Path root, List<String> arguments, Map<String, String> environment) {
        ServerHeap own = ServerHeap.ofThisProcess();
        JvmOptions given = new JvmOptions();
        arguments.forEach(given::addArgument);
        if (given.maxHeapBytes() > 0 || arguments.stream().anyMatch(option -> option.startsWith("-XX:MaxRAM"))) {
            // Some collectors report less than -Xmx, and the server uses what they report.
            return new ServerHeap(
                    own.bytes(), "the JVM options of this command", Math.max(own.bytes(), given.maxHeapBytes()));
        }
        for (String name : List.of("ZK_SERVER_HEAP", "SERVER_JVMFLAGS")) {
            given.addLine(name + "=" + environment.getOrDefault(name, ""));
        }
        ServerHeap found = heapOf(given, "ZK_SERVER_HEAP or SERVER_JVMFLAGS");
        if (found == null && Files.isRegularFile(zooCfg)) {
            found = installed(
                    RunningServer.of(root.resolve("proc"), zooCfg),
                    SystemSetup.of(root, zooCfg, List.of(root.resolve("etc/default/matriarch"))));
        }
        // Without zkServer.sh, the server gets the heap of this process. The check must not fail if it would run that
        // way.
        return found == null
                ? own
                : new ServerHeap(found.bytes(), found.source(), Math.max(own.bytes(), found.bytes()));
    }

    /** Returns the heap that Matriarch has after the steps that {@code adopt} prints. */
    static ServerHeap forAdoption(@Nullable RunningServer running, SystemSetup setup, StartPlan plan) {
        ServerHeap found = installed(running, setup);
        if (plan.options().maxHeapBytes() != (found == null ? SCRIPT_DEFAULT_BYTES : found.bytes())) {
            found = heapOf(plan.options(), "the start command");
        }
        return found != null
                ? found
                : new ServerHeap(SCRIPT_DEFAULT_BYTES, "the default of zkServer.sh; no -Xmx size was found");
    }

    private static @Nullable ServerHeap installed(@Nullable RunningServer running, SystemSetup setup) {
        return running != null
                ? heapOf(running.options(), "process " + running.pid())
                : heapOf(setup.options(), "the server's startup files");
    }

    private static @Nullable ServerHeap heapOf(JvmOptions options, String source) {
        return options.maxHeapBytes() == 0 ? null : new ServerHeap(options.maxHeapBytes(), source);
    }
}
