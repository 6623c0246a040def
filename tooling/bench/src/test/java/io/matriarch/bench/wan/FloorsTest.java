package io.matriarch.bench.wan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FloorsTest {
    private final Topology topology = new Topology(List.of(2, 2, 1), 10, 60, 4);
    private final Floors floors = new Floors(topology, Map.of(0.2, link(0.5), 10.0, link(11), 60.0, link(61)));

    private static Calibration link(double rttMillis) {
        return new Calibration(rttMillis, rttMillis, rttMillis, rttMillis, 100, 2);
    }

    @Test
    void firstSite_hasTheHighestIds() {
        assertThat(topology.sids().stream().map(topology::site)).containsExactly(2, 1, 1, 0, 0);
        assertThat(topology.siteOf(2)).containsExactly(2, 3);
        assertThat(topology.remoteFollower(5)).isEqualTo(3);
        assertThat(topology.jitterMillis(4, 5)).isZero();
    }

    @Test
    void write_waitsForTheNearestQuorumAtItsMeasuredDelay() {
        assertThat(floors.writeMillis(5, topology.sids())).isEqualTo(11 + 2);
        assertThat(floors.writeMillis(1, topology.sids())).isEqualTo(61 + 2);
    }

    @Test
    void write_afterTheLossOfASite_waitsForTheLastSite() {
        assertThat(floors.writeMillis(3, List.of(1, 2, 3))).isEqualTo(61 + 2);
    }
}
