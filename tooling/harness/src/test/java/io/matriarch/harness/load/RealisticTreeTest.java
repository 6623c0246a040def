package io.matriarch.harness.load;

import static java.util.stream.Collectors.averagingInt;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RealisticTreeTest {
    @Test
    void hasTheShapeThatTheReportNames() {
        List<Long> requests = LongStream.range(0, 280).boxed().toList();
        List<String> paths = requests.stream()
                .map(RealisticTree::paths)
                .flatMap(List::stream)
                .toList();
        Map<String, Long> children =
                paths.stream().collect(groupingBy(path -> path.substring(0, path.lastIndexOf('/')), counting()));

        assertThat(new HashSet<>(paths).size()).isEqualTo(requests.size() * RealisticTree.EACH);
        assertThat(paths.stream().collect(averagingInt(String::length))).isCloseTo(115, within(0.5));
        assertThat(paths.stream()
                        .map(path -> path.length() - path.lastIndexOf('/') - 1)
                        .distinct())
                .containsExactly(24);
        assertThat(requests.stream().collect(averagingInt(RealisticTree::dataBytes)))
                .isCloseTo(46, within(0.5));
        assertThat(Collections.max(children.values())).isEqualTo(paths.size() / 10);
    }
}
