package io.matriarch.candidate;

import java.util.List;
import java.util.UUID;

/**
 * The znodes of a {@link WorkQueue}.
 *
 * <pre>
 * items/item-UUID-ID-NUMBER                    the head of the queue, ordered by the sequence number (layout version 1)
 * items/backlog/BUCKET/item-UUID-ID-NUMBER     the rest; see {@link QueueBacklog}
 * taken/item-UUID-ID-NUMBER                    ephemeral: a consumer's claim (layout version 1)
 * waiting/MILLIS-UUID                          ephemeral: an idle consumer; see {@link IdleConsumer}
 * receipts/receipt-UUID                        see {@link Receipts}
 * </pre>
 *
 * A library that knows only version 1 ignores the other znodes.
 */
record QueueLayout(String path) {
    static final String BACKLOG = "backlog";

    private static final String ITEM = "item-";
    private static final int ID_START = ITEM.length() + 36 + 1;
    private static final int NUMBER_DIGITS = 10;

    String items() {
        return path + "/items";
    }

    String backlog() {
        return items() + "/" + BACKLOG;
    }

    String taken() {
        return path + "/taken";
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
