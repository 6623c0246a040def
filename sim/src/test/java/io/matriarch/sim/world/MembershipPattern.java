package io.matriarch.sim.world;

import io.matriarch.sim.time.RandomSource;
import java.util.List;

/**
 * A change of members, a letter for each server from 1 on: p for a participant, o for an observer, a point for no member.
 *
 * @param before the participants come first
 * @param after at least two participants
 */
record MembershipPattern(String before, String after) {
    private static final List<Character> ROLES = List.of('p', 'p', 'o', '.');

    static MembershipPattern of(RandomSource random) {
        int voters = (int) random.between(2, 4);
        int others = (int) random.between(0, 3);
        StringBuilder before = new StringBuilder("p".repeat(voters));
        for (int i = 0; i < others; i++) {
            before.append(random.hits(0.4) ? 'o' : '.');
        }
        StringBuilder after = new StringBuilder();
        while (participants(after.toString()) < 2) {
            after.setLength(0);
            for (int i = 0; i < before.length(); i++) {
                after.append((char) random.pick(ROLES));
            }
        }
        return new MembershipPattern(before.toString(), after.toString());
    }

    int servers() {
        return before.length();
    }

    int votersBefore() {
        return participants(before);
    }

    boolean isMemberBefore(int sid) {
        return before.charAt(sid - 1) != '.';
    }

    private static int participants(String roles) {
        return (int) roles.chars().filter(role -> role == 'p').count();
    }
}
