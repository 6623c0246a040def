package io.matriarch.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.CopyMessage;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HistoryClaim.Presence;
import io.matriarch.wire.election.HistoryClaim.Stored;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairDecoder;
import io.matriarch.wire.election.RepairMessage;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of the records that carry a provenance. Each extends the format of earlier releases, which ignore what follows it. */
class ProvenanceEncodingTest {
    private static final ServerId TWO = new ServerId(2);
    private static final EnsembleId ID = new EnsembleId(13);
    private static final Provenance PROVENANCE = Provenance.founded(new EnsembleId(11))
            .forked(ID, Zxid.of(1, 5), Zxid.of(2, 3))
            .with(Admissions.NONE.admit(TWO, -7).withVoters(new TreeSet<>(List.of(TWO))));
    private static final CopyMessage.Header HEADER =
            new CopyMessage.Header(4, Zxid.of(3, 1), Zxid.of(3, 2), 9, PROVENANCE, "c", EnsembleSecret.NONE);
    private static final SnapshotPiece NO_TABLES = new SnapshotPiece.Tables(Map.of(), Map.of());
    private static final String ENCODED = "000000000000000d 000000000000000b 0000000100000005 0000000200000003"
            + " 00000001 0000000000000002 fffffffffffffff9 00000001 0000000000000002 01";

    private static <T> void check(T value, Function<T, Bytes> encode, Function<Bytes, T> decode, String hex) {
        Bytes bytes = Bytes.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
        assertThat(encode.apply(value)).isEqualTo(bytes);
        assertThat(decode.apply(CodecProperties.inTheMiddle(bytes))).isEqualTo(value);
    }

    @Test
    void provenance() {
        check(PROVENANCE, value -> value.encode(), bytes -> Provenance.decode(new JuteReader(bytes)), ENCODED);
        CodecProperties.refusesEveryCut(PROVENANCE.encode(), bytes -> Provenance.decode(new JuteReader(bytes)));
    }

    @ParameterizedTest
    @CsvSource({
        "0, , ''",
        "13, , 000000000000000d",
        "13, 7, 000000000000000d 0000000000000007",
        "0, 7, 0000000000000000 0000000000000007",
        "0, 0, 0000000000000000 0000000000000000"
    })
    void learnerInfo(long id, @Nullable Long directory, String tail) {
        LearnerInfo info = new LearnerInfo(TWO, 0x10000, 5, 3, new EnsembleId(id), directory);

        check(
                info,
                LearnerInfo::encode,
                LearnerInfo::decode,
                "0000000000000002 00010000 0000000000000005 4d545243 00000003" + tail);
        CodecProperties.survivesEveryCut(info.encode(), LearnerInfo::decode);
    }

