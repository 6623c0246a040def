package io.matriarch.bench.soak.endurance;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A Java agent that leaks one portion of a resource for each byte that {@link PlantedLeaks} sends. It runs in a process of the product,
 * so it is a single class that uses only the JDK.
 */
public final class LeakAgent implements Runnable {
    private static final int HEAP_BYTES = 2 << 20;
    private static final int NATIVE_BYTES = 24 << 20;
    private static final int HANDLES = 8;
    private static final int LOG_LINES = 100;

    private final String measure;
    private final int port;
    private final Path home;
    private final List<Object> leaked = new ArrayList<>();
    private int portions;

    private LeakAgent(String measure, int port, Path home) {
        this.measure = measure;
        this.port = port;
        this.home = home;
    }

    /** Starts the agent. The options are the measure, the port of the harness and the process's directory, separated by commas. */
    public static void agentmain(String options) {
        String[] fields = options.split(",", 3);
        start(new LeakAgent(fields[0], Integer.parseInt(fields[1]), Path.of(fields[2])));
    }

    @Override
    public void run() {
        try (Socket harness = new Socket(InetAddress.getLoopbackAddress(), port)) {
            while (harness.getInputStream().read() >= 0) {
                leak();
                harness.getOutputStream().write(0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void leak() throws IOException {
        portions++;
        switch (measure) {
            case "live_heap" -> leaked.add(new byte[HEAP_BYTES]);
            case "resident_memory" -> leaked.add(ByteBuffer.allocateDirect(NATIVE_BYTES));
            case "threads" -> IntStream.range(0, HANDLES).forEach(i -> start(LeakAgent::waitForever));
            case "descriptors" -> {
                for (int i = 0; i < HANDLES; i++) {
                    leaked.add(new FileInputStream("/dev/null"));
                }
            }
            case "log_lines" -> System.err.print("a planted line\n".repeat(portions * portions * LOG_LINES));
            case "files" -> Files.createFile(home.resolve("data/planted." + portions));
            default -> throw new IllegalArgumentException("cannot leak " + measure);
        }
    }

    private static void waitForever() {
        while (true) {
            LockSupport.park();
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "planted");
        thread.setDaemon(true);
        thread.start();
    }
}
