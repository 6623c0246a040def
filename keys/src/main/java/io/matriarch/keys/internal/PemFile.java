package io.matriarch.keys.internal;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a PEM file (RFC 7468). Text between blocks and white space within them are ignored.
 *
 * @param damage describes the first block that is truncated or not Base64, which is left out of {@code blocks}; null if there is none
 */
record PemFile(List<Block> blocks, @Nullable String damage) {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]*)");
    private static final Pattern REST = Pattern.compile(
            "-----\\s*+(?:Proc-Type:\\s*4,ENCRYPTED\\s+DEK-Info:\\s*(\\S+))?([A-Za-z0-9+/=\\s]++)-----END ([A-Z0-9 ]+)-----");
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE");

    /**
     * One block.
     *
     * @param encryption the cipher and IV from OpenSSL's DEK-Info header, or null if there is no such header
     */
    record Block(String label, int line, @Nullable String encryption, String base64) {
        /** Throws IllegalArgumentException if the Base64 padding is invalid. */
        byte[] bytes() {
            return Base64.getMimeDecoder().decode(base64);
        }

        /** Omits the content, which can be a private key. */
        @Override
        public String toString() {
            return "the " + label + " block at line " + line;
        }
    }

    static PemFile parse(byte[] content) {
        // PEM is ASCII, so dropping the zero bytes also decodes UTF-16.
        String text = new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
        List<Block> blocks = new ArrayList<>();
        String damage = null;
        Matcher begin = BEGIN.matcher(text);
        Matcher rest = REST.matcher(text);
        int line = 1;
        int counted = 0;
        while (begin.find()) {
            for (; counted < begin.start(); counted++) {
                line += text.charAt(counted) == '\n' ? 1 : 0;
            }
            if (rest.region(begin.end(), text.length()).lookingAt()
                    && rest.group(3).equals(begin.group(1))) {
                blocks.add(new Block(begin.group(1), line, rest.group(1), rest.group(2)));
            } else if (damage == null) {
                damage = "the PEM block at line " + line + " is incomplete or contains invalid characters";
            }
        }
        return new PemFile(List.copyOf(blocks), damage);
    }

    /** Returns the distinct certificates in file order. Throws if there are none. */
    List<X509Certificate> certificates() throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (CERTIFICATES.contains(block.label())) {
                try {
                    certificates.add(
                            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
                } catch (CertificateException | IllegalArgumentException e) {
                    throw new CertificateException(block + " is invalid (" + e.getMessage() + ")", e);
                }
            }
        }
        if (certificates.isEmpty()) {
            throw new CertificateException(damage == null ? "the file contains no PEM certificate" : damage);
        }
        return certificates.stream().distinct().toList();
    }

    /** Returns the blocks that contain a private key in any format. */
    List<Block> keys() {
        return blocks.stream()
                .filter(block -> block.label().endsWith("PRIVATE KEY"))
                .toList();
    }

    boolean hasCertificate() {
        return blocks.stream().anyMatch(block -> CERTIFICATES.contains(block.label()));
    }
}
