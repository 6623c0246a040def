package io.matriarch.sim.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestDelayChecksTest {
    private static final long MILLIS = 1_000_000;
    private static final LinkId LINK = new LinkId(1);

    private final RequestDelayChecks checks = new RequestDelayChecks(1, 0);

    /** Two requests arrive at once in a session with a timeout of 100 ms. Only the ping gets a response, after 50 ms. */
    private void answerOnlyThePing(int... xids) {
        emit(
                new Effect.SendConnectResponse(
                        LINK, new ConnectResponse(100, 1, Bytes.wrap(new byte[16]), false, false)),
                0);
        for (int xid : xids) {
            JuteWriter frame = new JuteWriter();
            frame.writeInt(xid);
            checks.stepped(new Event.ClientFrame(LINK, frame.toBytes()), List.of(), 0);
        }
        emit(new Effect.SendReply(LINK, new Reply(Reply.XID_PING, 0, 0, null)), 50 * MILLIS);
    }

    private void emit(Effect effect, long nanos) {
        checks.stepped(new Event.TimePassed(), List.of(effect), nanos);
    }

    @Test
    void theDeadlineStartsAtTheResponseToAnEarlierPing() {
        answerOnlyThePing(Reply.XID_PING, 1);
        assertThatCode(() -> checks.check(150 * MILLIS)).doesNotThrowAnyException();
        assertThatThrownBy(() -> checks.check(151 * MILLIS)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void aPingThatOvertakesDoesNotExtendTheDeadline() {
        answerOnlyThePing(1, Reply.XID_PING);
        assertThatThrownBy(() -> checks.check(101 * MILLIS)).isInstanceOf(InvariantViolation.class);
    }
}
