package io.matriarch.provision.ensemble;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.core.quorum.Configuration;
import java.io.IOException;

/** The requests that a deployment sends to the running servers. */
interface ServerAccess {
    EnsembleReport query();

    /** Returns the membership, or throws if the ensemble has no leader. */
    Configuration membership() throws OperationException, InterruptedException;

    /** Returns the leader's response. */
    String transferLeadership(ServerReport leader, long next) throws IOException;

    /** Waits for a leader, runs a {@link PolicyUpdate} with {@code change}, and saves the membership and the policy in the directory. */
    void administer(PolicyUpdate.Change change) throws OperationException, IOException, InterruptedException;
}
