package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the parser with the JDK's, which ZooKeeper uses. */
class JaasParserTest {
    private static final String FILE = """
            // users
            Server { a.b.C required user_ann="p\\\\a\\"ss" user_b-1=x*$ "user_c@d"="${java.version}${/}x" empty="";
              /* another */ a.D Optional keep="${{x}} ${" alternate_ann="né€"; };
            "Other" { a.E sufficient; a.F requisite user_e=é; };
            """;
    private static final List<String> INSERTS = List.of(
            "", " ", "\n", "\r", "\"", "'", ";", "{", "}", "=", "/", "//", "/*", "*/", "\\", "$", "${", "1", "-", ".",
            "#", "é");

    @Test
    void everyFileThatTheJdkAcceptsHasTheSameMeaning(@TempDir Path dir) throws IOException, ParseException {
        Random random = new Random(1);
        int compared = 0;
        for (int i = 0; i < 1000; i++) {
            int at = random.nextInt(FILE.length());
            String text = FILE.substring(0, at)
                    + INSERTS.get(random.nextInt(INSERTS.size()))
                    + FILE.substring(at + random.nextInt(2));
            Configuration expected;
            try {
                expected = Configuration.getInstance(
                        "JavaLoginConfig",
                        new URIParameter(Files.writeString(dir.resolve("jaas.conf"), text)
                                .toUri()));
            } catch (NoSuchAlgorithmException | IllegalArgumentException rejected) {
                continue;
            }
            JaasSections actual = new JaasParser(System::getProperty).parse(text.getBytes(StandardCharsets.UTF_8));
            assertThat(describe(actual)).as(text).isEqualTo(describe(expected));
            compared++;
        }
        assertThat(compared).isGreaterThan(200);
    }

    private static List<String> describe(Configuration sections) {
        List<String> lines = new ArrayList<>();
        for (String name : List.of("Server", "Other")) {
            AppConfigurationEntry[] modules = sections.getAppConfigurationEntry(name);
            for (AppConfigurationEntry module : modules == null ? new AppConfigurationEntry[0] : modules) {
                lines.add(name + " " + module.getLoginModuleName() + " " + module.getControlFlag() + " "
                        + new TreeMap<>(module.getOptions()));
            }
        }
        return lines;
    }
}
