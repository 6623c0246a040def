package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.SoakProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A {@link CandidateProcess}, whose output goes to the {@link LeadershipHistory}. */
final class LibraryHost extends CandidateHost {
    private static final int RESPONSE_SECONDS = 30;
    private static final long CLOCK_DIFFERENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final SoakProcess process;
    private final BlockingQueue<Size> sizes = new LinkedBlockingQueue<>();

    LibraryHost(String name, int candidates, SoakSettings settings, List<Integer> ports, LeadershipHistory history) {
        super(name, ports, history);
        ProcessCommand command = ProcessCommand.java(CandidateProcess.class, "-Xmx96m")
                // A JVM does not start if such a variable selects a second collector.
                .withoutEnv(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")::contains)
                .arguments(
                        connectString(),
                        Soak.PATH,
                        name,
                        Integer.toString(candidates),
                        Integer.toString(settings.timeoutMillis()),
                        Boolean.toString(settings.ignoresLeases()));
        process = new SoakProcess(name, command, settings.run().directory());
    }

    @Override
    SoakProcess process() {
        return process;
    }

    @Override
    void start() {
        process.start(this::handleLine);
    }

    @Override
    void kill() {
        super.kill();
        // The sockets of a killed process close, so the proxies must close their server connections too.
        breakConnections();
    }

    @Override
    void resign() {
        process.send("resign");
    }

    @Override
    Size size() throws InterruptedException {
        process.send("size");
        Size size = sizes.poll(RESPONSE_SECONDS, TimeUnit.SECONDS);
        if (size == null) {
            throw new IllegalStateException(this + " did not respond");
        }
        return size;
    }

    private void handleLine(String line) {
        if (!line.endsWith(CandidateProcess.END)) {
            return;
        }
        String[] words =
                line.substring(0, line.length() - CandidateProcess.END.length()).split(" ", 5);
        switch (words[0]) {
            case "hello" -> compareClock(Long.parseLong(words[1]));
            case "leads" ->
                history.leads(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
            case "ceased" -> history.ceased(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]), words[4]);
            case "size" -> sizes.add(new Size(Long.parseLong(words[1]), Integer.parseInt(words[2])));
            default -> history.cannotJudge(this + " printed an unknown line: " + line);
        }
    }

    private void compareClock(long nanos) {
        if (Math.abs(System.nanoTime() - nanos) > CLOCK_DIFFERENCE_NANOS) {
            history.cannotJudge("the processes on this machine do not share System.nanoTime");
        }
    }
}
