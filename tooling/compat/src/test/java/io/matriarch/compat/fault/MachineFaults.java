package io.matriarch.compat.fault;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * What is wrong with the machine of a process that is started behind {@link #words}: its wall clock, its forces. It can be changed while
 * the process runs. {@code machine_faults.c} does it, a library that stands between the process and the C library; the test is skipped
 * where that cannot be compiled or loaded.
 */
public final class MachineFaults {
    private static final Path SOURCE = Path.of("src", "test", "native", "machine_faults.c");
    private static final int SIZE_BYTES = 32;
    private static final int CLOCK_AHEAD_NANOS = 0;
    private static final int FORCE_DELAY_MILLIS = 8;
    private static final int FORCE_ERRNO = 16;
    private static final int FORCES = 24;

    /** EIO: what a broken disk answers. */
    private static final int INPUT_OUTPUT_ERROR = 5;

    private final Path library;
    private final Path file;
    private final MappedByteBuffer numbers;

    private MachineFaults(Path library, Path file, MappedByteBuffer numbers) {
        this.library = library;
        this.file = file;
        this.numbers = numbers;
    }

    /** A sound machine, whose files are in this directory; it is made if missing. */
    public static MachineFaults in(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path library = directory.resolve("machine_faults.so").toAbsolutePath();
        assumeTrue(ProcessCommand.find("cc").isPresent(), "needs a C compiler");
        ProcessResult compiled = ProcessCommand.of("cc", "-shared", "-fPIC", "-O1", "-o", library.toString())
                .arguments(SOURCE.toAbsolutePath().toString(), "-ldl", "-pthread")
                .run();
        assumeTrue(compiled.exitCode() == 0, compiled::toString);
        return using(library, directory);
    }

    /** Like {@link #in}, with a library that is already compiled, and an existing directory. */
    public static MachineFaults using(Path library, Path directory) throws IOException {
        Path file = directory.resolve("machine_faults").toAbsolutePath();
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MappedByteBuffer numbers = channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE_BYTES);
            numbers.order(ByteOrder.nativeOrder());
            return new MachineFaults(library, file, numbers);
        }
    }

    /** What stands before a command that shall suffer from them. */
    public List<String> words() {
        return List.of("env", "LD_PRELOAD=" + library, "MACHINE_FAULTS=" + file);
    }

    /** The wall clock jumps to where it is so far ahead of the real one; negative: behind. */
    public void clockAhead(Duration ahead) {
        numbers.putLong(CLOCK_AHEAD_NANOS, ahead.toNanos());
    }

    /** From now on each force takes so much longer; those that wait already end. */
    public void forceTakes(Duration longer) {
        numbers.putLong(FORCE_DELAY_MILLIS, longer.toMillis());
    }

    /** Each force fails with an input/output error from now on. */
    void forceFails() {
        numbers.putLong(FORCE_ERRNO, INPUT_OUTPUT_ERROR);
    }

    /** The disk does what it should again. */
    void mend() {
        numbers.putLong(FORCE_ERRNO, 0);
        forceTakes(Duration.ZERO);
    }

    /** How many forces were asked for so far: none if the library is not there. */
    long forces() {
        return numbers.getLong(FORCES);
    }
}
