package io.matriarch.candidate.internal.znode;

import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/** Classifies and describes the result codes of requests. */
public final class ResultCodes {
    /** Stands for a list of children that exceeds {@code jute.maxbuffer}; see {@code ChildLists}. No server sends this code. */
    public static final Code LIST_TOO_LARGE = Code.DATAINCONSISTENCY;

    private ResultCodes() {}

    /** Maps a number to its code. An unknown number is treated as SYSTEMERROR. */
    public static Code codeOf(int number) {
        try {
            return Objects.requireNonNullElse(Code.get(number), Code.SYSTEMERROR);
        } catch (IllegalArgumentException fromNewerServer) {
            return Code.SYSTEMERROR;
        }
    }

    /** Whether the connection or the session was lost. A separate event reports that, and the request's outcome is unknown. */
    public static boolean isLoss(Code code) {
        return code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED;
    }

    /** Whether the request got no reply, and may or may not have been applied. */
    public static boolean isUnanswered(Code code) {
        return isLoss(code) || code == Code.OPERATIONTIMEOUT || code == Code.SESSIONMOVED;
    }

    /** Whether a retry can succeed only after an operator has changed something, such as an ACL. */
    public static boolean isRefusal(Code code) {
        return code == Code.NOCHILDRENFOREPHEMERALS
                || code == Code.BADARGUMENTS
                || code == LIST_TOO_LARGE
                || isDenial(code);
    }

    /** Whether the servers rejected the client's identity or permissions. */
    public static boolean isDenial(Code code) {
        return switch (code) {
            case NOAUTH, INVALIDACL, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH -> true;
            default -> false;
        };
    }

    /** The message for a missing chroot, which the client itself cannot create. */
    public static String rootMissing(String chroot) {
        return "the chroot of the connect string does not exist: create " + chroot + " first";
    }

    /** Describes an error for a message, including the code's name for searching. */
    public static String text(Code code) {
        if (code == LIST_TOO_LARGE) {
            return "the list of children is larger than this client's jute.maxbuffer. Delete children, spread them over several parents,"
                    + " or start this JVM with a larger -Djute.maxbuffer";
        }
        return switch (code) {
            case NOAUTH -> "no permission (NOAUTH)";
            case INVALIDACL -> "invalid ACL (INVALIDACL); CREATOR_ALL_ACL requires an authenticated client";
            case AUTHFAILED -> "the servers rejected the client's credentials (AUTHFAILED)";
            case SESSIONCLOSEDREQUIRESASLAUTH -> "the servers require authentication (SESSIONCLOSEDREQUIRESASLAUTH)";
            case NOCHILDRENFOREPHEMERALS ->
                "the parent znode is ephemeral and cannot have children (NOCHILDRENFOREPHEMERALS)";
            case CONNECTIONLOSS, OPERATIONTIMEOUT -> "no reply (" + code + ")";
            default -> code.toString();
        };
    }

    /** The index of the operation that aborted a transaction, or -1. */
    public static int failedOp(@Nullable List<OpResult> results) {
        for (int i = 0; results != null && i < results.size(); i++) {
            if (results.get(i) instanceof OpResult.ErrorResult error && error.getErr() != Code.OK.intValue()) {
                return i;
            }
        }
        return -1;
    }
}
