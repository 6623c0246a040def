package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.znode.QueuePosition;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.zookeeper.data.Stat;

/**
 * The znodes of a {@link PersistentQueue}.
 *
 * <pre>
 * items                                        its content is the last claim; see {@link ClaimProgress}
 * items/item-UUID-ID-NUMBER                    the head of the queue, ordered by the sequence number
 * items/backlog/BUCKET/item-UUID-ID-NUMBER     the rest; see {@link QueueBacklog}
 * taken                                        its version counts completions; see {@link ClaimProgress}
 * taken/item-UUID-ID-NUMBER                    ephemeral: a consumer's claim
 * waiting/MILLIS-UUID                          ephemeral: an idle consumer; see {@link IdleConsumer}
 * receipts/receipt-UUID                        see {@code Receipts}
 * overflow/BUCKET/item-UUID-ID-NUMBER          a claimed item; see {@link OverflowClaim}
 * overflow/BUCKET.owner                        ephemeral: the claim on all items of that bucket
 * </pre>
 */
record QueueLayout(String path) {
    static final String BACKLOG = "backlog";
    static final String OWNER = ".owner";

    /** The number of every item that reaches the head after its sequence counter is exhausted, as on a ZooKeeper server. */
    static final String LAST_NUMBER = "2147483647";

    private static final String ITEM = "item-";
    private static final int ID_START = ITEM.length() + 36 + 1;
    private static final int NUMBER_DIGITS = 10;
    /** In the name of an item that was moved after a delivery, the last group of the UUID is this letter and the number of deliveries. */
    private static final char COUNT_TAG = 'n';

    private static final int COUNT_START = ID_START - 13;

    String items() {
        return path + QueuePosition.ITEMS;
    }

    String backlog() {
        return items() + "/" + BACKLOG;
    }

    String taken() {
        return path + QueuePosition.TAKEN;
    }

    String overflow() {
        return path + "/overflow";
    }

    String waiting() {
        return path + "/waiting";
    }

    String receipts() {
        return path + "/receipts";
    }

    /** The name of a new item, without its sequence number. */
    static String newPrefix(String id) {
        return ITEM + UUID.randomUUID() + "-" + id + "-";
    }

    static String prefixOf(String name) {
        return name.substring(0, name.length() - NUMBER_DIGITS);
    }

    /** The sequence number, which has a fixed length and therefore sorts as text. */
    static String numberOf(String name) {
        return name.substring(name.length() - NUMBER_DIGITS);
    }

    /** The claims that reached a consumer. Each of the others has rewritten the item's content, which raises its version. */
    static int deliveriesOf(String name, Stat stat) {
        return Math.max(0, claimsOf(name, stat) - stat.getVersion());
    }

    /** The deliveries before the item was last moved, plus the claims since, each of which has created and deleted a child. */
    static int claimsOf(String name, Stat stat) {
        String count = name.substring(COUNT_START + 1, ID_START - 1);
        boolean isCounted = name.charAt(COUNT_START) == COUNT_TAG && count.matches("00\\d{9}");
        return (isCounted ? Integer.parseInt(count) : 0) + stat.getCversion() / 2;
    }

    /** A new unique name for the same item, which keeps its deliveries through any move. */
    static String movedName(String name, int deliveries) {
        return String.format(
                Locale.ROOT,
                "%s%c%011d%s",
                (ITEM + UUID.randomUUID()).substring(0, COUNT_START),
                COUNT_TAG,
                deliveries,
                name.substring(ID_START - 1));
    }

    static String idOf(String name) {
        return name.substring(ID_START, name.length() - NUMBER_DIGITS - 1);
    }

    /** The items among these names, oldest first. An id may end with anything, so only the last ten characters count. */
    static List<String> inOrder(List<String> names) {
        return names.stream()
                .filter(name -> name.startsWith(ITEM) && name.length() > ID_START + NUMBER_DIGITS)
                .sorted(QueueLayout::compareNumbers)
                .toList();
    }

    /** Returns whether the item's number comes from an exhausted counter. */
    static boolean isUnordered(String name) {
        return numberOf(name).compareTo(LAST_NUMBER) >= 0;
    }

    private static int compareNumbers(String a, String b) {
        for (int i = NUMBER_DIGITS; i > 0; i--) {
            int order = Character.compare(a.charAt(a.length() - i), b.charAt(b.length() - i));
            if (order != 0) {
                return order;
            }
        }
        return a.compareTo(b);
    }
}
