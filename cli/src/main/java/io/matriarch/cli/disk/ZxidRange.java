package io.matriarch.cli.disk;

import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --from} and {@code --to} options. They filter the output only; all records are still verified. */
final class ZxidRange {
    private static final int HEX = 16;

    @Option(
            names = "--from",
            paramLabel = "ZXID",
            converter = Hexadecimal.class,
            description = "Lowest zxid to print, in hexadecimal with or without 0x.")
    private @Nullable Zxid from;

    @Option(names = "--to", paramLabel = "ZXID", converter = Hexadecimal.class, description = "Highest zxid to print.")
    private @Nullable Zxid to;

    boolean contains(Zxid zxid) {
        boolean isBelow = from != null && from.isAfter(zxid);
        return !isBelow && (to == null || !zxid.isAfter(to));
    }

    /** Parses a hexadecimal zxid, as it appears in file names and messages. */
    static final class Hexadecimal implements ITypeConverter<Zxid> {
        @Override
        public Zxid convert(String text) {
            String digits = text.startsWith("0x") ? text.substring(2) : text;
            try {
                return new Zxid(Long.parseUnsignedLong(digits, HEX));
            } catch (NumberFormatException notHexadecimal) {
                throw new TypeConversionException(
                        "'" + text + "' is not a zxid; expected a hexadecimal number such" + " as 0x100000002");
            }
        }
    }
}
