package org.apache.zookeeper.server;

import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compat: the main class of zkCleanup.sh and cron jobs, with ZooKeeper's arguments, output and exit codes. It is safe to run while a
 * server uses the directories, because it deletes only files that recovery no longer needs.
 */
public final class PurgeTxnLog {
    private static final int EXIT_WRONG = 1;

    private PurgeTxnLog() {}

    /** {@code main DATA_LOG_DIR [DATA_DIR] -n COUNT} */
    public static void main(String[] arguments) throws IOException {
        int option = arguments.length - 2;
        if (option < 1 || option > 2 || !arguments[option].equals("-n")) {
            refuse("the last two arguments must be -n and a number, and one or two directories come before");
        }
        for (int i = 0; i < option; i++) {
            if (!Files.isDirectory(Path.of(arguments[i]))) {
                refuse("Path '" + Path.of(arguments[i]).toAbsolutePath() + "' does not exist.");
            }
        }
        String count = arguments[option + 1];
        if (!count.matches("[0-9]{1,9}") || Integer.parseInt(count) < Purge.MIN_RETAINED) {
            refuse("'" + count + "': count should be greater than or equal to " + Purge.MIN_RETAINED);
        }
        purge(arguments[option - 1], arguments[0], Integer.parseInt(count));
    }

    private static void purge(String dataDir, String logDir, int retained) throws IOException {
        StorageOptions options = StorageOptions.in(dataDir).withLogDir(logDir);
        Purge purge = new Purge(new RealFileSystem(), options, retained);
        Purge.Plan plan = purge.plan();
        plan.broken().forEach(path -> System.err.println("cannot be read, and does not count as kept: " + path));
        plan.removable().forEach(path -> System.out.println("Removing file: " + path));
        purge.perform(plan);
    }

    private static void refuse(String why) {
        System.err.println(why);
        System.out.println("Usage:");
        System.out.println("PurgeTxnLog dataLogDir [snapDir] -n count");
        System.out.println("\tdataLogDir -- path to the txn log directory");
        System.out.println("\tsnapDir -- path to the snapshot directory; default: dataLogDir");
        System.out.println("\tcount -- the number of snapshots to keep, at least " + Purge.MIN_RETAINED);
        System.exit(EXIT_WRONG);
    }
}
