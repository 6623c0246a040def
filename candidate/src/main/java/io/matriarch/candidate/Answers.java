package io.matriarch.candidate;

import org.apache.zookeeper.KeeperException.Code;

/** What the codes of the servers' answers mean for those who wait for something better. */
final class Answers {
    /** Stands for a list of children that exceeds {@code jute.maxbuffer}; see {@link ChildLists}. No server sends this code. */
    static final Code LIST_TOO_LARGE = Code.DATAINCONSISTENCY;

    private Answers() {}

    /** The code with that number; a number that this client does not know is an error all the same. */
    static Code codeOf(int number) {
        Code code = Code.get(number);
        return code == null ? Code.SYSTEMERROR : code;
    }

    /** Whether the connection or the session went away, which is told by itself and says nothing about what was asked. */
    static boolean isLoss(Code code) {
        return code == Code.CONNECTIONLOSS || code == Code.SESSIONEXPIRED;
    }

    /** Whether asking again helps only after somebody has changed something at the servers. */
    static boolean isRefusal(Code code) {
        return code == Code.NOCHILDRENFOREPHEMERALS
                || code == Code.BADARGUMENTS
                || code == LIST_TOO_LARGE
                || isDenial(code);
    }

    /** Whether the servers refuse because of who this client is, or is not. */
    static boolean isDenial(Code code) {
        return switch (code) {
            case NOAUTH, INVALIDACL, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH -> true;
            default -> false;
        };
    }

    /** Why nothing can be under the root of a connection, which nobody can make from there. */
    static String rootMissing(String chroot) {
        return "the root of this connection is missing: create " + chroot + ", which the connect string ends with";
    }

    /** For the reader of a message: what is wrong, with the code to search for. */
    static String text(Code code) {
        if (code == LIST_TOO_LARGE) {
            return "the list of children is larger than this client's jute.maxbuffer. Delete children, spread them over several parents,"
                    + " or start this JVM with a larger -Djute.maxbuffer";
        }
        return switch (code) {
            case NOAUTH -> "no permission (NOAUTH)";
            case INVALIDACL ->
                "the servers do not accept the access list (INVALIDACL); one of the client's own identities, such as"
                        + " CREATOR_ALL_ACL, needs a client that has authenticated";
            case AUTHFAILED -> "the servers refuse the client's credentials (AUTHFAILED)";
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                "the servers serve only clients that authenticate (SESSIONCLOSEDREQUIRESASLAUTH)";
            case NOCHILDRENFOREPHEMERALS ->
                "the znode above is ephemeral and can have no children (NOCHILDRENFOREPHEMERALS)";
            case CONNECTIONLOSS, OPERATIONTIMEOUT -> "no answer came (" + code + ")";
            default -> code.toString();
        };
    }
}
