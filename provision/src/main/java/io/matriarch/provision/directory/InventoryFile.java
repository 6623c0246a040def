package io.matriarch.provision.directory;

import io.matriarch.server.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the text of {@code ensemble.json}. People edit that file, so every error has a line number. */
public final class InventoryFile {
    public static final String NAME = "ensemble.json";

    private static final String CUSTODY = "custody";

    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .withFeatures(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .withFeatures(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    /** Group 1 is a comment. Strings match too, so that their content is not treated as one. */
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(//[^\\r\\n]*|/\\*(?s:.*?)\\*/)");

    private static final Pattern QUOTED_VALUE = Pattern.compile("'([^']+)'");

    private static final Set<String> NULLABLE =
            Set.of("prefix", "dataDir", "heap", "backup", "directory", "retain", "software", "path", "installDir");

    private InventoryFile() {}

    public static String format(Object inventory) {
        JsonNode tree = Json.MAPPER.valueToTree(inventory);
        // Release 0.3.0 rejects an unknown field, so this one appears only where it matters.
        for (JsonNode app : tree.path("apps")) {
            if (app instanceof ObjectNode fields
                    && app.path(CUSTODY).asString("").equals(App.Custody.OWN.name())) {
                fields.remove(CUSTODY);
            }
        }
        return Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(tree) + "\n";
    }

    /**
     * Formats {@code inventory} with the comments of {@code former}. The text of an unchanged blueprint stays as it is. Every other
     * comment moves to the top.
     */
    static String rewrite(String former, boolean isSameBlueprint, Inventory inventory) {
        String text = format(inventory);
        if (commentsIn(former).isEmpty()) {
            return text;
        } else if (!isSameBlueprint) {
            return commentsIn(former) + text;
        }
        Parts kept = Parts.of(former);
        Parts fresh = Parts.of(text);
        return commentsIn(kept.before + kept.after) + fresh.before + kept.blueprint + fresh.after;
    }

    private static String commentsIn(String text) {
        return STRING_OR_COMMENT
                .matcher(text)
                .results()
                .filter(match -> match.group(1) != null)
                .map(match -> match.group(1) + "\n")
                .collect(Collectors.joining());
    }

    /** A valid file, split around the object {@code blueprint}. */
    private record Parts(String before, String blueprint, String after) {
        static Parts of(String text) {
            try (JsonParser parser = READER.createParser(text)) {
                parser.nextToken();
                while (parser.nextValue() != null && !"blueprint".equals(parser.currentName())) {
                    parser.skipChildren();
                }
                int start = (int) parser.currentTokenLocation().getCharOffset();
                int end = (int) parser.skipChildren().currentTokenLocation().getCharOffset() + 1;
                return new Parts(text.substring(0, start), text.substring(start, end), text.substring(end));
            }
        }
    }

    /** Parses the current format. {@code source} names the text in errors. */
    public static Inventory parse(String text, Object source) throws IOException {
        return parse(text, source, tree -> {});
    }

    /** Like {@link #parse(String, Object)}, after {@code migration} has edited the parsed tree. */
    static Inventory parse(String text, Object source, Consumer<JsonNode> migration) throws IOException {
        JsonNode tree;
        try {
            tree = READER.readTree(text);
        } catch (JacksonException e) {
            throw invalid(source, e.getLocation() == null ? 1 : e.getLocation().getLineNr(), e.getOriginalMessage(), e);
        }
        migration.accept(tree);
        if (tree.path("format").asInt(0) != Inventory.FORMAT) {
            throw new IOException(source + " does not have format " + Inventory.FORMAT
                    + " or an earlier one. Restore it, or use the release that wrote it.");
        }
        rejectNulls(text, source);
        addDefaults(tree.path("blueprint"));
        tree.path("apps").forEach(app -> addMissing(app, Map.of(CUSTODY, App.Custody.OWN)));
        try {
            return READER.treeToValue(tree, Inventory.class);
        } catch (JacksonException e) {
            String problem = problemOf(e);
            throw invalid(source, lineOf(text, e, problem), problem, e);
        }
    }

    private static void rejectNulls(String text, Object source) throws IOException {
        try (JsonParser parser = READER.createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.VALUE_NULL) && !NULLABLE.contains(String.valueOf(parser.currentName()))) {
                    String problem = parser.streamReadContext().pathAsPointer() + " must not be null";
                    throw invalid(source, parser.currentTokenLocation().getLineNr(), problem, null);
                }
            }
        }
    }

    /** Adds the fields that a user may omit. */
    private static void addDefaults(JsonNode blueprint) {
        addMissing(
                blueprint,
                Map.of("hostSettings", Map.of(), "jvmOptions", List.of(), "companyCa", false),
                "heap",
                "backup");
        addMissing(
                blueprint.path("backup"),
                Map.of("metricsPort", BackupHost.DEFAULT_METRICS_PORT),
                "directory",
                "retain");
    }

    static void addMissing(JsonNode node, Map<String, Object> defaults, String... nullable) {
        if (node instanceof ObjectNode object) {
            defaults.forEach((name, value) -> object.putIfAbsent(name, Json.MAPPER.valueToTree(value)));
            Stream.of(nullable).forEach(name -> object.putIfAbsent(name, object.nullNode()));
        }
    }

    private static String problemOf(JacksonException e) {
        String field = e.getPath().stream()
                .map(JacksonException.Reference::getPropertyName)
                .filter(Objects::nonNull)
                .reduce("", (outer, inner) -> inner);
        if (e.getCause() instanceof IllegalArgumentException invalid) {
            return String.valueOf(invalid.getMessage());
        } else if (e instanceof UnrecognizedPropertyException unknown) {
            return "the field '" + field + "' is unknown; expected one of "
                    + new TreeSet<>(unknown.getKnownPropertyIds().stream()
                            .map(String::valueOf)
                            .toList());
        }
        return e.getOriginalMessage().startsWith("Missing")
                ? "the field '" + field + "' is missing"
                : "the field '" + field + "' has the wrong type or an unknown value";
    }

    /** Returns the line of the value that the message quotes, or else of the field or the nearest enclosing one. */
    private static int lineOf(String text, JacksonException e, String problem) {
        String pointer = e.getPath().stream()
                .map(step -> "/" + (step.getPropertyName() == null ? step.getIndex() : step.getPropertyName()))
                .collect(Collectors.joining());
        Matcher quoted = QUOTED_VALUE.matcher(problem);
        String value = quoted.find() ? quoted.group(1) : null;
        int line = 1;
        int matchedLength = 0;
        try (JsonParser parser = READER.createParser(text)) {
            while (parser.nextToken() != null) {
                String at = parser.streamReadContext().pathAsPointer().toString();
                if (at.startsWith(pointer) && parser.getString().equals(value)) {
                    return parser.currentTokenLocation().getLineNr();
                } else if ((pointer + "/").startsWith(at + "/") && at.length() > matchedLength) {
                    matchedLength = at.length();
                    line = parser.currentTokenLocation().getLineNr();
                }
            }
        }
        return line;
    }

    private static IOException invalid(Object source, int line, String problem, @Nullable Exception cause) {
        return new IOException(source + ", line " + line + ": " + problem + ". Correct or restore the file.", cause);
    }
}
