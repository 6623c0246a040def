package io.matriarch.cli.shell;

import io.matriarch.admin.batch.SubtreeDeletion;
import io.matriarch.admin.report.LimitHints;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Converts ZooKeeper errors to messages. They start with zkCli's wording, which users search for, and then suggest a fix. */
final class ErrorMessages {
    private ErrorMessages() {}

    static ShellException of(KeeperException e, String subject) {
        String path = Optional.ofNullable(e.getPath()).filter(p -> !p.isEmpty()).orElse(subject);
        return ShellException.failed(e.code().name(), text(e, path));
    }

    /** Like {@link #of}, but names the memory limit that can make {@code command} fail. Servers send no reason with an error. */
    static ShellException ofCommand(String command, KeeperException e, String subject) {
        ShellException plain = of(e, subject);
        if (e.code() == KeeperException.Code.NOAUTH && command.matches("(set|del)quota")) {
            return ShellException.failed(
                    plain.kind(),
                    plain.text() + ". If applications are isolated, only an administrator can change a quota");
        } else if (e.code() != KeeperException.Code.BADARGUMENTS || isReserved(subject)) {
            return plain;
        }
        String hint = switch (command) {
            case "create", "set", "setAcl", "setquota", "import" -> "; " + LimitHints.FULL_TREE;
            case "ls", "ls2", "export", "getEphemerals" -> "; " + LimitHints.LARGE_LISTING;
            default -> "";
        };
        return ShellException.failed(plain.kind(), plain.text() + hint);
    }

    /** Returns whether a response that was too large can have caused {@code e}. */
    static boolean isLostRead(String command, KeeperException e) {
        return e.code() == KeeperException.Code.CONNECTIONLOSS && e.getPath() != null && command.matches("get|ls2?|du");
    }

    /** Explains why {@code deleteall} stopped after {@code deleted} znodes. */
    static ShellException ofDeletion(KeeperException e, String root, SubtreeDeletion deletion) {
        long deleted = deletion.deleted();
        String path = Optional.ofNullable(e.getPath()).orElse(root);
        String text = text(e, path);
        if (e.code() == KeeperException.Code.NOAUTH && path.equals(root) && deleted > 0) {
            return ShellException.failed(
                    e.code().name(),
                    "Insufficient permission : " + path
                            + "; deleting it needs a permission on its parent. Znodes deleted so far: at least "
                            + deleted);
        } else if (e.code() == KeeperException.Code.NOTEMPTY) {
            text = "Node not empty: " + path + "; another client keeps creating znodes there, so stop that client";
        } else if (e.code() == KeeperException.Code.BADARGUMENTS && !isReserved(path)) {
            text += "; the list of children exceeds the server's memory limit: upgrade that server, or raise its -Xmx";
        }
        if (deleted > 0) {
            text += ". Znodes deleted so far: at least " + deleted + "; run deleteall again to continue";
        } else if (deletion.hasLostMulti()) {
            text += ". Some znodes may have been deleted; run deleteall again to continue";
        }
        if (deletion.hasLostMulti()) {
            text += ". If this happens again, the server's jute.maxbuffer may be too low for a multi;"
                    + " -b 1 deletes one znode at a time";
        }
        return ShellException.failed(e.code().name(), text);
    }

    private static boolean isReserved(String path) {
        return path.matches("/zookeeper(/config|/quota)?");
    }

    private static String text(KeeperException e, String path) {
        return switch (e.code()) {
            case NONODE -> "Node does not exist: " + path;
            case NODEEXISTS -> "Node already exists: " + path;
            case NOTEMPTY -> "Node not empty: " + path + "; use deleteall to delete it recursively";
            case NOCHILDRENFOREPHEMERALS -> "Ephemerals cannot have children: " + path;
            case BADVERSION -> "version No is not valid : " + path + "; for the current version, run stat " + path;
            case BADARGUMENTS -> "Arguments are not valid : " + path;
            case INVALIDACL ->
                "Acl is not valid : " + path + "; an ACL is scheme:id:perms[,…], such as world:anyone:cdrwa";
            case NOAUTH -> "Insufficient permission : " + path + "; see getAcl " + path + ", whoami and addauth";
            case AUTHFAILED ->
                "Authentication failed; the scheme is unknown or the credentials are wrong. The session is closed:"
                        + " run connect to open a new one";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                "The server requires authentication: see --auth and --client-configuration";
            case NOTREADONLY -> "Not a read-only call: " + path + "; the server has no quorum and serves only reads";
            case QUOTAEXCEEDED -> "Quota has exceeded : " + path + "; see listquota";
            case NOWATCHER -> "This session has no watch of that type on " + path;
            case UNIMPLEMENTED ->
                "The server does not support this operation, or the feature is disabled (TTL znodes require"
                        + " extendedTypesEnabled=true)";
            case CONNECTIONLOSS ->
                "Connection lost before the response arrived; the operation may or may not have been applied"
                        + (path.isEmpty() ? "" : ": " + path);
            case SESSIONEXPIRED ->
                "The session expired, and its ephemeral znodes were deleted: run connect to" + " open a new one";
            case RECONFIGDISABLED -> "Reconfiguration is disabled: set reconfigEnabled=true in zoo.cfg on every server";
            case NEWCONFIGNOQUORUM -> "No quorum of the new configuration is connected and in sync";
            case RECONFIGINPROGRESS -> "Another reconfiguration is in progress; try again";
            case THROTTLEDOP -> "The server is overloaded and throttled the request; try again";
            case REQUESTTIMEOUT -> "The request timed out (zookeeper.request.timeout)";
            default -> e.code() + (path.isEmpty() ? "" : ": " + path);
        };
    }
}
