package org.apache.zookeeper.server;

import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.text.DateFormat;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * Compat: the main class of zkCleanup.sh and cron jobs, with ZooKeeper's arguments, output and exit codes. It is safe to run while a
 * server uses the directories, because it deletes only files that recovery no longer needs.
 */
public class PurgeTxnLog {
    private static final String USAGE = """
            Usage:
            PurgeTxnLog dataLogDir [snapDir] -n count
            \tdataLogDir -- path to the txn log directory
            \tsnapDir -- path to the snapshot directory
            \tcount -- the number of old snaps/logs you want to keep, value should be greater than or equal to 3
            """;

    /** {@code main DATA_LOG_DIR [DATA_DIR] -n COUNT} */
    public static void main(String[] arguments) throws IOException {
        int option = arguments.length - 2;
        try {
            if (option == 1 || option == 2) {
                File logDir = existing(arguments[0]);
                File dataDir = existing(arguments[option - 1]);
                int retained = checked(Integer.parseInt(arguments[option + 1]));
                if (arguments[option].equals("-n")) {
                    purge(logDir, dataDir, retained);
                    return;
                }
            }
        } catch (NumberFormatException e) {
            System.err.println("'" + arguments[option + 1] + "' can not be parsed to integer.");
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
        }
        System.out.print(USAGE);
        ServiceUtils.requestSystemExit(ExitCode.UNEXPECTED_ERROR.getValue());
    }

    /**
     * Deletes all but the newest snapshots and the logs that they need. HBase calls this through {@link DatadirCleanupManager}.
     *
     * @param retained the number of valid snapshots to keep, at least 3
     */
    public static void purge(File logDir, File dataDir, int retained) throws IOException {
        String objection = BackupGuard.objection(dataDir.toPath(), logDir.toPath());
        if (objection != null) {
            throw new IllegalArgumentException(objection + ".");
        }
        StorageOptions options = StorageOptions.in(dataDir.getPath()).withLogDir(logDir.getPath());
        Purge purge = new Purge(new RealFileSystem(), options, checked(retained));
        File logs = new File(logDir, "version-2");
        File snapshots = new File(dataDir, "version-2");
        if (!logs.exists() || !snapshots.exists()) {
            // Deviation: ZooKeeper creates the directories, possibly with an owner that locks the server out.
            return;
        }
        if (!Files.isSameFile(logs.toPath(), snapshots.toPath())
                && (contains(logs, "snapshot.") || contains(snapshots, "log."))) {
            throw new IOException("Expected only transaction logs in " + logs + " and only snapshots in " + snapshots
                    + ". Pass dataLogDir first and dataDir second.");
        }
        Purge.Plan plan = purge.plan();
        plan.broken().forEach(path -> System.err.println("cannot be read, and does not count as kept: " + path));
        DateFormat dates = DateFormat.getDateTimeInstance();
        for (String path : plan.removable()) {
            System.out.println("Removing file: " + dates.format(new File(path).lastModified()) + "\t" + path);
        }
        purge.perform(plan);
    }

    private static boolean contains(File directory, String prefix) {
        String[] names = directory.list((parent, name) -> name.startsWith(prefix));
        return names != null && names.length > 0;
    }

    private static File existing(String path) {
        File directory = new File(path);
        if (path.isEmpty() || !directory.isDirectory()) {
            throw new IllegalArgumentException("Path '" + directory.getAbsolutePath() + "' does not exist. ");
        }
        return directory;
    }

    private static int checked(int retained) {
        if (retained < Purge.MIN_RETAINED) {
            throw new IllegalArgumentException("count should be greater than or equal to " + Purge.MIN_RETAINED);
        }
        return retained;
    }
}
