package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warning about a zoo.cfg that was reverted after a reconfiguration. */
class IgnoredMembersTest {
    @TempDir
    Path dir;

    private static String lines(int... sids) {
        return IntStream.of(sids)
                .mapToObj(sid -> "server." + sid + "=127.0.0.1:288" + sid + ":388" + sid + "\n")
                .collect(Collectors.joining());
    }

    private Path write(String suffix, String text) throws IOException {
        return Files.writeString(dir.resolve("zoo.cfg" + suffix), text);
    }

    private List<String> warningsWith(String members) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Path zooCfg = write(
                "",
                "dataDir=" + dir + "\ninitLimit=5\nsyncLimit=2\nclientPort=2181\n"
                        + "reconfigEnabled=true\nstandaloneEnabled=false\n" + members);
        DryStart start = DryStart.of(ServerConfig.load(zooCfg));
        assertThat(start.refusal()).isNull();
        return start.notices().stream()
                .filter(notice -> notice.contains("dynamicConfigFile"))
                .toList();
    }

    @Test
    void theNewestFileIsNamedUntilItIsUsed() throws IOException {
        Path older = write(".dynamic.f00000000", lines(1, 2, 3));
        Path newest = write(".dynamic.1000000005", lines(1, 3, 4));

        for (String reverted : List.of(lines(1, 2, 3), "dynamicConfigFile=" + older)) {
            assertThat(warningsWith(reverted))
                    .singleElement()
                    .asString()
                    .contains("[1, 2, 3]", "[1, 3, 4]", "dynamicConfigFile=" + newest);
        }
        assertThat(warningsWith("dynamicConfigFile=" + newest)).isEmpty();
    }

    @Test
    void aRegeneratedFileWithTheSameVotersCausesNoWarning() throws IOException {
        write(".dynamic.100000000", lines(1, 2));
        write(".dynamic.100000005", lines(1, 2, 3));
        write(".dynamic.100000009.tmp", lines(1));

        assertThat(warningsWith(lines(1, 2, 3))).isEmpty();
    }

    @Test
    void aRecoveredServerIsNotSentBackToItsFormerMembers() throws IOException {
        write(".former", "dynamicConfigFile=" + write(".dynamic.100000000", lines(1, 2, 3)));

        assertThat(warningsWith(lines(1))).isEmpty();
    }

    @Test
    void aDamagedUnusedFileDoesNotPreventTheStart() throws IOException {
        write(".dynamic.100000005", "server.1=127.0");

        assertThat(warningsWith(lines(1, 2, 3))).isEmpty();
    }
}
