package io.matriarch.cli.shell;

import io.matriarch.admin.znode.ZnodeTrees;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shell commands for ACLs and authentication. */
final class AclCommands {
    private AclCommands() {}

    static final class GetAcl extends ReadCommands.OfPath {
        @Option(names = "-s")
        private boolean withStat;

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            Stat stat = new Stat();
            List<ACL> acl = shell.zooKeeper().getACL(path, stat);
            Map<String, Object> fields = fields();
            fields.put("acl", AclText.fields(acl));
            String text = shell.screen().safe(AclText.text(acl));
            if (withStat) {
                fields.put("stat", StatLines.fields(stat));
                text += "\n" + StatLines.text(shell.screen(), stat);
            }
            shell.screen().printResult(text, fields);
        }
    }

    static final class SetAcl implements Verb {
        @Option(names = "-s")
        private boolean withStat;

        @Option(names = "-v", paramLabel = "VERSION")
        private int version = -1;

        @Option(names = "-R")
        private boolean isRecursive;

        @Parameters(index = "0", paramLabel = "PATH")
        private String path = "";

        @Parameters(index = "1", paramLabel = "ACL")
        private String text = "";

        @Override
        public String subject() {
            return path;
        }

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            List<ACL> acl = AclText.parse(text);
            ZnodeTrees.AclChange change = isRecursive
                    ? ZnodeTrees.setAcl(shell.zooKeeper(), path, acl, version)
                    : new ZnodeTrees.AclChange(1, shell.zooKeeper().setACL(path, acl, version));
            Stat stat = change.lastStat();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("set", path);
            fields.put("znodes", change.znodes());
            fields.put("stat", StatLines.fields(stat));
            shell.screen().printResult(withStat ? StatLines.text(shell.screen(), stat) : "", fields);
        }
    }

    static final class AddAuth implements Verb {
        @Parameters(index = "0", paramLabel = "SCHEME")
        private String scheme = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "AUTH")
        private @Nullable String auth;

        @Override
        public String subject() {
            return "/";
        }

        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            byte[] credentials = auth == null ? new byte[0] : auth.getBytes(StandardCharsets.UTF_8);
            shell.zooKeeper().addAuthInfo(scheme, credentials);
            // The client reports rejected credentials only by closing the session. Send a request to detect that now.
            shell.zooKeeper().exists("/", false);
            shell.screen().printResult("", Map.of("authenticated", scheme));
        }
    }

    @Command
    static final class WhoAmI implements Verb {
        @Override
        public void run(Shell shell) throws ShellException, KeeperException, InterruptedException {
            // The server returns the identities in no defined order.
            List<ClientInfo> identities = shell.zooKeeper().whoAmI().stream()
                    .sorted(Comparator.comparing(ClientInfo::getAuthScheme).thenComparing(ClientInfo::getUser))
                    .toList();
            StringJoiner lines = new StringJoiner("\n").add("Auth scheme: User");
            identities.forEach(identity -> lines.add(identity.getAuthScheme() + ": " + identity.getUser()));
            List<Map<String, String>> fields = identities.stream()
                    .map(identity -> Map.of("scheme", identity.getAuthScheme(), "user", identity.getUser()))
                    .toList();
            shell.screen().printResult(shell.screen().safe(lines.toString()), Map.of("identities", fields));
        }
    }
}
