package io.matriarch.core.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AncestorFilterTest {
    private final Random random = new Random(1);

    @Test
    void findsWhatAScanOfAllPathsFinds() {
        AncestorFilter filter = new AncestorFilter();
        List<String> added = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            if (random.nextInt(40) < added.size()) {
                filter.remove(added.remove(random.nextInt(added.size())));
            } else {
                added.add(randomPath());
                filter.add(added.get(added.size() - 1));
            }
            String path = randomPath();

            assertThat(filter.ancestorsOf(path))
                    .containsExactlyElementsOf(added.stream()
                            .filter(each -> !each.equals(path) && (each.equals("/") || path.startsWith(each + "/")))
                            .distinct()
                            .sorted(Comparator.comparingInt(String::length).reversed())
                            .toList());
        }
    }

    private String randomPath() {
        StringBuilder path = new StringBuilder();
        for (int depth = random.nextInt(5); depth > 0; depth--) {
            path.append(List.of("/a", "/ab", "/\u4e2d").get(random.nextInt(3)));
        }
        return path.isEmpty() ? "/" : path.toString();
    }
}
