package io.matriarch.compat.fault;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A file system of few megabytes on a directory, seen only by processes that are started behind {@link #words}. It lives as long as a
 * process that holds its namespaces, and that as long as this JVM.
 */
final class SmallDisk implements AutoCloseable {
    private static final int BOUND_SECONDS = 30;
    private static final String FILLER = "filler";

    private final Path directory;
    private final ChildProcess holder;

    private SmallDisk(Path directory, ChildProcess holder) {
        this.directory = directory;
        this.holder = holder;
    }

    /**
     * Lays one over a directory that has one file; what that file holds is there again. The test is skipped where users may not make
     * namespaces.
     */
    static SmallDisk over(Path directory, String file, int megabytes) throws IOException {
        String text = Files.readString(directory.resolve(file)).strip();
        String script = "mount -t tmpfs -o size=" + megabytes + "m none '" + directory + "' && echo " + text + " > '"
                + directory.resolve(file) + "' && echo ready && exec cat";
        assumeTrue(ProcessCommand.find("unshare").isPresent(), "needs unshare");
        ChildProcess holder =
                ProcessCommand.of("unshare", "-rm", "sh", "-c", script).start();
        String answer = holder.reader().readLine();
        assumeTrue("ready".equals(answer), "no file system can be mounted in a namespace of ours: " + answer);
        return new SmallDisk(directory, holder);
    }

    /** What stands before a command that shall see it. */
    List<String> words() {
        return List.of("nsenter", "-t", Long.toString(holder.pid()), "-U", "-m", "--preserve-credentials", "--");
    }

    /** Leaves no byte. */
    void fill() {
        run("cat /dev/zero > '" + directory.resolve(FILLER) + "' 2> /dev/null; true");
    }

    /** Gives the space back. */
    void free() {
        run("rm '" + directory.resolve(FILLER) + "'");
    }

    private void run(String script) {
        ProcessCommand.shell(script)
                .wrappedIn(words())
                .run(Duration.ofSeconds(BOUND_SECONDS))
                .checked();
    }

    @Override
    public void close() {
        holder.close();
    }
}
