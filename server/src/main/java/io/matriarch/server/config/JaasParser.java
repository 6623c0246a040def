package io.matriarch.server.config;

import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.security.Security;
import java.text.ParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import org.jspecify.annotations.Nullable;

/**
 * Parses the JAAS file syntax of {@link javax.security.auth.login.Configuration}. The JDK's parser reads only UTF-8 from a URL, and quotes
 * passwords in its errors. Deviation: byte order marks, UTF-16 and invisible characters outside quotes are accepted, with a warning.
 */
final class JaasParser {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]+");
    /** A reference to a system property. The JDK does not expand double braces. */
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{\\{.*?(?:}}|$)|\\$\\{([^}]*)}");

    private static final String TYPOGRAPHIC_QUOTES = "“”„‘’«»";
    private static final Map<String, LoginModuleControlFlag> FLAGS = Map.of(
            "required", LoginModuleControlFlag.REQUIRED,
            "requisite", LoginModuleControlFlag.REQUISITE,
            "sufficient", LoginModuleControlFlag.SUFFICIENT,
            "optional", LoginModuleControlFlag.OPTIONAL);

    private final UnaryOperator<String> properties;
    private final Deque<Token> tokens = new ArrayDeque<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** A token, with a type from {@link StreamTokenizer#ttype}. */
    private record Token(int type, String text, int line) {}

    /** Creates a parser for one file. {@code properties} returns null for a system property that is not set. */
    JaasParser(UnaryOperator<String> properties) {
        this.properties = properties;
    }

    /** Returns the doubtful parts of the parsed file. */
    Set<String> warnings() {
        return warnings;
    }

    /** Parses a file. The message of an exception gives the line and contains no password. */
    JaasSections parse(byte[] content) throws ParseException {
        String text;
        try {
            text = TextFiles.decode(content, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new ParseException(e.getMessage(), 0);
        }
        if (!text.equals(new String(content, StandardCharsets.UTF_8))) {
            warnings.add(
                    "it has a byte order mark or is in UTF-16, which ZooKeeper cannot read; save it as UTF-8 without the mark");
        }
        tokenize(text);
        Map<String, List<AppConfigurationEntry>> sections = new HashMap<>();
        while (!isNext(StreamTokenizer.TT_EOF)) {
            Token name = isNext('\'') ? tokens.remove() : text("a section name");
            expect('{');
            List<AppConfigurationEntry> modules = new ArrayList<>();
            while (!isNext('}')) {
                modules.add(module());
            }
            expect('}');
            expect(';');
            if (sections.put(name.text(), modules) != null) {
                throw error(name, "section " + name.text() + " is defined twice; merge the two");
            }
        }
        return new JaasSections(sections);
    }

    private void tokenize(String text) {
        StreamTokenizer in = new StreamTokenizer(new StringReader(text));
        "$_-*".chars().forEach(c -> in.wordChars(c, c));
        in.slashSlashComments(true);
        in.slashStarComments(true);
        try {
            int line = 1;
            while (in.nextToken() != StreamTokenizer.TT_EOF) {
                line = in.lineno();
                if (in.ttype == StreamTokenizer.TT_WORD) {
                    addWords(in.sval, line);
                } else {
                    tokens.add(new Token(in.ttype, in.sval == null ? "" : in.sval, line));
                }
            }
            tokens.add(new Token(StreamTokenizer.TT_EOF, "", line));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void addWords(String text, int line) {
        String[] words = INVISIBLE.split(text, -1);
        if (words.length > 1) {
            warnings.add(
                    "it has non-breaking spaces or invisible characters, which ZooKeeper misreads; replace them with spaces");
        }
        for (String word : words) {
            if (!word.isEmpty()) {
                tokens.add(new Token(StreamTokenizer.TT_WORD, word, line));
            }
        }
    }

    private AppConfigurationEntry module() throws ParseException {
        String name = text("a login module or '}'").text();
        Token flagToken = text("required after the login module");
        LoginModuleControlFlag flag = FLAGS.get(flagToken.text().toLowerCase(Locale.ROOT));
        if (flag == null) {
            throw error(
                    flagToken,
                    "expected required, requisite, sufficient or optional after the login module;"
                            + " only the last option of a module ends with ';'");
        }
        Map<String, String> options = new HashMap<>();
        while (!isNext(';')) {
            Token key = text("an option or ';'");
            expect('=');
            Token value = text("a value in double quotes");
            String expanded = expand(value);
            String earlier = options.put(key.text(), expanded);
            if (earlier != null && !earlier.equals(expanded)) {
                warnings.add("line " + key.line() + " sets " + key.text() + " again, and only the last value applies");
            }
            if (value.type() != '"' && TYPOGRAPHIC_QUOTES.indexOf(value.text().charAt(0)) >= 0) {
                warnings.add(
                        "line " + value.line() + " has typographic quotes, which become part of the value; use \"");
            }
            if (value.text().indexOf('\uFFFD') >= 0) {
                warnings.add("line " + value.line() + " has a value that is not valid UTF-8; save the file as UTF-8");
            }
        }
        expect(';');
        return new AppConfigurationEntry(name, flag, options);
    }

    private String expand(Token value) throws ParseException {
        if (!value.text().contains("${") || !isExpansionEnabled()) {
            return value.text();
        }
        StringBuilder expanded = new StringBuilder();
        Matcher reference = PROPERTY.matcher(value.text());
        while (reference.find()) {
            String name = reference.group(1);
            String replacement = name == null ? reference.group() : property(name);
            if (replacement == null) {
                throw error(value, "a value refers to a system property with ${...}, but that property is not set");
            }
            reference.appendReplacement(expanded, Matcher.quoteReplacement(replacement));
        }
        if (reference.appendTail(expanded).isEmpty()) {
            throw error(value, "a value refers to a system property with ${...}, but that property is empty");
        }
        return expanded.toString();
    }

    private @Nullable String property(String name) {
        if (name.equals("/")) {
            return FileSystems.getDefault().getSeparator();
        }
        return name.isEmpty() ? null : properties.apply(name);
    }

    private boolean isExpansionEnabled() {
        String setting = Security.getProperty("policy.expandProperties");
        return !"false".equals(setting != null ? setting : properties.apply("policy.expandProperties"));
    }

    private boolean isNext(int type) {
        return tokens.element().type() == type;
    }

    private Token text(String expected) throws ParseException {
        if (!isNext('"') && !isNext(StreamTokenizer.TT_WORD)) {
            throw unexpected(expected);
        }
        return tokens.remove();
    }

    private void expect(char type) throws ParseException {
        if (!isNext(type)) {
            throw unexpected("'" + type + "'");
        }
        tokens.remove();
    }

    private ParseException unexpected(String expected) {
        Token found = tokens.element();
        String hint = switch (found.type()) {
            case StreamTokenizer.TT_EOF -> ", but the file ends there";
            case '#' -> "; comments start with //, not #";
            case '\'' -> "; use double quotes";
            case ',' -> "; separate options with spaces, not commas";
            case '@', ':' -> "; put double quotes around a name or value with special characters";
            default -> "";
        };
        return error(found, "expected " + expected + hint);
    }

    private static ParseException error(Token at, String text) {
        return new ParseException("line " + at.line() + ": " + text, at.line());
    }
}