    @ParameterizedTest
    @CsvSource({"0, false, ''", "13, false, 000000000000000d", "13, true, 000000000000000d", "0, true, 0000000000000000"
    })
    void leaderInfo(long id, boolean isRecorded, String tail) {
        LeaderInfo info = new LeaderInfo(0x10000, 3, new EnsembleId(id), isRecorded ? PROVENANCE : null);

        check(
                info,
                LeaderInfo::encode,
                LeaderInfo::decode,
                "00010000 4d545243 00000003" + tail + (isRecorded ? ENCODED : ""));
        CodecProperties.survivesEveryCut(info.encode(), LeaderInfo::decode);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void notification(boolean isRecorded) {
        Notification plain = new Notification(PeerState.LOOKING, TWO, Zxid.ZERO, 1, 0, 2, "version=0");
        Stored stored = isRecorded ? new Stored(4, Zxid.of(3, 2), PROVENANCE, true, false) : null;
        HistoryClaim claim = new HistoryClaim(ID, false, Zxid.of(3, 1), null, null, stored)
                .with(new Presence(5, 6, true, false, true));
        String hex = HexFormat.of().formatHex(plain.encode().toByteArray())
                + "4d545243 000000000000000d 00 0000000300000001 00 0000000000000005 0000000000000006 01 00 01"
                + (isRecorded ? "0000000000000004 0000000300000002" + ENCODED + "01 00" : "");

        check(plain.with(claim), Notification::encode, Notification::decode, hex);
        assertThat(claim.provenance()).isEqualTo(isRecorded ? PROVENANCE : Provenance.unrecorded(ID));
        CodecProperties.survivesEveryCut(plain.with(claim).encode(), Notification::decode);
        CodecProperties.survivesNoise(new Random(1), plain.with(claim).encode(), Notification::decode);
    }

    @Test
    void notificationOfVersion020_givesNoCopies() {
        Notification plain = new Notification(PeerState.LOOKING, TWO, Zxid.ZERO, 1, 0, 2, "version=0");
        Presence presence = new Presence(5, 6, true, false, true);
        Stored stored = new Stored(4, Zxid.of(3, 2), PROVENANCE, true, true);
        Bytes whole = plain.with(new HistoryClaim(ID, false, Zxid.ZERO, null, presence, stored))
                .encode();

        assertThat(Notification.decode(whole.slice(0, whole.length() - 2))
                        .claim()
                        .stored())
                .isEqualTo(new Stored(4, Zxid.of(3, 2), PROVENANCE, false, false));
    }

    private static RepairMessage decodeRequested(Bytes body) {
        RepairDecoder decoder = new RepairDecoder();
        decoder.sent(new CopyMessage.Request(7, true));
        return decoder.decode(body);
    }

    @Test
    void aPieceThatDoesNotContinueTheRequestedCopyIsARefusal() {
        Bytes second = new CopyMessage.Piece(7, 1, null, List.of(NO_TABLES), List.of()).encode();
        Bytes ofAnother = new CopyMessage.Piece(8, 0, HEADER, List.of(NO_TABLES), List.of()).encode();

        assertThat(decodeRequested(second)).isEqualTo(new CopyMessage.Refusal(7));
        assertThat(decodeRequested(ofAnother)).isEqualTo(new CopyMessage.Refusal(8));
        assertThat(new RepairDecoder().decode(ofAnother)).isEqualTo(new CopyMessage.Refusal(8));
    }

    @Test
    void theFirstPieceOfACopyEndsWithTheSessionSecret() {
        EnsembleSecret secret = EnsembleSecret.active("a".repeat(64));
        CopyMessage.Header header = new CopyMessage.Header(4, Zxid.of(3, 1), Zxid.of(3, 2), 9, PROVENANCE, "c", secret);
        CopyMessage.Piece piece = new CopyMessage.Piece(7, 0, header, List.of(), List.of());

        assertThat(decodeRequested(piece.encode())).isEqualTo(piece);
    }

    @Test
    void copyMessages() {
        Map<RepairMessage, String> forms = Map.of(
                new CopyMessage.Request(7, true),
                "4d435059 00000000 0000000000000007 01",
                new CopyMessage.Refusal(7),
                "4d435059 00000002 0000000000000007",
                new CopyMessage.Piece(7, 0, HEADER, List.of(NO_TABLES), List.of(Bytes.utf8("b"))),
                "4d435059 00000001 0000000000000007 00000000 0000000000000004 0000000300000001 0000000300000002"
                        + "0000000000000009" + ENCODED + "00000001 63 00000001 00000008 00000000 00000000"
                        + "00000001 00000001 62");
        forms.forEach((message, hex) -> {
            check(message, RepairMessage::encode, ProvenanceEncodingTest::decodeRequested, hex);
            assertThat(RepairMessage.isOne(message.encode())).isTrue();
            CodecProperties.survivesEveryCut(message.encode(), ProvenanceEncodingTest::decodeRequested);
            CodecProperties.survivesNoise(new Random(1), message.encode(), ProvenanceEncodingTest::decodeRequested);
        });
    }
}
