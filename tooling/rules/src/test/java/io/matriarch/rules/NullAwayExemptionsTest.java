package io.matriarch.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ensures that the list of files that NullAway skips only shrinks. Uses hashes, because a source archive has no Git history. */
@VerifyTier
class NullAwayExemptionsTest {
    private final List<String> exempt = Repository.entries("nullaway-exempt.txt");

    @Test
    void everyEntry_hasAFile() {
        assertThat(exempt.stream()
                        .filter(file -> !Files.isRegularFile(Repository.root().resolve(file))))
                .as("entries without a file: delete them from nullaway-exempt.txt")
                .isEmpty();
    }

    @Test
    void noEntry_wasAdded() {
        String original = String.join(" ", Repository.entries("nullaway-exempt.hashes"));
        assertThat(hash(original))
                .as("nullaway-exempt.hashes has changed: restore it")
                .isEqualTo("5c8c6a70d2");
        assertThat(exempt.stream().filter(file -> !original.contains(hash(file))))
                .as("new entries in nullaway-exempt.txt: delete them, and fix NullAway's findings in these files")
                .isEmpty();
    }

    private static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 5);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
