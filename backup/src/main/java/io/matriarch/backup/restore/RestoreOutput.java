package io.matriarch.backup.restore;

import io.matriarch.admin.report.Progress;
import java.util.List;

/** Receives the messages of a restore for the operator. The wait for old leases is reported from another thread. */
public interface RestoreOutput {
    void line(String text);

    void warn(String text);

    /** Reports a list of any length, which may be empty. */
    void list(String heading, List<?> items);

    Progress progress();

    /** Announces what will have changed, and how to continue, if the process stops during the next step. */
    void enter(String state) throws InterruptedException;
}
