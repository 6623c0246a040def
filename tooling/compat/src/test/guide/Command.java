package app;

/** The program that {@code elect} runs. */
public final class Command {
    public static void main(String[] arguments) throws InterruptedException {
        // The soak cannot find a command that has outlived elect.
        ProcessHandle.of(Long.parseLong(System.getenv("SOAK_PID")))
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        new Ledger(Ledger.pool(4)).keepWriting(Long.parseLong(System.getenv("MATRIARCH_FENCING_TOKEN")));
    }
}
