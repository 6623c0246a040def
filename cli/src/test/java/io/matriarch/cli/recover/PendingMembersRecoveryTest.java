package io.matriarch.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.recover.Site.Run;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recoveries of server 1, which stopped while its ensemble was growing to four voters. */
@Timeout(180)
@VerifyTier
class PendingMembersRecoveryTest {
    @TempDir
    Path directory;

    private Site site;

    @BeforeEach
    void writeFiles() throws IOException {
        site = new Site(directory, 4, 0, "reconfigEnabled=true", "standaloneEnabled=false");
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private void stopWhileGrowingFrom(int voters) throws Exception {
        int[] sids = IntStream.rangeClosed(1, voters).toArray();
        for (int sid : sids) {
            site.configure(sid, site.members().subList(0, voters));
        }
        site.serve(sids);
        long version = site.create(1, "/kept") + 1;
        site.kill(sids);
        for (int sid : sids) {
            Files.writeString(
                    pendingFile(sid), String.join("\n", site.members()) + "\nversion=" + Long.toHexString(version));
        }
    }

    private Path pendingFile(int sid) {
        return Path.of(site.zooCfg(sid) + ".dynamic.next");
    }

    private void assertServesAfter(Run recovery) throws Exception {
        assertThat(recovery.exit()).as(recovery.text()).isZero();
        site.serve(1);
        site.create(1, "/new");
        assertThat(site.children(1)).containsExactly("kept", "new");
    }

    @Test
    void anAddedServerThatKnowsOnlyALostMemberIsContactedAndCompletesTheQuorum() throws Exception {
        stopWhileGrowingFrom(3);
        site.configure(4, site.members().subList(2, 4));

        site.serve(1, 2, 4);

        site.create(1, "/new");
        assertThat(site.children(4)).containsExactly("kept", "new");
    }

    @Test
    void theAddedServersCountAsMissing() throws Exception {
        stopWhileGrowingFrom(2);

        assertThat(site.recover(1).text()).contains("May be lost", "missing voters (servers 2, 3, 4)");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aQuorumOfOnlyTheOldMembersCanBeForced(int voters) throws Exception {
        stopWhileGrowingFrom(voters);

        Run refused = site.recover(1, site.zooCfg(voters), "--yes");
        assertThat(refused.text()).contains("unfinished reconfiguration", "3, 4", "--force");
        assertThat(refused.exit()).isEqualTo(1);

        assertServesAfter(site.recover(1, site.zooCfg(voters), "--yes", "--no-wait", "--force"));
    }

    @Test
    void anAddedServerThatServesPreventsASecondEnsemble() throws Exception {
        stopWhileGrowingFrom(2);
        site.configure(4, site.members().subList(3, 4));
        site.serve(4);

        Run refused = site.recover(1, "--yes", "--force");

        assertThat(refused.text()).contains(site.address(4) + " is serving clients");
        assertThat(refused.exit()).isEqualTo(1);
    }

    @Test
    void aDamagedPendingFileIsReportedAndDoesNotPreventTheRecovery() throws Exception {
        stopWhileGrowingFrom(2);
        Files.writeString(pendingFile(1), "server.3=127.0");

        Run run = site.recover(1, "--yes", "--no-wait");

        assertThat(run.text()).contains("is not a valid configuration", "May be lost");
        assertServesAfter(run);
    }
}
