package io.matriarch.cli.shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** The registry of all shell commands. */
final class Verbs {
    /**
     * One command.
     *
     * @param synopsis the usage line for help, from which completion also takes the options
     * @param what a one-sentence description
     * @param verb creates an instance for each invocation
     */
    record Entry(String name, String synopsis, String what, Supplier<Verb> verb) {
        /** Returns the option names in the synopsis. */
        List<String> options() {
            List<String> options = new ArrayList<>();
            for (String word : synopsis.split("[\\s\\[\\]|]+")) {
                if (word.startsWith("-")) {
                    options.add(word);
                }
            }
            return options;
        }

        /** Returns whether the command takes a znode path. */
        boolean takesPath() {
            return synopsis.contains(" PATH") || synopsis.contains("[PATH]");
        }
    }

    private static final Map<String, Entry> ALL = new LinkedHashMap<>();
    /** Alternative command names, including old ones from zkCli. */
    private static final Map<String, String> ALIASES =
            Map.of("rmr", "deleteall", "exit", "quit", "?", "help", "addwatch", "addWatch");

    private Verbs() {}

    static {
        add(
                "ls",
                "ls [-s] [-w] [-R] PATH",
                "List children; -s with Stat, -w watch, -R recursive.",
                ReadCommands.Ls::new);
        add("ls2", "ls2 [-w] [-R] PATH", "The old name of ls -s.", ReadCommands.Ls::withStat);
        add(
                "get",
                "get [-s] [-w] [-b] [-x] PATH",
                "Show data; -s with Stat, -w watch, -b as base64, -x as hex dump.",
                ReadCommands.Get::new);
        add("stat", "stat [-w] PATH", "Show the Stat; -w watch.", ReadCommands.ShowStat::new);
        add(
                "getAllChildrenNumber",
                "getAllChildrenNumber PATH",
                "Count all descendants.",
                ReadCommands.CountBelow::new);
        add(
                "du",
                "du [-n COUNT] PATH",
                "Show the largest subtrees; -n how many (default 10).",
                SubtreeCommands.Usage::new);
        add(
                "getEphemerals",
                "getEphemerals [PATH]",
                "List this session's ephemeral znodes.",
                ReadCommands.Ephemerals::new);
        add(
                "create",
                "create [-s] [-e] [-c] [-t TTL] PATH [DATA] [ACL]",
                "Create a znode; -s sequential, -e ephemeral, -c container, -t TTL, such as 30s.",
                WriteCommands.Create::new);
        add(
                "set",
                "set [-s] [-v VERSION] [-b] PATH DATA",
                "Replace data; -s with Stat, -v expected version, -b DATA is base64.",
                WriteCommands.Overwrite::new);
        add("delete", "delete [-v VERSION] PATH", "Delete a znode; -v expected version.", WriteCommands.Delete::new);
        add(
                "deleteall",
                "deleteall [-b BATCH] PATH",
                "Delete a znode and its descendants; -b batch size.",
                SubtreeCommands.DeleteAll::new);
        add("export", "export [-o] PATH FILE", "Save a subtree with its ACLs as JSON; -o overwrite FILE.", Export::new);
        add(
                "import",
                "import [-n] [-o|-k] [-s|-S] [-a ACL] FILE [PATH]",
                "Load an export; -n dry run, -o overwrite or -k keep znodes, -a other ACL.",
                Import::new);
        add("sync", "sync PATH", "Wait until this server has caught up with the leader.", WriteCommands.Sync::new);
        add("getAcl", "getAcl [-s] PATH", "Show the ACL; -s with Stat.", AclCommands.GetAcl::new);
        add(
                "setAcl",
                "setAcl [-s] [-v VERSION] [-R] PATH ACL",
                "Replace the ACL; -s with Stat, -v expected ACL version, -R recursive.",
                AclCommands.SetAcl::new);
        add("addauth", "addauth SCHEME [AUTH]", "Authenticate this session.", AclCommands.AddAuth::new);
        add("whoami", "whoami", "Show this session's authenticated identities.", AclCommands.WhoAmI::new);
        add(
                "addWatch",
                "addWatch [-m MODE] PATH",
                "Add a watch; MODE is PERSISTENT or PERSISTENT_RECURSIVE (default).",
                WatchCommands.AddWatch::new);
        add(
                "removewatches",
                "removewatches [-c|-d|-a|-p|-r] [-l] PATH",
                "Remove child, data, any, persistent or recursive watches; -l also offline.",
                WatchCommands.RemoveWatches::new);
        add(
                "printwatches",
                "printwatches [on|off]",
                "Turn printing of watch events on or off.",
                WatchCommands.PrintWatches::new);
        add(
                "setquota",
                "setquota -n|-b|-N|-B VALUE PATH",
                "Limit znodes (-n, hard -N) or bytes (-b, hard -B).",
                QuotaCommands.SetQuota::new);
        add("listquota", "listquota PATH", "Show the quota and current usage.", QuotaCommands.ListQuota::new);
        add(
                "delquota",
                "delquota [-n|-b|-N|-B] PATH",
                "Remove one limit or the whole quota.",
                QuotaCommands.DelQuota::new);
        add(
                "config",
                "config [-c] [-w] [-s]",
                "Show the members; -c client addresses only, -w watch, -s with Stat.",
                MemberCommands.Config::new);
        add(
                "reconfig",
                "reconfig [-s] [-v VERSION] [-file FILE | -members LIST] [-add LIST] [-remove IDS]",
                "Change the members; -v expected configuration version, in hex.",
                MemberCommands.Reconfig::new);
        add("connect", "connect [SERVERS]", "Close the session and open a new one.", ControlCommands.Connect::new);
        add("close", "close", "Close the session.", ControlCommands.Close::new);
        add("history", "history", "Show recent commands.", ControlCommands.History::new);
        add("redo", "redo N", "Repeat command N from the history.", ControlCommands.Redo::new);
        add("version", "version", "Show versions.", ControlCommands.ShowVersion::new);
        add("help", "help [COMMAND]", "List commands, or explain one.", ControlCommands.Help::new);
        add("quit", "quit", "Close the session and exit.", ControlCommands.Quit::new);
    }

    private static void add(String name, String synopsis, String what, Supplier<Verb> verb) {
        ALL.put(name, new Entry(name, synopsis, what, verb));
    }

    static List<Entry> all() {
        return List.copyOf(ALL.values());
    }

    /** Finds a command by its name, ignoring case, or by an alias. */
    static Optional<Entry> named(String name) {
        String known = ALIASES.getOrDefault(name, name);
        return Optional.ofNullable(ALL.get(known))
                .or(() -> ALL.values().stream()
                        .filter(entry -> entry.name.equalsIgnoreCase(known))
                        .findFirst());
    }

    /** Suggests a command for a misspelled name. */
    static Optional<String> nearestTo(String name) {
        String typed = name.toLowerCase(Locale.ROOT);
        ToIntFunction<String> distance =
                known -> LevenshteinDistance.getDefaultInstance().apply(typed, known.toLowerCase(Locale.ROOT));
        return ALL.keySet().stream()
                .min(Comparator.comparingInt(distance))
                .filter(known -> distance.applyAsInt(known) <= Math.max(1, typed.length() / 3));
    }
}
