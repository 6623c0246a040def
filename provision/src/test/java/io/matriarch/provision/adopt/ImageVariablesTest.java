package io.matriarch.provision.adopt;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that adopt reads an environment file as the image's entry point does. */
class ImageVariablesTest {
    private static final Path CONTAINER = Path.of("..", "dist", "container");

    @TempDir
    private Path root;

    private ImageVariables parse(String... lines) throws IOException, NoInstallationException {
        return requireNonNull(ImageVariables.in(Files.write(root.resolve("env"), List.of(lines))));
    }

    private static List<String> find(String pattern, String file) throws IOException, NoInstallationException {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(Files.readString(CONTAINER.resolve(file)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void variablesThatTheEntryPointReports_meanBitnami() throws IOException, NoInstallationException {
        List<String> names = new ArrayList<>(find("^(?:refuse .)?(ZOO_\\w+) ", "docker-entrypoint.sh"));
        assertThat(names).contains("ZOO_ENABLE_AUTH", "ZOO_TLS_QUORUM_ENABLE", "ZOO_HEAP_SIZE");
        names.addAll(List.of(
                "ZOO_SERVER_ID_FILE",
                "ZOO_SERVER_PASSWORDS_FILE",
                "ZOO_CLIENT_USER",
                "ZOO_QUORUM_LEARNER_PASSWORD",
                "ZOO_TLS_CLIENT_KEYSTORE_FILE"));
        for (String name : names) {
            assertThat(parse(name + "=yes").isBitnami()).as(name).isTrue();
        }
        assertThat(parse("ZOO_SERVERS=a:2888:3888,b:2888:3888").isBitnami()).isTrue();
    }

    @Test
    void officialVariables_doNotMeanBitnami() throws IOException, NoInstallationException {
        for (String variable : find("(ZOO_\\w+=\\S+)", "Dockerfile")) {
            assertThat(parse(variable).isBitnami()).as(variable).isFalse();
        }
        assertThat(parse("ZOO_MY_ID=1", "ZOO_SERVERS=server.1=a:2888:3888;2181", "ZOO_LOG4J_PROP=INFO")
                        .isBitnami())
                .isFalse();
    }

    @Test
    void emptyId_isOne() throws IOException, NoInstallationException {
        Path data = Files.createDirectory(root.resolve("data"));
        assertThat(parse("ZOO_MY_ID=").files(root.resolve("zoo.cfg"))).containsEntry(data.resolve("myid"), "1\n");
    }
}
