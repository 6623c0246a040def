package io.matriarch.cli.shell;

import io.matriarch.admin.znode.ZnodeTrees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.data.Stat;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shell commands that read znodes. */
final class ReadCommands {
    private ReadCommands() {}

    /** A command that takes one znode path. */
    abstract static class OfPath implements Verb {
        @Parameters(paramLabel = "PATH")
        String path = "";

        @Override
        public String subject() {
            return path;
        }

        Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", path);
            return fields;
        }
    }

    static final class Ls extends OfPath {
        @Option(names = "-s")
        private boolean withStat;

        @Option(names = "-w")
        private boolean isWatching;

        @Option(names = "-R")
        private boolean isRecursive;

        private boolean isOld;

        /** Creates {@code ls2}, the old name of {@code ls -s}. */
        static Ls withStat() {
            Ls ls = new Ls();
            ls.isOld = true;
            return ls;
        }

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            if (isRecursive) {
                Screen screen = shell.screen();
                ZnodeTrees.list(
                        shell.zooKeeper(),
                        path,
                        isWatching,
                        each -> screen.printResult(screen.safe(each), Map.of("path", each)));
                return;
            }
            Stat stat = new Stat();
            List<String> children = sorted(shell.zooKeeper().getChildren(path, isWatching, stat));
            Screen screen = shell.screen();
            Map<String, Object> fields = fields();
            fields.put("children", children);
            String text = screen.safe(children.toString());
            if (withStat || isOld) {
                fields.put("stat", StatLines.fields(stat));
                text += "\n" + StatLines.text(screen, stat);
            }
            screen.printResult(text, fields);
        }
    }

    private static List<String> sorted(List<String> names) {
        List<String> sorted = new ArrayList<>(names);
        Collections.sort(sorted);
        return sorted;
    }

    static final class Get extends OfPath {
        @Option(names = "-s")
        private boolean withStat;

        @Option(names = "-w")
        private boolean isWatching;

        @Option(names = "-b")
        private boolean isBase64;

        @Option(names = "-x")
        private boolean isHex;

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            if (isBase64 && isHex) {
                throw ShellException.usage("get: -b and -x cannot be combined");
            }
            Stat stat = new Stat();
            byte[] bytes = shell.zooKeeper().getData(path, isWatching, stat);
            StoredBytes.Form form =
                    isBase64 ? StoredBytes.Form.BASE64 : isHex ? StoredBytes.Form.HEX : StoredBytes.Form.TEXT;
            Screen screen = shell.screen();
            Map<String, Object> fields = fields();
            StoredBytes.into(fields, bytes);
            if (form == StoredBytes.Form.TEXT
                    && bytes != null
                    && StoredBytes.utf8(bytes).isEmpty()) {
                screen.remark("The data is not valid UTF-8; use get -b or get -x to see the exact bytes");
            }
            String text = screen.safe(StoredBytes.text(bytes, form));
            if (withStat) {
                fields.put("stat", StatLines.fields(stat));
                text += "\n" + StatLines.text(screen, stat);
            }
            screen.printLine(text, fields);
        }
    }

    static final class ShowStat extends OfPath {
        @Option(names = "-w")
        private boolean isWatching;

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            Stat stat = shell.zooKeeper().exists(path, isWatching);
            if (stat == null) {
                throw new NoNodeException(path);
            }
            Map<String, Object> fields = fields();
            fields.put("stat", StatLines.fields(stat));
            shell.screen().printResult(StatLines.text(shell.screen(), stat), fields);
        }
    }

    static final class CountBelow extends OfPath {
        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            int count = shell.zooKeeper().getAllChildrenNumber(path);
            Map<String, Object> fields = fields();
            fields.put("below", count);
            shell.screen().printResult(Integer.toString(count), fields);
        }
    }

    static final class Ephemerals implements Verb {
        @Parameters(paramLabel = "PATH", arity = "0..1")
        private String path = "/";

        @Override
        public String subject() {
            return path;
        }

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            List<String> mine = sorted(shell.zooKeeper().getEphemerals(path));
            shell.screen().printResult(shell.screen().safe(mine.toString()), Map.of("ephemerals", mine));
        }
    }
}
