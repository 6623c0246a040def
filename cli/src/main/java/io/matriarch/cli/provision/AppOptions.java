package io.matriarch.cli.provision;

import io.matriarch.provision.directory.App.Kind;
import io.matriarch.provision.directory.App.Share;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The parsers for the values of {@code app add}. */
final class AppOptions {
    private static final String NONE = "none";

    private AppOptions() {}

    static final class Role implements ITypeConverter<Kind>, Iterable<String> {
        @Override
        public Kind convert(String text) {
            return Stream.of(Kind.values())
                    .filter(kind -> kind.word().equals(text))
                    .findFirst()
                    .orElseThrow(() ->
                            new TypeConversionException("'" + text + "' is not one of " + String.join(", ", this)));
        }

        @Override
        public Iterator<String> iterator() {
            return Stream.of(Kind.values()).map(Kind::word).iterator();
        }
    }

    static final class ZnodeLimit implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            if (text.matches("[1-9]\\d{0,17}")) {
                return Long.valueOf(text);
            } else if (text.equals(NONE)) {
                return Share.NO_LIMIT;
            }
            throw new TypeConversionException("'" + text + "' is not a limit: expected a whole number from 1, or none");
        }
    }

    /** The units are binary, like those of {@code -Xmx}. */
    static final class ByteLimit implements ITypeConverter<Long> {
        private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,17}) ?(?:b|([kmg])(?:i?b)?)?");

        @Override
        public Long convert(String text) {
            Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
            if (size.matches()) {
                int shift = size.group(2) == null ? 0 : 10 * ("kmg".indexOf(size.group(2)) + 1);
                BigInteger bytes = new BigInteger(size.group(1)).shiftLeft(shift);
                if (bytes.bitLength() < Long.SIZE) {
                    return bytes.longValue();
                }
            } else if (text.equals(NONE)) {
                return Share.NO_LIMIT;
            }
            throw new TypeConversionException(
                    "'" + text + "' is not a limit: expected a size such as 4096, 512k, 50m or 1g, or none");
        }
    }
}
