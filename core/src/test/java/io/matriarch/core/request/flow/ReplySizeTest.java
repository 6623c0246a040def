package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The estimates that limit output follow the real encoding. */
class ReplySizeTest {
    private static final Stat STAT = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    private static final String PATH = "/" + "p".repeat(995);
    private static final List<String> NAMES = Collections.nCopies(50, PATH);
    private static final Bytes DATA = Bytes.wrap(new byte[1_000]);

    static List<Response> lists() {
        return List.of(
                new Response.Children(NAMES),
                new Response.Children(encoded(50)),
                new Response.ChildrenWithStat(NAMES, STAT),
                new Response.Ephemerals(NAMES),
                new KeeperResponse.Descendants(NAMES));
    }

    static List<Response> flat() {
        return List.of(
                new Response.StatOnly(STAT),
                new WatchEvent(1, 3, PATH),
                new Response.Data(DATA, STAT),
                new Response.Data(null, STAT),
                new Response.AclList(List.of(new Acl(1, new Id("digest", PATH))), STAT),
                new Response.WhoAmI(List.of(new Id(PATH, PATH))),
                new Response.Created(PATH),
                new Response.CreatedWithStat(PATH, STAT),
                new Response.SyncPath(PATH),
                new Response.SyncPath(null));
    }

    private static EncodedStrings encoded(int count) {
        EncodedStrings names = new EncodedStrings();
        names.addAll(Collections.nCopies(count, PATH));
        return names;
    }

    private static long encodedBytes(Response body) {
        JuteWriter out = new JuteWriter(1_000);
        new Reply(1, 1, ErrorCode.OK, body).encodeFramed(out);
        return out.length();
    }

    private static void assertCloseToEncoding(Response body) {
        assertThat(ReplySize.of(body) - encodedBytes(body)).isBetween(0L, ReplySize.FIXED_BYTES);
    }

    @ParameterizedTest
    @MethodSource("flat")
    void aFlatResponseUsesAboutItsEncoding(Response body) {
        assertCloseToEncoding(body);
        assertThat(ReplySize.heapBytes(body)).isEqualTo(ReplySize.of(body));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void aListMayUseTwiceItsEncoding(Response body) {
        assertCloseToEncoding(body);
        assertThat(ReplySize.heapBytes(body) - 2 * encodedBytes(body)).isBetween(0L, 1_000L);
    }

    @Test
    void aListWithDataCountsEachChild() {
        Response body = new KeeperResponse.ChildrenWithData(
                NAMES, STAT, Collections.nCopies(50, STAT), Collections.nCopies(50, DATA));

        assertCloseToEncoding(body);
        assertThat(ReplySize.heapBytes(body) - encodedBytes(body) - SharedBuffers.MIN_LISTING_BYTES)
                .isBetween(50L * ReplySize.RESULT_BYTES, 60L * ReplySize.RESULT_BYTES);
    }

    @Test
    void theResultsOfAMultiCountAStatOnlyIfTheyHaveOne() {
        for (OpResult result : List.of(
                new OpResult(OpCode.DELETE, ErrorCode.OK, null),
                new OpResult(OpCode.CREATE, ErrorCode.OK, new Response.Created("/a")),
                new OpResult(OpCode.ERROR, ErrorCode.NO_NODE, new Response.ErrorBody(ErrorCode.NO_NODE)),
                new OpResult(OpCode.SET_DATA, ErrorCode.OK, new Response.StatOnly(STAT)))) {
            Response body = new Response.MultiResults(Collections.nCopies(1_000, result));

            assertThat(ReplySize.of(body)).isBetween(encodedBytes(body), encodedBytes(body) * 3 / 2);
            assertThat(ReplySize.heapBytes(body) - ReplySize.of(body)).isEqualTo(1_000L * ReplySize.RESULT_BYTES);
        }
    }

    @Test
    void sharedBuffersAreNotChargedToTheResponse() {
        Bytes shared = Bytes.wrap(new byte[SharedBuffers.MIN_DATA_BYTES]);

        assertThat(ReplySize.heapBytes(new Response.Data(shared, STAT))).isEqualTo(ReplySize.FIXED_BYTES);
        assertThat(ReplySize.heapBytes(new Response.Children(encoded(500))))
                .isEqualTo(ReplySize.FIXED_BYTES + SharedBuffers.MIN_DATA_BYTES);
    }
}
