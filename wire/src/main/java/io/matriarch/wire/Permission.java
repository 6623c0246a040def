package io.matriarch.wire;

/** The permission bits of an ACL entry (CLIENT-11.1). Unknown bits are allowed and preserved. */
public final class Permission {
    /** Allows reading the znode and receiving its watch events. */
    public static final int READ = 1;

    /** Allows setData. */
    public static final int WRITE = 2;

    /** Allows creating children. */
    public static final int CREATE = 4;

    /** Allows deleting children. */
    public static final int DELETE = 8;

    /** Allows setACL and reading the unredacted ACL. */
    public static final int ADMIN = 16;

    /** All five permissions. */
    public static final int ALL = 31;

    /** zkCli's letters, in the order of output. */
    public static final String LETTERS = "cdrwa";

    private static final int[] BITS = {CREATE, DELETE, READ, WRITE, ADMIN};

    private Permission() {}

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

    /** Returns the letters for {@code bits}. Ignores unknown bits. */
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
