package io.matriarch.server.tls;

import static io.matriarch.harness.tls.Asn1.OBJECT_IDENTIFIER;
import static io.matriarch.harness.tls.Asn1.OCTET_STRING;
import static io.matriarch.harness.tls.Asn1.SEQUENCE;
import static io.matriarch.harness.tls.Asn1.encode;
import static io.matriarch.harness.tls.Asn1.generalizedTime;
import static io.matriarch.harness.tls.Asn1.hex;

import io.matriarch.harness.tls.TestIdentity;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** What an OCSP responder says about one certificate (RFC 6960), in the few lines of DER that it takes. */
final class OcspAnswer {
    private static final byte[] BASIC_RESPONSE = encode(OBJECT_IDENTIFIER, hex("2b0601050507300101"));

    private OcspAnswer() {}

    static byte[] to(byte[] question, List<X509Certificate> revoked, TestIdentity issuer) {
        // OCSPRequest, TBSRequest, requestList, Request: each the first element of the one before.
        ByteBuffer at = ByteBuffer.wrap(question);
        for (int i = 0; i < 4; i++) {
            at = content(at);
        }
        byte[] certificateId = whole(at);
        ByteBuffer parts = content(ByteBuffer.wrap(certificateId));
        whole(parts);
        whole(parts);
        whole(parts);
        BigInteger serial = new BigInteger(rest(content(parts)));
        boolean isRevoked =
                revoked.stream().anyMatch(each -> each.getSerialNumber().equals(serial));
        // A while ago: what is revoked later than the check began is not revoked yet.
        Instant known = Instant.now().minusSeconds(60);
        byte[] now = generalizedTime(known);
        byte[] status = isRevoked ? encode(0xa1, now) : encode(0x80);
        byte[] single = encode(SEQUENCE, certificateId, status, now);
        byte[] responder =
                encode(0xa1, issuer.certificate().getSubjectX500Principal().getEncoded());
        byte[] told = encode(SEQUENCE, responder, now, encode(SEQUENCE, single));
        byte[] basic = issuer.sign(told);
        byte[] response = encode(SEQUENCE, BASIC_RESPONSE, encode(OCTET_STRING, basic));
        return encode(SEQUENCE, encode(10, new byte[] {0}), encode(0xa0, response));
    }

    /** The inside of the element that comes next, which is passed. */
    private static ByteBuffer content(ByteBuffer in) {
        in.get();
        int length = in.get() & 0xff;
        if (length > 0x80) {
            int count = length - 0x80;
            length = 0;
            for (int i = 0; i < count; i++) {
                length = (length << 8) | (in.get() & 0xff);
            }
        }
        ByteBuffer inside = in.slice(in.position(), length);
        in.position(in.position() + length);
        return inside;
    }

    /** The element that comes next, with its head. */
    private static byte[] whole(ByteBuffer in) {
        int start = in.position();
        content(in);
        return Arrays.copyOfRange(in.array(), in.arrayOffset() + start, in.arrayOffset() + in.position());
    }

    private static byte[] rest(ByteBuffer in) {
        byte[] rest = new byte[in.remaining()];
        in.get(rest);
        return rest;
    }
}
