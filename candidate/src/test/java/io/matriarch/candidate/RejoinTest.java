package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A candidate that resigns, and joins the election again. */
@Timeout(90)
@VerifyTier
class RejoinTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The lists, creates and deletes of the candidate. */
    private final List<Integer> operations = new CopyOnWriteArrayList<>();

    private ZooKeeper observer;
    private Candidacy candidate;

    @BeforeEach
    void join() throws Exception {
        observer = server.client();
        assertThat(two.candidacy("/race").start().awaitLeadership(TIMEOUT)).isPresent();
        candidate = one.candidacy("/race").start();
        candidate.delegate().whenQueued().get();
        proxy.intercept(request -> {
            if (List.of(OpCode.getChildren, OpCode.create, OpCode.delete).contains(request.operation())) {
                operations.add(request.operation());
            }
            return ClientProxy.Cut.NONE;
        });
    }

    @AfterEach
    void close() throws Exception {
        observer.close();
    }

    @Test
    void candidate_listsOnlyAfterItsCreate() {
        candidate.resign(Duration.ZERO);

        await().until(() -> operations.size() >= 3);
        assertThat(operations).startsWith(OpCode.delete, OpCode.create, OpCode.getChildren);
    }

    @Test
    void candidateThatMayNoLongerList_staysOut() throws Exception {
        int perms = ZooDefs.Perms.CREATE | ZooDefs.Perms.DELETE;
        observer.setACL("/race", new ArrayList<>(List.of(new ACL(perms, ZooDefs.Ids.ANYONE_ID_UNSAFE))), -1);

        candidate.resign(Duration.ZERO);

        assertThat(candidate.delegate().whenRefused().get()).contains("listing /race");
        assertThat(operations).doesNotContain(OpCode.create);
    }
}
