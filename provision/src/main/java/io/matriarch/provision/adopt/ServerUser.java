package io.matriarch.provision.adopt;

import io.matriarch.wire.text.ShellWords;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The account of a server, which runs everything that an installation supplies: its scripts, its JVM and their options.
 *
 * @param groups the supplementary group IDs, separated by commas
 * @param isCaller whether this process has the same user ID
 */
record ServerUser(String name, int uid, int gid, String groups, boolean isCaller) {
    /** The PATH of a systemd service. */
    static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int TIMEOUT_SECONDS = 60;
    private static final int MAX_OUTPUT_BYTES = 4 << 20;
    private static final int MAX_LINKS = 40;
    private static final int GROUP_WRITE = 0b10_000;
    private static final int OTHERS_WRITE = 0b10;
    private static final int STICKY = 1 << 9;

    /** The exit code of a script, and its standard output and error. */
    record ScriptResult(int exitCode, String output) {}

    /** Returns the account of a process in /proc. */
    static ServerUser of(Path process) throws TrialException {
        return parse(
                TextFile.owner(process),
                RunningServer.status(process, "Uid"),
                RunningServer.status(process, "Gid"),
                RunningServer.status(process, "Groups"));
    }

    /** Looks up a user by name or ID. {@code group} replaces the primary group unless it is empty. */
    static ServerUser named(String name, String group) throws TrialException {
        String user = ShellWords.quoted(name);
        String gid =
                group.isEmpty() ? "id -g -- " + user : "getent group -- " + ShellWords.quoted(group) + " | cut -d: -f3";
        ScriptResult found = run(List.of(), "id -u -- " + user + " && " + gid + " && id -G -- " + user);
        List<String> ids = found.output().lines().toList();
        // The user of a container often has no name.
        return found.exitCode() == 0 && ids.size() == 3
                ? parse(name, ids.get(0), ids.get(1), ids.get(2))
                : parse(name, name, name, "");
    }

    static String callerId() throws TrialException {
        return run(List.of(), "id -u").output().strip();
    }

    private static ServerUser parse(String name, String uids, String gids, String groups) throws TrialException {
        String uid = uids.split("\\s", -1)[0];
        ServerUser user;
        try {
            user = new ServerUser(
                    name,
                    Integer.parseUnsignedInt(uid),
                    Integer.parseUnsignedInt(gids.split("\\s", -1)[0]),
                    groups.replace(' ', ','),
                    uid.equals(callerId()));
        } catch (NumberFormatException e) {
            throw TrialException.untried(
                    "The server's user '" + name + "' or its group is unknown. Run adopt while ZooKeeper is running.");
        }
        ScriptResult change = user.run("id -u");
        if (!change.output().strip().equals(uid)) {
            throw TrialException.untried("Cannot try the start command as user " + name + ": "
                    + change.output().strip() + ". Run adopt as " + name + ", or as root with setpriv installed.");
        }
        return user;
    }

    /** Starts a shell script as this user, in the root directory and without the environment of this process. */
    Process start(String script) throws IOException {
        return start(wrapper(), script);
    }

    /** Like {@link #start(String)}, and waits for the result. */
    ScriptResult run(String script) throws TrialException {
        return run(wrapper(), script);
    }

    boolean canEnter(Path directory) throws TrialException {
        return run("cd " + ShellWords.quoted(directory)).exitCode() == 0;
    }

    /** A new session keeps the script from typing into the caller's terminal. */
    private List<String> wrapper() {
        return isCaller
                ? List.of()
                : List.of(
                        "setsid",
                        "setpriv",
                        "--reuid=" + Integer.toUnsignedString(uid),
                        "--regid=" + Integer.toUnsignedString(gid),
                        groups.isEmpty() ? "--clear-groups" : "--groups=" + groups,
                        "--inh-caps=-all",
                        "--no-new-privs");
    }

    /** The script goes through a pipe, so that it takes effect after the change of user and its secrets are in no command line. */
    private static Process start(List<String> wrapper, String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "exec " + ShellWords.line(wrapper) + " /bin/sh")
                .directory(new File("/"))
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", SYSTEM_PATH);
        Process process = builder.start();
        // PrintStream ignores a broken pipe. The output has the reason.
        try (PrintStream input = new PrintStream(process.getOutputStream(), false, StandardCharsets.UTF_8)) {
            input.println("{\n" + script + "\n} < /dev/null");
        }
        return process;
    }

    private static ScriptResult run(List<String> wrapper, String script) throws TrialException {
        try {
            Process process = start(wrapper, script);
            FutureTask<ScriptResult> result = new FutureTask<>(() -> {
                byte[] output = process.getInputStream().readNBytes(MAX_OUTPUT_BYTES);
                return new ScriptResult(process.waitFor(), new String(output, StandardCharsets.UTF_8));
            });
            Thread reader = new Thread(result, "matriarch-trial");
            reader.setDaemon(true);
            reader.start();
            try {
                return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } finally {
                if (process.isAlive()) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.toHandle().destroyForcibly();
                }
            }
        } catch (TimeoutException e) {
            throw TrialException.untried("The start script did not finish within " + TIMEOUT_SECONDS
                    + " s. Check the commands in zookeeper-env.sh and java.env.");
        } catch (IOException | ExecutionException e) {
            throw TrialException.untried("Cannot run /bin/sh to try the start command: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw TrialException.untried("The trial start was interrupted.");
        }
    }

    /** Fails if anybody but this user and root can change, replace or create {@code file}. */
    void requireControlOf(Path file) throws TrialException {
        try {
            requireControlOf(file.toAbsolutePath(), file, 0);
        } catch (IOException e) {
            throw TrialException.untried("Cannot find out who may change " + file + ": " + e);
        }
    }

    private void requireControlOf(Path path, Path file, int links) throws IOException, TrialException {
        // In a sticky directory, others can add entries but cannot replace one.
        boolean hasEntry = false;
        for (Path at = path; at != null; at = at.getParent()) {
            if (!Files.exists(at, LinkOption.NOFOLLOW_LINKS)) {
                continue;
            }
            boolean isLink = Files.isSymbolicLink(at);
            int owner = attribute(at, "uid");
            int group = attribute(at, "gid");
            int mode = attribute(at, "mode");
            boolean isShared = (mode & OTHERS_WRITE) != 0 || ((mode & GROUP_WRITE) != 0 && group != 0 && group != gid);
            boolean isOpen = isShared && !isLink && !(hasEntry && (mode & STICKY) != 0);
            if ((owner != 0 && owner != uid) || isOpen || links > MAX_LINKS) {
                throw TrialException.untried("The start command was not tried, because it uses " + file + " as user "
                        + name
                        + ", and another user can change " + at + ". Make " + name + " its owner and only writer"
                        + (uid == 0 ? "." : ", or run adopt while ZooKeeper is running."));
            }
            if (isLink) {
                Path target = at.resolveSibling(Files.readSymbolicLink(at));
                requireControlOf(
                        at.equals(path) ? target : target.resolve(path.subpath(at.getNameCount(), path.getNameCount())),
                        file,
                        links + 1);
            }
            hasEntry = true;
        }
    }

    private static int attribute(Path path, String name) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:" + name, LinkOption.NOFOLLOW_LINKS);
    }
}
