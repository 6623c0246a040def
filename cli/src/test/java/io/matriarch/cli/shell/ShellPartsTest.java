package io.matriarch.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestServer;
import io.matriarch.testkit.junit.Matriarch;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.Parser;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a terminal adds: completion, news between commands, no control characters. */
@Matriarch
@VerifyTier
class ShellPartsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Screen screen = new Screen(new PrintWriter(out), new PrintWriter(err), Screen.Style.PLAIN, true);
    private Session session;
    private Shell shell;

    @BeforeEach
    void connect(TestServer server) throws Exception {
        ConnectOptions terms = new ConnectOptions(10_000, 20_000, true, false, ClientAccess.plain());
        session = new Session(screen, terms, server.connectString());
        session.connect(server.connectString());
        shell = new Shell(session, screen, "Matriarch under test");
    }

    @AfterEach
    void close() {
        session.close();
    }

    private List<String> completed(String line) throws Exception {
        List<Candidate> candidates = new ArrayList<>();
        DefaultParser parser = new DefaultParser();
        try (DumbTerminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
            new Completion(session::standardClient)
                    .complete(
                            new LineReaderImpl(terminal),
                            parser.parse(line, line.length(), Parser.ParseContext.COMPLETE),
                            candidates);
        }
        return candidates.stream().map(Candidate::value).toList();
    }

    @Test
    void completesCommandsOptionsAndPaths() throws Exception {
        shell.execute("create /completed");
        shell.execute("create /completed/one");
        shell.execute("create /completed/two");

        assertThat(completed("")).contains("ls", "get", "removewatches");
        assertThat(completed("help ")).contains("ls", "get");
        assertThat(completed("get -")).containsExactly("-s", "-w", "-b", "-x");
        assertThat(completed("setquota -")).containsExactly("-n", "-b", "-N", "-B");
        assertThat(completed("get ")).contains("/completed", "/zookeeper");
        assertThat(completed("get /com")).containsExactly("/completed");
        assertThat(completed("ls -s /completed/")).containsExactly("/completed/one", "/completed/two");
        assertThat(completed("ls /completed/t")).containsExactly("/completed/two");
        assertThat(completed("get /none/")).isEmpty();
        assertThat(completed("whoami ")).isEmpty();
        session.close();
        assertThat(completed("get /")).isEmpty();
    }

    @Test
    void watchesAreToldAboveTheLineThatIsTyped_unlessSwitchedOff() throws Exception {
        BlockingQueue<String> above = new LinkedBlockingQueue<>();
        screen.printAbove(above::add);
        shell.execute("create /watched");
        shell.execute("addWatch /watched");
        shell.execute("set /watched 1");
        assertThat(above.poll(20, TimeUnit.SECONDS))
                .startsWith(
                        "\nWATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/watched zxid: ");
        shell.execute("printwatches off");
        shell.execute("set /watched 2");
        awaitEventThread();
        shell.execute("printwatches on");
        shell.execute("create /watched/child");
        assertThat(above.poll(20, TimeUnit.SECONDS)).contains("type:NodeCreated path:/watched/child");
    }

    /** Answers come on the thread of the events, after those that came before. */
    private void awaitEventThread() throws Exception {
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        session.zooKeeper().exists("/", false, (code, path, context, stat) -> answered.complete(code), null);
        answered.get(20, TimeUnit.SECONDS);
    }

    @Test
    void lostServerIsTold(TestServer server) throws Exception {
        BlockingQueue<String> above = new LinkedBlockingQueue<>();
        screen.printAbove(above::add);
        server.clientLink().cut();
        assertThat(above.poll(20, TimeUnit.SECONDS)).startsWith("Connection lost");
        server.clientLink().heal();
    }

    @Test
    void storedControlCharactersDoNotReachTheTerminal() {
        shell.execute("create /evil \u001b]0;owned\u0007\u009b2J");
        shell.execute("get /evil");
        assertThat(out.toString()).endsWith("\\x1b]0;owned\\x07\\x9b2J\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth::CDRWA,world:anyone:r",
                "auth::,world:anyone:r",
                "auth:cdrwa,world:anyone:r",
                "auth::r;world:anyone:r",
                "sasl:bob,sasl:eve:r",
                "sasl:bob:rx,custom:eve:r",
                "world:anyone:r,auth::all,ip:::1:r"
            })
    void anInvalidAclEntryIsNotMergedWithTheNext(String acl) {
        assertThat(shell.execute("create -e /acl x " + acl)).isEqualTo(Shell.USAGE);
        assertThat(err.toString()).contains("not a valid ACL", "cdrwa");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=a,OU=b", "CN=a:1,OU=b:2", "doe,john:hash=", "fe80::1/64"})
    void anAclIdMayContainColonsAndCommas(String id) throws Exception {
        assertThat(AclText.parse("custom:" + id + ":r,world:anyone:r"))
                .extracting(entry -> entry.getId().getId())
                .containsExactly(id, "anyone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0s", "-1", "1099511627776"})
    void aTtlOutOfRangeIsAUsageError(String ttl) {
        assertThat(shell.execute("create -t " + ttl + " /ttl")).isEqualTo(Shell.USAGE);
        assertThat(err.toString()).contains("-t");
    }

    @Test
    void aScriptReadsNothingAfterQuit() throws Exception {
        BufferedReader lines = new BufferedReader(new StringReader("quit\nunread\n"));
        assertThat(new Script(shell, false).run(lines)).isZero();
        assertThat(lines.readLine()).isEqualTo("unread");
    }

    @Test
    void keysForSignalsWorkAtThePrompt_alsoAfterFg() throws Exception {
        List<Boolean> hasSignals = new ArrayList<>();
        try (LineDisciplineTerminal terminal =
                new LineDisciplineTerminal("test", "xterm", OutputStream.nullOutputStream(), StandardCharsets.UTF_8)) {
            terminal.setSize(Size.of(80, 24));
            terminal.processInputBytes("l\t\n".getBytes(StandardCharsets.UTF_8));
            Completer probe = (_, _, _) -> {
                hasSignals.add(terminal.getAttributes().getLocalFlag(LocalFlag.ISIG));
                terminal.raise(Terminal.Signal.CONT);
                hasSignals.add(terminal.getAttributes().getLocalFlag(LocalFlag.ISIG));
            };
            LineEditor.reader(terminal, probe, null).readLine("> ");
        }
        assertThat(hasSignals).containsOnly(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"addauth", "addAuth", "ADDAUTH", "\taddauth", "'addauth'", "ls /\naddauth", " set /hidden"})
    void credentialsStayOutOfTheHistory(String command) throws Exception {
        try (DumbTerminal terminal = new DumbTerminal(InputStream.nullInputStream(), OutputStream.nullOutputStream())) {
            LineReader reader = LineEditor.reader(terminal, new Completion(session::standardClient), null);
            History history = reader.getHistory();
            history.attach(reader);
            history.add(command + " digest u:secret");
            history.add("get /addauth");
            assertThat(history).extracting(History.Entry::line).containsExactly("get /addauth");
        }
    }
}
