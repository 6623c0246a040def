package io.matriarch.backup.recover;

import java.util.List;

/** Receives the messages of a recovery for the operator. */
public interface RecoveryOutput {
    /** One survivor in the comparison. An unknown value is a question mark. */
    record Row(String server, String epoch, String lastZxid, String relation, String source) {}

    void survivors(List<Row> rows);

    /** Starts a paragraph. */
    void paragraph(String text);

    /** Continues the paragraph. */
    void line(String text);

    /** Reports a configuration line or a command, which the operator must be able to copy. */
    void literal(String text);

    /** Reports a limitation of the file system. */
    void warn(String text);

    /** Announces what will have changed, and how to continue, if the process stops during the next step. */
    void enter(String state) throws InterruptedException;
}
