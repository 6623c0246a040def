package io.matriarch.keys.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Decodes PEM private keys in PKCS #8, PKCS #1 (RSA) and SEC 1 (EC) format, with or without encryption. */
final class PemKeyDecoder {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String CONVERT =
            "convert the key to PKCS #8 with 'openssl pkcs8 -topk8 -v2 aes-256-cbc -in old.pem -out new.pem'";

    /** The encoded object identifier rsaEncryption, and its NULL parameters. */
    private static final String RSA_ALGORITHM = "06092a864886f70d0101010500";
    /** The encoded object identifier id-ecPublicKey. */
    private static final String EC_ALGORITHM = "06072a8648ce3d0201";
    /** The tag of the curve in a SEC 1 key. */
    private static final int CURVE_TAG = 0xA0;

    private static final int SALT_BYTES = 8;
    private static final Map<String, Integer> KEY_BYTES_BY_CIPHER =
            Map.of("AES-128-CBC", 16, "AES-192-CBC", 24, "AES-256-CBC", 32, "DES-EDE3-CBC", 24);

    private PemKeyDecoder() {}

    /** Decodes {@code block}. The message of an exception names the block and the cause. */
    static PrivateKey decode(PemFile.Block block, String password) throws GeneralSecurityException {
        boolean isEncrypted = block.encryption() != null || block.label().startsWith("ENCRYPTED");
        try {
            return fromPkcs8(toPkcs8(block, password));
        } catch (NoSuchAlgorithmException e) {
            throw new KeyException(block + " is not supported (" + e.getMessage() + "); " + CONVERT, e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            if (!isEncrypted) {
                throw new KeyException(block + " is invalid (" + e.getMessage() + ")", e);
            }
            String cause = password.isEmpty() ? "no password is set" : "the password does not decrypt it";
            throw new KeyException(block + " is encrypted, and " + cause, e);
        }
    }

    private static byte[] toPkcs8(PemFile.Block block, String password) throws GeneralSecurityException {
        String encryption = block.encryption();
        byte[] der = encryption == null ? block.bytes() : decryptTraditional(block.bytes(), encryption, password);
        return switch (block.label()) {
            case "PRIVATE KEY" -> der;
            case "ENCRYPTED PRIVATE KEY" -> decryptPkcs8(der, password);
            case "RSA PRIVATE KEY" -> wrap(der, RSA_ALGORITHM, new byte[0]);
            case "EC PRIVATE KEY" -> wrap(der, EC_ALGORITHM, curveOf(der));
            default -> throw new NoSuchAlgorithmException("expected PKCS #8, PKCS #1 or SEC 1");
        };
    }

    /** Wraps a key in a PKCS #8 PrivateKeyInfo, the only format that the JDK reads. */
    private static byte[] wrap(byte[] key, String algorithm, byte[] parameters) {
        return Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.INTEGER, new byte[] {0}),
                Der.encode(Der.SEQUENCE, HexFormat.of().parseHex(algorithm), parameters),
                Der.encode(Der.OCTET_STRING, key));
    }

    private static byte[] curveOf(byte[] sec1) throws InvalidKeySpecException {
        return Der.elementsOf(sec1).stream()
                .filter(element -> element.tag() == CURVE_TAG)
                .findFirst()
                .orElseThrow(() -> new InvalidKeySpecException("the key does not name its curve"))
                .content();
    }

    /** Decrypts OpenSSL's traditional format, which derives the key with MD5 from the password and the start of the IV. */
    private static byte[] decryptTraditional(byte[] encrypted, String dekInfo, String password)
            throws GeneralSecurityException {
        String[] fields = dekInfo.split(",", 2);
        Integer keyBytes = KEY_BYTES_BY_CIPHER.get(fields[0]);
        if (keyBytes == null || fields.length < 2) {
            throw new NoSuchAlgorithmException("it is encrypted with " + fields[0]);
        }
        byte[] iv = HexFormat.of().parseHex(fields[1]);
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = new byte[2 * md5.getDigestLength()];
        byte[] digest = new byte[0];
        for (int at = 0; at < key.length; at += digest.length) {
            md5.update(digest);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(iv, 0, SALT_BYTES);
            digest = md5.digest();
            System.arraycopy(digest, 0, key, at, digest.length);
        }
        String algorithm = fields[0].startsWith("AES") ? "AES" : "DESede";
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, keyBytes, algorithm), new IvParameterSpec(iv));
        return cipher.doFinal(encrypted);
    }

    private static byte[] decryptPkcs8(byte[] der, String password) throws GeneralSecurityException {
        EncryptedPrivateKeyInfo encrypted;
        try {
            encrypted = new EncryptedPrivateKeyInfo(der);
        } catch (IOException e) {
            throw new NoSuchAlgorithmException("Java cannot read its encryption parameters: " + e.getMessage(), e);
        }
        String algorithm = encrypted.getAlgName();
        if (algorithm.equals("PBES2") || algorithm.equals(PBES2)) {
            // For PBES2, the JDK exposes the actual algorithm name only through toString() of the parameters.
            algorithm = String.valueOf(encrypted.getAlgParameters());
        }
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray())),
                encrypted.getAlgParameters());
        return encrypted.getKeySpec(cipher).getEncoded();
    }

    private static PrivateKey fromPkcs8(byte[] der) throws GeneralSecurityException {
        InvalidKeySpecException failure =
                new InvalidKeySpecException("expected an RSA, EdDSA or DSA key, or an EC key with a named curve");
        for (String algorithm : List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (InvalidKeySpecException e) {
                // The key uses a different algorithm. Try the next one.
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }
}
