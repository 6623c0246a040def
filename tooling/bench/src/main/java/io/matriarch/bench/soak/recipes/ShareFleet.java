package io.matriarch.bench.soak.recipes;

import java.util.List;
import java.util.stream.Stream;

/** Instances that share five parts. Every part must be worked on, and in a roll call every instance must have one. */
final class ShareFleet extends Fleet {
    static final List<String> PARTS = List.of("1", "2", "3", "4", "5");

    ShareFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        instance.session().share(path, PARTS).start((part, leadership) -> {
            granted("part " + part, instance, leadership);
            while (leadership.isCurrent()) {
                recordIfConfirmed(leadership, workOn(part), by("work", instance.number()));
                pause(500);
            }
        });
    }

    @Override
    List<String> required() {
        Stream<String> turns = isRollCall() && size() <= PARTS.size() ? byEach("work").stream() : Stream.empty();
        return Stream.concat(PARTS.stream().map(ShareFleet::workOn), turns).toList();
    }

    private static String workOn(String part) {
        return "work on part " + part;
    }
}
