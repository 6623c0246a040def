package io.matriarch.harness.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void allocatorsThatStartAtTheSameBlockReturnDifferentPorts() {
        FreePorts one = new FreePorts(0);
        FreePorts other = new FreePorts(0);
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            ports.add(one.allocate());
            ports.add(other.allocate());
        }
        assertThat(ports).doesNotHaveDuplicates();
    }
}
