package io.matriarch.provision.adopt;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The system configuration related to an installation: its service, JVM options, cleanup jobs and logging.
 *
 * @param service the name of the systemd unit or init script; null if there is none
 * @param unit the unit file; null if there is none
 * @param options the JVM options in the files that the scripts and the service read
 * @param outerOptions those of them that come from files which zkServer.sh does not read
 * @param optionFiles the files that set at least one of these options
 * @param cronJobs the file and line of each cron job that purges ZooKeeper's files
 * @param logFiles ZooKeeper's Log4j configuration files
 */
public record SystemSetup(
        @Nullable String service,
        @Nullable Path unit,
        @Nullable ServiceUnit unitSettings,
        JvmOptions options,
        JvmOptions outerOptions,
        List<Path> optionFiles,
        List<String> cronJobs,
        List<Path> logFiles) {
    private static final Pattern STARTS_SERVER =
            Pattern.compile("ExecStart=.*(zkServer|QuorumPeerMain|zookeeper-server-start|/etc/init\\.d/zookeeper).*");

    private static final Pattern SCRIPT_IN_UNIT = Pattern.compile("^ExecStart=.*?(/[\\w./-]*/zkServer\\.sh)");

    private static final Pattern IS_JOB =
            Pattern.compile("zkCleanup|PurgeTxnLog|zookeeper.*(snapshot|version-2|log\\.)");
    private static final List<String> UNIT_DIRECTORIES =
            List.of("etc/systemd/system", "run/systemd/system", "usr/lib/systemd/system", "lib/systemd/system");
    private static final List<String> CRON_FILES = List.of("etc/crontab");
    private static final List<String> CRON_DIRECTORIES = List.of(
            "etc/cron.d",
            "etc/cron.hourly",
            "etc/cron.daily",
            "etc/cron.weekly",
            "etc/cron.monthly",
            "var/spool/cron",
            "var/spool/cron/crontabs");
    private static final Pattern LOG_FILE = Pattern.compile("log4j2?.*\\.(properties|xml)");

    /** Inspects the directory of {@code zooCfg} and the system files under {@code root}. Options in {@code moreFiles} take precedence. */
    static SystemSetup of(Path root, Path zooCfg, List<Path> moreFiles) {
        Path conf = Objects.requireNonNull(zooCfg.toAbsolutePath().getParent());
        List<Path> readByScripts = new ArrayList<>(List.of(
                conf.resolve("zookeeper-env.sh"),
                conf.resolve("java.env"),
                conf.resolve("environment"),
                root.resolve("etc/default/zookeeper"),
                root.resolve("etc/sysconfig/zookeeper")));
        Path unit = unit(root);
        ServiceUnit unitSettings = unit == null ? null : new ServiceUnit(root, unit);
        if (unitSettings != null) {
            readByScripts.removeAll(unitSettings.files());
            readByScripts.addAll(unitSettings.files());
        }
        readByScripts.addAll(moreFiles);
        JvmOptions options = new JvmOptions();
        List<Path> optionFiles = new ArrayList<>();
        JvmOptions outerOptions = new JvmOptions();
        for (Path file : readByScripts) {
            List<String> lines = TextFile.settings(file);
            JvmOptions own = new JvmOptions();
            lines.forEach(own::addLine);
            lines.forEach(options::addLine);
            if (!file.endsWith("zookeeper-env.sh") && !file.endsWith("java.env")) {
                lines.forEach(outerOptions::addLine);
            }
            if (!own.isEmpty()) {
                optionFiles.add(file);
            }
        }
        return new SystemSetup(
                service(root, unit),
                unit,
                unitSettings,
                options,
                outerOptions,
                optionFiles,
                cronJobs(root),
                logFiles(conf));
    }

    /** Returns the path of zkServer.sh in the unit's ExecStart line; null if the unit does not use the script. */
    @Nullable
    String scriptInUnit() {
        if (unit == null) {
            return null;
        }
        for (String line : TextFile.settings(unit)) {
            Matcher matcher = SCRIPT_IN_UNIT.matcher(line);
            if (matcher.find()) {
                return matcher.group(1);
            }
        }
        return null;
    }

    private static @Nullable Path unit(Path root) {
        for (String directory : UNIT_DIRECTORIES) {
            for (Path file : TextFile.entries(root.resolve(directory))) {
                boolean isUnit = file.toString().endsWith(".service");
                if (isUnit
                        && TextFile.settings(file).stream()
                                .anyMatch(line -> STARTS_SERVER.matcher(line).matches())) {
                    return file;
                }
            }
        }
        return null;
    }

    private static @Nullable String service(Path root, @Nullable Path unit) {
        if (unit != null) {
            return unit.getFileName().toString().replaceAll("\\.service$", "");
        }
        return Files.isRegularFile(root.resolve("etc/init.d/zookeeper")) ? "zookeeper" : null;
    }

    private static List<String> cronJobs(Path root) {
        List<Path> tables =
                new ArrayList<>(CRON_FILES.stream().map(root::resolve).toList());
        CRON_DIRECTORIES.forEach(directory -> tables.addAll(TextFile.entries(root.resolve(directory))));
        List<String> jobs = new ArrayList<>();
        for (Path table : tables) {
            List<String> lines = TextFile.lines(table);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i).strip();
                if (!line.startsWith("#") && IS_JOB.matcher(line).find()) {
                    jobs.add(table + ":" + (i + 1));
                }
            }
        }
        return jobs;
    }

    private static List<Path> logFiles(Path conf) {
        return TextFile.entries(conf).stream()
                .filter(file -> LOG_FILE.matcher(file.getFileName().toString()).matches())
                .toList();
    }
}
