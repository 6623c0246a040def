package io.matriarch.bench.candidates;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionSession;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.RetryForever;

/**
 * A candidate process that uses its library's defaults and prints {@code leads} when it becomes leader. The arguments are {@code matriarch}
 * or {@code latch}, the connect string and the election path.
 */
final class KillableCandidate {
    private static final int RETRY_MILLIS = 50;

    private KillableCandidate() {}

    public static void main(String[] args) throws Exception {
        if (args[0].equals("matriarch")) {
            ElectionSession session = ElectionSession.builder(args[1])
                    .onLastWillChange(isLeft -> System.out.println(isLeft ? "will" : "no will"))
                    .start();
            Candidacy candidacy = session.candidacy(args[2])
                    .listener(event -> {
                        if (event instanceof CandidacyEvent.Leading) {
                            System.out.println("leads");
                        }
                    })
                    .start();
            candidacy.whenClosed().join();
        } else {
            CuratorFramework client = CuratorFrameworkFactory.newClient(args[1], new RetryForever(RETRY_MILLIS));
            client.start();
            LeaderLatch latch = new LeaderLatch(client, args[2]);
            latch.addListener(new LeaderLatchListener() {
                @Override
                public void isLeader() {
                    System.out.println("leads");
                }

                @Override
                public void notLeader() {
                    // Not measured.
                }
            });
            latch.start();
            new CountDownLatch(1).await();
        }
    }
}
