package io.matriarch.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The chart as it is committed in one plain file. try.sh renders it again and compares. */
class PlainFileTest {
    private String yaml;
    private Manifest manifest;

    @BeforeEach
    void read() throws IOException {
        yaml = Files.readString(Path.of("matriarch.yaml"));
        manifest = Manifest.parse(yaml);
    }

    @Test
    void everyField_isKnownToKubernetes() throws ReflectiveOperationException {
        assertThat(manifest.objects()).hasSizeGreaterThan(5);
        assertThat(manifest.faults()).isEmpty();
    }

    @Test
    void everyFieldOfTheWitnessBesideAService_isKnownToKubernetes() throws Exception {
        assertThat(Manifest.parse(Files.readString(Path.of("witness.yaml"))).faults())
                .isEmpty();
    }

    /** A chart can read only its own files. */
    @Test
    void chart_hasTheCurrentAlerts() {
        assertThat(Path.of("matriarch/alerts.yml")).hasSameTextualContentAs(Path.of("../../monitoring/alerts.yml"));
    }

    /** The launcher selects the collector, unless JAVA_TOOL_OPTIONS does. The JVM fails to start with two collectors. */
    @Test
    void manifests_selectNoCollector() throws IOException {
        assertThat(yaml + Files.readString(Path.of("witness.yaml"))).doesNotContainPattern("-XX:\\+Use\\w+GC");
    }

    @Test
    void misspelledFieldAndWrongType_areFound() throws ReflectiveOperationException {
        assertThat(Manifest.parse(yaml.replace("serviceName:", "servicename:")).faults())
                .singleElement()
                .asString()
                .contains("servicename");
        assertThat(Manifest.parse(yaml.replace("replicas: 3", "replicas: three"))
                        .faults())
                .singleElement()
                .asString()
                .contains("three");
    }

    /** Kubernetes takes a selector that finds nothing without a word. */
    @Test
    void everySelector_findsTheServers() {
        JsonObject servers = manifest.only("StatefulSet").getAsJsonObject("spec");
        JsonElement labels =
                servers.getAsJsonObject("template").getAsJsonObject("metadata").get("labels");
        List<JsonElement> selectors = new ArrayList<>();
        selectors.add(servers.getAsJsonObject("selector").get("matchLabels"));
        for (JsonObject service : manifest.all("Service")) {
            selectors.add(service.getAsJsonObject("spec").get("selector"));
        }
        selectors.add(manifest.only("PodDisruptionBudget")
                .getAsJsonObject("spec")
                .getAsJsonObject("selector")
                .get("matchLabels"));
        selectors.add(manifest.only("NetworkPolicy")
                .getAsJsonObject("spec")
                .getAsJsonObject("podSelector")
                .get("matchLabels"));
        assertThat(selectors).hasSize(5).containsOnly(labels);
    }

    /** The grace period includes the preStop hook. If it ends first, the leader has no time to transfer leadership. */
    @Test
    void deletedPod_waitsForTheQuorumWithinItsGracePeriod() {
        JsonObject pod = manifest.only("StatefulSet")
                .getAsJsonObject("spec")
                .getAsJsonObject("template")
                .getAsJsonObject("spec");
        JsonObject lifecycle =
                pod.getAsJsonArray("containers").get(0).getAsJsonObject().getAsJsonObject("lifecycle");
        assertThat(lifecycle).isNotNull();
        JsonArray command =
                lifecycle.getAsJsonObject("preStop").getAsJsonObject("exec").getAsJsonArray("command");
        assertThat(command.get(0).getAsString()).isEqualTo("may-stop");
        assertThat(pod.get("terminationGracePeriodSeconds").getAsInt())
                .isGreaterThanOrEqualTo(command.get(1).getAsInt() + 30);
    }

    /** A server finds the others by the names that the StatefulSet gives to pods behind its service. */
    @Test
    void everyServerInTheList_isAPod() {
        JsonObject servers = manifest.only("StatefulSet");
        String name = servers.getAsJsonObject("metadata").get("name").getAsString();
        JsonObject spec = servers.getAsJsonObject("spec");
        String service = spec.get("serviceName").getAsString();
        List<String> expected = new ArrayList<>();
        for (int ordinal = 0; ordinal < spec.get("replicas").getAsInt(); ordinal++) {
            expected.add("server.%d=%s-%d.%s.default.svc:2888:3888".formatted(ordinal + 1, name, ordinal, service));
        }
        String config = manifest.only("ConfigMap")
                .getAsJsonObject("data")
                .get("zoo.cfg")
                .getAsString();
        JsonObject annotations =
                spec.getAsJsonObject("template").getAsJsonObject("metadata").getAsJsonObject("annotations");
        assertThat(annotations.get("matriarch/zoo.cfg").getAsString()).isEqualTo(config);
        assertThat(config.lines().filter(line -> line.startsWith("server."))).containsExactlyElementsOf(expected);
        assertThat(manifest.all("Service"))
                .extracting(
                        found -> found.getAsJsonObject("metadata").get("name").getAsString())
                .contains(service);
    }
}
