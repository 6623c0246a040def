package io.matriarch.cli.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestServer;
import io.matriarch.testkit.junit.Matriarch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/**
 * Checks with generated values that the shell stores what was typed, or reports why it does not.
 *
 * <p>{@code -Dshell.seed} and {@code -Dshell.values} choose the values.
 */
@Matriarch
@VerifyTier
class ShellValuesTest {
    private static final int VALUES = Integer.getInteger("shell.values", 150);
    private static final List<String> SPECIAL = List.of(
            "\"",
            "'",
            "\\",
            " ",
            "\t",
            "{",
            "}",
            "[",
            "]",
            "-",
            "--",
            "@pom.xml",
            "@@",
            "${user.home}",
            "$$",
            "_NULL_",
            "%n",
            "#",
            "!!",
            "é",
            "日本",
            "😀",
            "\u3000",
            "\u2028",
            "\u001f");

    private final Random random = new Random(Long.getLong("shell.seed", 1));
    private final StringWriter err = new StringWriter();
    private Session session;
    private Shell shell;

    @BeforeEach
    void connect(TestServer server) throws Exception {
        Screen screen =
                new Screen(new PrintWriter(new StringWriter()), new PrintWriter(err), Screen.Style.PLAIN, false);
        ConnectOptions options = new ConnectOptions(30_000, 30_000, true, false, ClientAccess.plain());
        session = new Session(screen, options, server.connectString());
        session.connect(server.connectString());
        shell = new Shell(session, screen, "Matriarch under test");
        assertThat(run("create -e /v initial")).isZero();
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void bareJson_isStoredAsTyped() throws Exception {
        for (int i = 0; i < VALUES; i++) {
            String json = json(2);
            assertStores("set /v " + json + (random.nextBoolean() ? "" : " -v -1"), json);
        }
    }

    @Test
    void everyFormOfQuoting_preservesTheValue() throws Exception {
        for (int i = 0; i < VALUES; i++) {
            String value = text();
            assertStores("set /v -- '" + value.replace("'", "'\\''") + "'", value);
            assertStores("set /v -- \"" + value.replaceAll("[\"\\\\]", "\\\\$0") + "\"", value);
            assertStores("set /v -- " + value.replaceAll("[\"'\\\\ \t]", "\\\\$0"), value);
            assertStores("redo " + (shell.history().size() - 1), value);
        }
    }

    @Test
    void argument_isStoredAsPassed() throws Exception {
        for (int i = 0; i < VALUES; i++) {
            String value = i < SPECIAL.size() ? SPECIAL.get(i) : text();
            assertThat(shell.execute(List.of("set", "/v", "--", value))).isZero();
            assertThat(stored()).isEqualTo(value);
        }
    }

    @Test
    void unquotedText_isStoredAsTypedOrReported() throws Exception {
        int accepted = 0;
        for (int i = 0; i < 4 * VALUES; i++) {
            String value = text();
            boolean usesQuoting = value.matches("(?s)(['\"].*['\"])|.*\\\\[\"'\\\\ \t].*|[ \t].*|.*[ \t]");
            if (usesQuoting) {
                continue;
            }
            String before = stored();
            if (run("set /v -- " + value) != Shell.OK) {
                assertThat(err.toString()).as(value).isNotEmpty();
                assertThat(stored()).as(value).isEqualTo(before);
            } else if (err.toString().isEmpty()) {
                assertThat(stored()).isEqualTo(value);
                accepted++;
            }
        }
        assertThat(accepted).isGreaterThan(VALUES);
    }

    @Test
    void commonFormats_areStoredAsTyped() throws Exception {
        for (String value :
                List.of("C:\\temp", "\\\\host\\share", "^\\d+\\.x$", "key=\"v\"", "\"a\",\"b\"", "{'a': 'b'}")) {
            assertStores("set /v " + value, value);
        }
        assertStores("set /v \"a\\nb c\"", "a\\nb c");
    }

    @Test
    void quotedSpaceInsideAWord_warnsThatTheQuotesAreRemoved() throws Exception {
        assertThat(run("set /v name=\"a b\"")).isZero();
        assertThat(stored()).isEqualTo("name=a b");
        assertThat(err.toString()).contains("line 1", "column 8");
    }

    @Test
    void adjacentQuotes_warnThatTheyAreRemoved() throws Exception {
        for (String value : List.of("'a''b'", "\"a\"\"b\"", "'a'\"b\"")) {
            assertThat(run("set /v " + value)).isZero();
            assertThat(stored()).isEqualTo("ab");
            assertThat(err.toString()).as(value).contains("removed the quoting", "column 8");
        }
        assertStores("set /v ''", "");
    }

    @Test
    void doubleQuotes_warnIfTheyKeepOneBackslashAndRemoveAnother() throws Exception {
        assertThat(run("set /v \"\\\\host\\share\"")).isZero();
        assertThat(stored()).isEqualTo("\\host\\share");
        assertThat(err.toString()).contains("removed the quoting", "column 8");
    }

    @Test
    void carriageReturnInsideALine_isRejected() throws Exception {
        for (String script : List.of("set /v a\r#b\n", "set /v a\rb\n", "# c\rset /v a\n", "ls /\nset /v a\rb")) {
            assertThat(run(script)).as(script).isEqualTo(Shell.USAGE);
            assertThat(err.toString()).contains("carriage return");
            assertThat(stored()).isEqualTo("initial");
        }
    }

    @Test
    void everyLineEnding_isAccepted() throws Exception {
        for (String ending : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            assertStores(String.join(ending, "# c", "set /v a", "", "set /v b", ""), "b");
            assertStores(String.join(ending, "set /v a", "set /v c"), "c");
        }
    }

    @Test
    void byteOrderMark_isSkipped() throws Exception {
        assertStores("\ufeff# c\nset /v a", "a");
    }

    @Test
    void byteOrderMark_selectsUtf16() throws Exception {
        byte[] script = "\ufeffset /v h\u00e9\r\n".getBytes(StandardCharsets.UTF_16LE);
        assertThat(new Script(shell, false).run(Script.reader(new ByteArrayInputStream(script))))
                .isZero();
        assertThat(stored()).isEqualTo("h\u00e9");
    }

    @Test
    void flagWithAValue_isRejectedInPlaceOfData() throws Exception {
        for (String value : List.of("-e=false", "-c=", "-s=true", "-s=x", "-se=false", "-efalse")) {
            assertThat(run("create /flag " + value)).as(value).isEqualTo(Shell.USAGE);
            assertThat(err.toString()).contains("put -- before data");
            assertStores("set -v=-1 /v -- " + value, value);
        }
        assertThat(run("create /flag -e=false world:anyone:r")).isEqualTo(Shell.USAGE);
        assertThat(run("set /v -s=true")).isEqualTo(Shell.USAGE);
    }

    @Test
    void flagWithAValue_isAcceptedWhereItCannotBeData() throws Exception {
        for (String line : List.of(
                "create -s=true /a",
                "create -e=true /b",
                "create /c x -e=true",
                "create /d -e=true x",
                "create -s=false -e /e",
                "get /e",
                "ls / -R=false",
                "set /v -s=true new")) {
            assertThat(run(line)).as("%s: %s", line, err).isZero();
        }
        assertThat(stored()).isEqualTo("new");
    }

    @Test
    void valueThatWouldBeIncomplete_isRejected() throws Exception {
        String undecodable = new String("café".getBytes(ISO_8859_1), UTF_8);
        for (String value : List.of(undecodable, "two words", "--", "{\"a\": 1", "{} x", "x # comment")) {
            assertThat(run("create /rejected " + value)).as(value).isEqualTo(Shell.USAGE);
            assertThat(run("set /v " + value)).as(value).isEqualTo(Shell.USAGE);
        }
        assertThat(stored()).isEqualTo("initial");
    }

    @Test
    void getOfBinaryData_saysThatTheOutputIsInexact() throws Exception {
        assertThat(run("set -b /v /wA=\nget /v")).isZero();
        assertThat(err.toString()).contains("UTF-8", "get -b");
    }

    private void assertStores(String line, String value) throws Exception {
        run(line);
        assertThat(err.toString()).as(line).isEmpty();
        assertThat(stored()).as(line).isEqualTo(value);
    }

    private int run(String script) throws IOException {
        err.getBuffer().setLength(0);
        return new Script(shell, false).run(Script.reader(new ByteArrayInputStream(script.getBytes(UTF_8))));
    }

    private String stored() throws Exception {
        return new String(shell.zooKeeper().getData("/v", false, null), UTF_8);
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(1, 8); left > 0; left--) {
            text.append(
                    random.nextBoolean()
                            ? SPECIAL.get(random.nextInt(random.nextBoolean() ? 9 : SPECIAL.size()))
                            : Character.toString(random.nextInt(' ', 127)));
        }
        return text.toString();
    }

    private String json(int depth) {
        String gap = random.nextBoolean() ? "" : " ";
        boolean isObject = random.nextBoolean();
        StringJoiner json = new StringJoiner("," + gap, isObject ? "{" : "[", isObject ? "}" : "]");
        for (int left = random.nextInt(4); left > 0; left--) {
            String value = switch (random.nextInt(depth == 0 ? 2 : 3)) {
                case 0 -> Integer.toString(random.nextInt());
                case 1 -> new StringNode(text()).toString();
                default -> json(depth - 1);
            };
            json.add(isObject ? new StringNode(text()) + ":" + gap + value : value);
        }
        return json.toString();
    }
}
