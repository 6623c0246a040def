package io.matriarch.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the translations of glibc's messages from its catalogs, which are in the MO format of GNU gettext. */
final class LibcTranslations {
    private static final int MAGIC = 0x950412de;
    private static final int COUNT_AT = 8;
    private static final int ORIGINALS_AT = 12;
    private static final int TRANSLATIONS_AT = 16;
    private static final Pattern CHARSET = Pattern.compile("charset=(\\S+)");

    private LibcTranslations() {}

    /** Maps each translation of a wanted English text to that text. Each of the {@code roots} has one directory per language. */
    static Map<String, String> read(List<Path> roots, Predicate<String> isWanted) {
        Map<String, String> found = new HashMap<>();
        for (Path root : roots) {
            try (Stream<Path> languages = Files.list(root)) {
                languages.forEach(language -> readCatalog(language.resolve("LC_MESSAGES/libc.mo"), isWanted, found));
            } catch (IOException | UncheckedIOException missing) {
                // No translations are installed there.
            }
        }
        return found;
    }

    private static void readCatalog(Path file, Predicate<String> isWanted, Map<String, String> found) {
        try {
            ByteBuffer catalog = ByteBuffer.wrap(Files.readAllBytes(file));
            catalog.order(catalog.getInt(0) == MAGIC ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
            Matcher header = CHARSET.matcher(text(catalog, TRANSLATIONS_AT, 0, StandardCharsets.ISO_8859_1));
            Charset charset = header.find() ? Charset.forName(header.group(1)) : StandardCharsets.UTF_8;
            for (int i = 1; i < catalog.getInt(COUNT_AT); i++) {
                String english = text(catalog, ORIGINALS_AT, i, StandardCharsets.ISO_8859_1);
                if (isWanted.test(english)) {
                    found.put(text(catalog, TRANSLATIONS_AT, i, charset), english);
                }
            }
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException unusable) {
            // The C library does not use a missing or invalid catalog either.
        }
    }

    /** Reads an entry of a table that has a length and an offset for each message. */
    private static String text(ByteBuffer catalog, int tableAt, int index, Charset charset) {
        int entry = catalog.getInt(tableAt) + index * 2 * Integer.BYTES;
        return charset.decode(catalog.slice(catalog.getInt(entry + Integer.BYTES), catalog.getInt(entry)))
                .toString();
    }
}
