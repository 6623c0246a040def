package io.matriarch.core.request.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CLIENT-15: the validation of a reconfig request. Server 2 is not synchronized. */
class MembershipChangeTest {
    private final Configuration current = Configuration.parse("server.1=a:1:2;3\nserver.2=b:1:2;3\nserver.3=c:1:2;3")
            .withVersion(7);
    private final MembershipChange change = new MembershipChange(
            Membership.of(new ServerId(1), current), new ReconfigRules(true, false, 2), sid -> sid.value() != 2);

    private int err(@Nullable String joining, @Nullable String leaving, @Nullable String all, long version) {
        return change.of(new Request.Reconfig(joining, leaving, all, version), 9)
                .err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"server.4", "server.4=d=e:1:2;3", "server.4=d", "server.4=d:1:2", "4=a:1:5;6", "4=a:5:2;6"})
    void aJoiningServerNeedsAClientPortAndItsOwnAddresses(String joining) {
        assertThat(err(joining, null, null, -1)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void listsMayHaveSpacesAndEmptyParts() {
        Configuration next = change.of(new Request.Reconfig(" server.4 = d:1:2;3 ,, 5=a:4:5;6", " 2, 8,", null, 7), 9)
                .next();

        assertThat(next.members().keySet()).map(ServerId::value).containsExactly(1L, 3L, 4L, 5L);
        assertThat(next.version()).isEqualTo(9);
    }

    @Test
    void theRemainingVotersMustBeEnoughAndSynchronized() {
        assertThat(err(null, "2", null, 7)).isZero();
        assertThat(err(null, "2", null, 6)).isEqualTo(ErrorCode.BAD_VERSION);
        assertThat(err(null, "3", null, 7)).isEqualTo(ErrorCode.NEW_CONFIG_NO_QUORUM);
        assertThat(err(null, "2,3", null, 7)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(err(null, "1,2,3", null, 7)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aCompleteListIsValidatedToo() {
        assertThat(err(null, null, "server.1=a:1:2;3,server.3=c:1:2;3", -1)).isZero();
        assertThat(err(null, null, "server.1=a:1:2;3,server.3=a:2:4;5", -1)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(err(null, null, "server.1=a", -1)).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void anIdThatIsNotANumberIsMalformed() {
        assertThatThrownBy(() -> err(null, "two", null, -1)).isInstanceOf(MalformedException.class);
        assertThatThrownBy(() -> err("=d:1:2;3", null, null, -1)).isInstanceOf(MalformedException.class);
    }
}
