package io.matriarch.bench.compare;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The user and kernel CPU time of an ensemble's processes.
 * @param compilerNanos the part that JIT compiler threads used; 0 without Linux's {@code /proc}
 */
record CpuTime(long totalNanos, long compilerNanos) {
    /** Keeps idle compiler threads alive, because the time of an exited thread cannot be attributed. */
    static final String JVM_FLAG = "-XX:-UseDynamicNumberOfCompilerThreads";

    static final boolean SEPARATES_COMPILERS = Files.exists(Path.of("/proc/self/schedstat"));

    static CpuTime of(EnsembleProcess ensemble) throws IOException {
        long compilerNanos = 0;
        if (SEPARATES_COMPILERS) {
            for (ServerProcess server : ensemble.servers()) {
                compilerNanos += compilerNanosIn(Path.of("/proc", Long.toString(server.pid()), "task"));
            }
        }
        return new CpuTime(ensemble.cpuTime().toNanos(), compilerNanos);
    }

    static long compilerNanosIn(Path taskDirectory) throws IOException {
        long nanos = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(taskDirectory)) {
            for (Path thread : threads) {
                if (isCompiler(thread)) {
                    nanos += Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
                }
            }
        }
        return nanos;
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip().matches("C[12] Compiler.*");
        } catch (IOException exited) {
            return false;
        }
    }

    CpuTime since(CpuTime earlier) {
        return new CpuTime(totalNanos - earlier.totalNanos, compilerNanos - earlier.compilerNanos);
    }

    /** Returns the time of all other threads, including the garbage collector's. */
    long servingNanos() {
        return totalNanos - compilerNanos;
    }

    double compilerShare() {
        return (double) compilerNanos / Math.max(1, totalNanos);
    }
}
