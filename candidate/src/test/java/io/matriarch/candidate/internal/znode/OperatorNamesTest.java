package io.matriarch.candidate.internal.znode;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorNamesTest {
    private static final List<String> FRAGMENTS = List.of(
            "web",
            "7",
            "-",
            "_",
            ".",
            "-p9-",
            "-lock-",
            "-latch-",
            "-read-",
            "__lock__",
            "-__READ__",
            "/",
            " ",
            "é",
            "@",
            "\n",
            "0000000001");

    @Test
    void anyHostName_leavesLayoutPriorityAndSequenceIntact() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String host = random.ints(random.nextInt(20), 0, FRAGMENTS.size())
                    .mapToObj(FRAGMENTS::get)
                    .collect(Collectors.joining());
            for (ZnodeNaming naming : Stream.of(ZnodeNaming.values())
                    .filter(ZnodeNaming::isProtected)
                    .toList()) {
                String name = naming.prefix(new UUID(i, i), i % 3, new ProcessIdentity(i, host)) + "0000000042";

                assertThat(name).matches("[\\w.~@-]+");
                assertThat(Stream.of(ZnodeNaming.values()).filter(any -> any.isNameOf(name)))
                        .as(name)
                        .contains(naming)
                        .containsExactlyElementsOf(Stream.of(ZnodeNaming.values())
                                .filter(any -> any.isNameOf(naming.prefix(new UUID(0, 0), 0, null)))
                                .toList());
                assertThat(ZnodeNaming.priorityOf(name)).as(name).isEqualTo(i % 3);
                assertThat(SequenceNumber.of(name)).as(name).isEqualTo(42);
                assertThat(ProcessIdentity.inName(name).map(ProcessIdentity::pid))
                        .as(name)
                        .contains((long) i);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-p1-7.example.com", "billing_api_1", "3f2a9c"})
    void ordinaryHostName_isReadBackUnchanged(String host) {
        ProcessIdentity process = new ProcessIdentity(4711, host);
        for (ZnodeNaming naming : List.of(ZnodeNaming.CANDIDATE, ZnodeNaming.KAZOO)) {
            assertThat(ProcessIdentity.inName(naming.prefix(UUID.randomUUID(), 5, process)))
                    .contains(process);
            assertThat(ProcessIdentity.inName(naming.prefix(UUID.randomUUID(), 5, null)))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "web-p1-7", "a_b.c"})
    void serviceName_isReadBack_andChangesNothingElse(String service) {
        ProcessIdentity process = new ProcessIdentity(4711, "host", service);
        for (ZnodeNaming naming : List.of(ZnodeNaming.CANDIDATE, ZnodeNaming.KAZOO)) {
            String name = naming.prefix(UUID.randomUUID(), 0, process);
            assertThat(ProcessIdentity.inName(name)).contains(process);
            assertThat(ZnodeNaming.priorityOf(name)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void request_isReadBack_andIsNotACandidate(long sequence) {
        for (OptionalLong successor : List.of(OptionalLong.empty(), OptionalLong.of(sequence))) {
            HandoverRequest request = new HandoverRequest(sequence, successor, Duration.ofDays(20));

            assertThat(HandoverRequest.parse(request.name())).contains(request);
            assertThat(Contenders.of(List.of(request.name())).names()).isEmpty();
        }
    }
}
