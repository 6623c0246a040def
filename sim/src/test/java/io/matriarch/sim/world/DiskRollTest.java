package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replaces every disk in turn, as a rollout on emptyDir volumes does. The next server stops as soon as the last one runs, whether or not
 * that one has joined. The data must survive (ZAB-21).
 */
class DiskRollTest {
    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("matriarch.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void dataSurvives(int seed) {
        Random random = new Random(new Random(seed).nextLong());
        int voters = random.nextInt(3) == 0 ? 5 : 3;
        List<Integer> servers =
                new ArrayList<>(IntStream.rangeClosed(1, voters).boxed().toList());
        String all = servers.stream().map(String::valueOf).collect(Collectors.joining(" "));
        List<String> commands = new ArrayList<>(List.of("servers " + voters, "start " + all, "settle"));
        commands.add("write 1 3 as kept");
        for (int roll = 0; roll < 2; roll++) {
            Collections.shuffle(servers, random);
            for (int sid : servers) {
                int startupMillis = 200 + random.nextInt(random.nextBoolean() ? 200 : 2_000);
                commands.addAll(List.of("kill " + sid, "wipe " + sid, "wait " + startupMillis, "start " + sid));
            }
        }
        commands.addAll(List.of("expect serving " + all, "expect all of kept on " + all));

        ScenarioRun run = new ScenarioRun();
        assertThat(commands.stream().map(run::perform).collect(Collectors.joining("\n")))
                .as(String.join("; ", commands))
                .doesNotContain(ScenarioRun.UNMET);
    }
}
