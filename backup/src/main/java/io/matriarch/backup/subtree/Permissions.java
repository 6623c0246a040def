package io.matriarch.backup.subtree;

import org.apache.zookeeper.ZooDefs.Perms;

/** Converts the permissions of an ACL entry between bits and zkCli's letters. */
public final class Permissions {
    /** All letters, in the order of output. */
    public static final String LETTERS = "cdrwa";

    private static final int[] BITS = {Perms.CREATE, Perms.DELETE, Perms.READ, Perms.WRITE, Perms.ADMIN};

    private Permissions() {}

    /** Returns the bits for {@code letters}. Ignores other characters. */
    public static int bits(String letters) {
        int bits = 0;
        for (int i = 0; i < LETTERS.length(); i++) {
            if (letters.indexOf(LETTERS.charAt(i)) >= 0) {
                bits |= BITS[i];
            }
        }
        return bits;
    }

    public static String letters(int bits) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            if ((bits & BITS[i]) != 0) {
                letters.append(LETTERS.charAt(i));
            }
        }
        return letters.toString();
    }
}
