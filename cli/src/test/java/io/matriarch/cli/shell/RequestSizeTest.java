package io.matriarch.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestServer;
import io.matriarch.testkit.junit.Matriarch;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** What the shell refuses to send is what a server would not take, to the byte. */
@Matriarch
@VerifyTier
class RequestSizeTest {
    private static final int LIMIT = 1_048_575;
    /** Of a set of /big: header, lengths, path and version. */
    private static final int BESIDE_DATA = 24;

    private final StringWriter out = new StringWriter();
    private final Screen screen = new Screen(new PrintWriter(out), new PrintWriter(out), Screen.Style.PLAIN, false);

    @Test
    void aRequestOfTheLimitIsTakenAndOneByteMoreIsRefusedHere(TestServer server) throws Exception {
        ConnectOptions terms = new ConnectOptions(10_000, 20_000, true, false, ClientAccess.plain());
        try (Session session = new Session(screen, terms, server.connectString())) {
            session.connect(server.connectString());
            Shell shell = new Shell(session, screen, "Matriarch under test");
            long id = session.zooKeeper().getSessionId();
            shell.execute("create /big");
            shell.execute("set /big " + "x".repeat(LIMIT - BESIDE_DATA));
            assertThat(session.zooKeeper().exists("/big", false).getDataLength())
                    .isEqualTo(LIMIT - BESIDE_DATA);

            String tooMuch = "x".repeat(LIMIT - BESIDE_DATA + 1);
            assertThat(shell.execute("set /big " + tooMuch)).isEqualTo(1);
            assertThat(out)
                    .asString()
                    .contains(
                            "/big: the request has 1048576 bytes",
                            "jute.maxbuffer allows 1048575",
                            "on every server",
                            "JVMFLAGS");
            assertThat(shell.execute("create /other " + tooMuch)).isEqualTo(1);
            assertThat(session.zooKeeper().getSessionId()).isEqualTo(id);
            assertThat(session.state()).isEqualTo("CONNECTED");
        }
    }
}
