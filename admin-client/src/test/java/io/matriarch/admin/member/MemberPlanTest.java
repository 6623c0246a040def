package io.matriarch.admin.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberPlanTest {
    private static Member voter(long id) {
        return Member.parse(new ServerId(id), "zk" + id + ":2888:3888");
    }

    private static Configuration voters(LongStream ids) {
        return Configuration.of(0, ids.mapToObj(MemberPlanTest::voter).toList(), null);
    }

    private static boolean isQuorum(Configuration members, Predicate<ServerId> servers) {
        return Membership.of(new ServerId(1), members).ofCommitted().isQuorum(servers);
    }

    /** For every set of running servers that is a quorum before and after, the participants of one step can commit the next. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void everyStep_canBeCommitted_andTheLastHasPlainVoters(int size) throws Exception {
        Configuration start = voters(LongStream.rangeClosed(1, size));
        for (long old : LongStream.rangeClosed(0, size).toArray()) {
            MemberPlan plan = new MemberPlan(voter(9), old == 0 ? null : new ServerId(old));
            Configuration goal = voters(LongStream.concat(LongStream.rangeClosed(1, size), LongStream.of(9))
                    .filter(id -> id != old));
            Configuration current = start;
            assertThat(plan.next(start).isObserver(new ServerId(9))).isTrue();
            for (int step = 0; step < 3; step++) {
                Configuration next = Configuration.parse(plan.next(current).text());
                for (int running : IntStream.range(0, 1 << size).toArray()) {
                    Predicate<ServerId> isUp = sid -> sid.value() == 9 || ((running >> (sid.value() - 1)) & 1) == 1;
                    if (isQuorum(start, isUp) && isQuorum(goal, isUp)) {
                        assertThat(isQuorum(next, isUp.and(current::isParticipant)))
                                .as("%s with %s", next.text(), running)
                                .isTrue();
                    }
                }
                current = next;
            }
            assertThat(current).isEqualTo(goal);
            assertThat(plan.next(current)).isNull();
        }
    }

    @Test
    void anInterruptedAddition_canBeUndone() throws Exception {
        Configuration start = voters(LongStream.of(1, 2, 3));
        Configuration current = start;
        for (int step = 0; step < 3; step++) {
            current = new MemberPlan(voter(4), null).next(current);
            assertThat(new MemberPlan(null, new ServerId(4)).next(current)).isEqualTo(start);
        }
    }

    @Test
    void theLastVoter_usedIdsAndAddresses_andGroups_areRefused() {
        Configuration two = voters(LongStream.of(1, 2));
        assertThatThrownBy(() -> new MemberPlan(null, new ServerId(1)).next(voters(LongStream.of(1))))
                .hasMessageContaining("last voter");
        for (Member added : List.of(
                Member.parse(new ServerId(2), "other:2888:3888"), Member.parse(new ServerId(3), "zk2:2888:3888"))) {
            assertThatThrownBy(() -> new MemberPlan(added, null).next(two)).hasMessageContaining("server.2=zk2");
        }
        assertThatThrownBy(() ->
                        new MemberPlan(voter(3), null).next(Configuration.parse(two.text() + "\ngroup.1=1\ngroup.2=2")))
                .hasMessageContaining("reconfig -members");
    }
}
