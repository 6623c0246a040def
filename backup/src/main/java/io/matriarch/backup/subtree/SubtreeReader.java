package io.matriarch.backup.subtree;

import io.matriarch.wire.Permission;
import java.io.CharConversionException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads a subtree file one znode at a time. Unknown and missing fields are errors, because a misspelled {@code acl} must not produce an
 * unprotected znode.
 */
public final class SubtreeReader implements Closeable {

    private static final String EXPECTED = "expected a file from the export command, which starts with {\"format\":\""
            + SubtreeWriter.FORMAT + "\",\"version\":1,\"root\":PATH,\"znodes\":[";

    private static final String DUPLICATE = "Duplicate Object property \"";

    /** The parser reports this encoding error as a plain IOException. */
    private static final String UNSUPPORTED_ENCODING = "Unsupported UCS-4";

    /** Parts of the parser's messages, each with the cause and the fix. */
    private static final List<Map.Entry<String, String>> CAUSES = List.of(
            Map.entry("Invalid UTF", "the text is not UTF-8; convert the file, and use \"base64\" for binary data"),
            Map.entry("comment", "JSON has no comments; remove it"),
            Map.entry(
                    "Illegal unquoted character",
                    "a string has a line break or a control character; write it as an escape such as \\n"),
            Map.entry("escape", "a backslash starts no valid escape; write a backslash as \\\\"),
            Map.entry("expecting comma", "a comma is missing, or a string has an unescaped quote"),
            Map.entry("expecting a colon", "a colon is missing after the field name"),
            Map.entry(
                    "to start property name",
                    "expected a field name in double quotes; remove a comma after the last field"),
            Map.entry(
                    "expected a valid value",
                    "expected a value; use double quotes, and remove a comma after the last element"),
            Map.entry("expected a value", "expected a value; remove a comma after the last element"),
            Map.entry("Unrecognized token", "text must be in double quotes"),
            Map.entry("close marker", "a closing bracket does not match the opening one"),
            Map.entry("umeric value", "invalid number"),
            Map.entry("exceeds the maximum", "a name or number is too long, or the nesting is too deep"));

    private static final JsonFactory JSON = JsonFactory.builderWithJackson2Defaults()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final Path file;
    private final JsonParser json;
    private String format = "";
    private long version;
    private String root = "";
    private String absoluteRoot = "";
    private @Nullable String isolation;
    private String origin = "";
    private int znodeLine = 1;
    private boolean isAtEnd;

    private SubtreeReader(Path file, JsonParser json) {
        this.file = file;
        this.json = json;
    }

    /**
     * Opens a file and reads its header.
     *
     * @throws InvalidSubtreeException if the file is not a subtree file of a supported version
     */
    public static SubtreeReader open(Path file) throws IOException {
        InputStream in = Files.newInputStream(file);
        try {
            SubtreeReader reader = new SubtreeReader(file, JSON.createParser(ObjectReadContext.empty(), in));
            try {
                reader.readHeader();
            } catch (JacksonIOException e) {
                throw e;
            } catch (JacksonException e) {
                throw reader.malformed(e);
            }
            return reader;
        } catch (JacksonIOException e) {
            in.close();
            if (e.getCause() instanceof CharConversionException
                    || e.getOriginalMessage().startsWith(UNSUPPORTED_ENCODING)) {
                throw new InvalidSubtreeException(file, 1, "not a text file: " + EXPECTED);
            }
            throw e.getCause();
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Returns the path at or below which all znodes are. */
    public String root() {
        return root;
    }

    /** Returns the protection that the file records; null if it records none. */
    public @Nullable Privacy privacy() {
        return absoluteRoot.isEmpty() ? null : Privacy.parse(absoluteRoot, isolation, origin);
    }

    /** Returns the next znode, or null after the last one if the rest of the file is valid. */
    public @Nullable SavedZnode next() throws IOException {
        try {
            if (isAtEnd) {
                return null;
            }
            if (json.nextToken() != JsonToken.END_ARRAY) {
                return readZnode();
            }
            if (readHeaderFields() || json.nextToken() != null) {
                throw invalid("unexpected content after the end of the JSON object");
            }
            isAtEnd = true;
            return null;
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    /** Returns an error that points to the line of the last znode read. */
    public InvalidSubtreeException invalidZnode(String problem) {
        return new InvalidSubtreeException(file, znodeLine, problem);
    }

    private void readHeader() throws IOException {
        enterZnodes();
        if (!hasHeader()) {
            // A tool has reordered the fields.
            try (SubtreeReader ahead = new SubtreeReader(file, JSON.createParser(ObjectReadContext.empty(), file))) {
                ahead.enterZnodes();
                ahead.json.skipChildren();
                ahead.readHeaderFields();
                if (!ahead.hasHeader()) {
                    throw invalid("\"format\", \"version\" or \"root\" is missing or wrong: " + EXPECTED);
                }
                root = ahead.root;
                absoluteRoot = ahead.absoluteRoot;
                isolation = ahead.isolation;
                origin = ahead.origin;
            }
        }
    }

    private void enterZnodes() throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT || !readHeaderFields()) {
            throw invalid("not a subtree file: " + EXPECTED);
        } else if (json.nextToken() != JsonToken.START_ARRAY) {
            throw invalid("\"znodes\" must be an array");
        }
    }

    /** Reads up to the field "znodes" or the end of the object. Returns whether it stopped at that field. */
    private boolean readHeaderFields() throws IOException {
        String field = json.nextName();
        for (; field != null && !field.equals("znodes"); field = json.nextName()) {
            switch (field) {
                case "format" -> format = string(field);
                case "version" -> version = version();
                case "root" -> root = path(field);
                case "absoluteRoot" -> absoluteRoot = path(field);
                case "isolation" -> isolation = json.nextToken() == JsonToken.VALUE_NULL ? null : currentString(field);
                case "origin" -> origin = string(field);
                default -> throw invalid("unknown field \"" + field + "\": " + EXPECTED);
            }
        }
        return field != null;
    }

    private boolean hasHeader() {
        return format.equals(SubtreeWriter.FORMAT)
                && version != 0
                && !root.isEmpty()
                && (version == SubtreeWriter.VERSION || !absoluteRoot.isEmpty());
    }

    private long version() throws IOException {
        long found = number("version");
        if (found != SubtreeWriter.VERSION && found != SubtreeWriter.PRIVATE_VERSION) {
            throw invalid(
                    "unsupported format version " + found + ": this release reads versions " + SubtreeWriter.VERSION
                            + " and " + SubtreeWriter.PRIVATE_VERSION + ". Use the release that wrote the file.");
        }
        return found;
    }

    private SavedZnode readZnode() throws IOException {
        znodeLine = json.currentTokenLocation().getLineNr();
        if (!json.isExpectedStartObjectToken()) {
            throw invalid("each element of \"znodes\" must be an object");
        }
        String path = null;
        byte[] data = null;
        int dataFields = 0;
        List<ACL> acl = List.of();
        boolean isContainer = false;
        long ttlMillis = SavedZnode.NO_TTL;
        for (String field = json.nextName(); field != null; field = json.nextName()) {
            dataFields += field.equals("data") || field.equals("base64") ? 1 : 0;
            switch (field) {
                case "path" -> path = path(field);
                case "data" -> data = text();
                case "base64" -> data = base64();
                case "acl" -> acl = acl();
                case "container" -> isContainer = bool(field);
                case "ttlMillis" -> ttlMillis = ttl();
                default ->
                    throw invalid("unknown field \"" + field
                            + "\": expected path, data, base64, acl, container or ttlMillis");
            }
        }
        if (path == null) {
            throw invalidZnode("the znode has no \"path\"");
        }
        if (!root.equals("/") && !path.equals(root) && !path.startsWith(root + "/")) {
            throw invalidZnode(path + " is outside the file's root " + root);
        }
        if (dataFields != 1) {
            throw invalidZnode(
                    path + " needs exactly one of \"data\" and \"base64\". For no data, write \"data\":null.");
        }
        if (acl.isEmpty()) {
            throw invalidZnode(
                    path + " needs an \"acl\", such as [{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"cdrwa\"}]");
        }
        if (ttlMillis == SavedZnode.NO_TTL) {
            return new SavedZnode(
                    path, data, acl, isContainer ? CreateMode.CONTAINER : CreateMode.PERSISTENT, ttlMillis);
        }
        if (isContainer) {
            throw invalidZnode(path + " cannot have both \"container\" and \"ttlMillis\"");
        }
        return new SavedZnode(path, data, acl, CreateMode.PERSISTENT_WITH_TTL, ttlMillis);
    }

    private List<ACL> acl() throws IOException {
        String expected = "\"acl\" must be an array of objects with the fields scheme, id and perms";
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw invalid(expected);
        }
        // ZooKeeper's client calls contains(null), which an immutable list rejects.
        List<ACL> acl = new ArrayList<>();
        while (json.nextToken() == JsonToken.START_OBJECT) {
            String scheme = null;
            String id = null;
            String perms = null;
            for (String field = json.nextName(); field != null; field = json.nextName()) {
                switch (field) {
                    case "scheme" -> scheme = string(field);
                    // ZooKeeper accepts a null id for some schemes.
                    case "id" -> id = json.nextToken() == JsonToken.VALUE_NULL ? "" : currentString(field);
                    case "perms" -> perms = string(field);
                    default -> throw invalid("unknown field \"" + field + "\": " + expected);
                }
            }
            if (scheme == null || scheme.isEmpty() || id == null || perms == null) {
                throw invalid(expected);
            }
            if (!perms.chars().allMatch(letter -> Permission.LETTERS.indexOf(letter) >= 0)) {
                throw invalid("invalid perms \"" + perms + "\": expected letters from " + Permission.LETTERS);
            }
            acl.add(new ACL(Permission.bits(perms), new Id(scheme, id)));
        }
        if (!json.hasToken(JsonToken.END_ARRAY)) {
            throw invalid(expected);
        }
        return acl.equals(ZooDefs.Ids.OPEN_ACL_UNSAFE) ? ZooDefs.Ids.OPEN_ACL_UNSAFE : acl;
    }

    private byte @Nullable [] text() throws IOException {
        if (json.nextToken() == JsonToken.VALUE_NULL) {
            return null;
        }
        try {
            // The encoder has a fast path only for an array.
            CharBuffer text = CharBuffer.wrap(currentString("data").toCharArray());
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(text);
            byte[] data = new byte[encoded.remaining()];
            encoded.get(data);
            return data;
        } catch (CharacterCodingException e) {
            throw invalid("\"data\" has an unpaired surrogate. Use \"base64\" for binary data.");
        }
    }

    private byte[] base64() throws IOException {
        try {
            return Base64.getDecoder().decode(string("base64"));
        } catch (IllegalArgumentException e) {
            throw invalid("invalid \"base64\": expected only letters, digits, + and /, with = as padding");
        }
    }

    private long ttl() throws IOException {
        long ttlMillis = number("ttlMillis");
        if (ttlMillis < 1 || ttlMillis > SavedZnode.MAX_TTL_MILLIS) {
            throw invalid("invalid \"ttlMillis\" " + ttlMillis + ": expected 1 to " + SavedZnode.MAX_TTL_MILLIS);
        }
        return ttlMillis;
    }

    private String path(String field) throws IOException {
        String path = string(field);
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw invalid("invalid \"" + field + "\" '" + path + "': " + e.getMessage());
        }
        return path;
    }

    private String string(String field) throws IOException {
        json.nextToken();
        return currentString(field);
    }

    private String currentString(String field) throws IOException {
        if (!json.hasToken(JsonToken.VALUE_STRING)) {
            throw invalid("\"" + field + "\" must be a string in double quotes, not " + json.getString());
        }
        return json.getString();
    }

    private long number(String field) throws IOException {
        if (json.nextToken() != JsonToken.VALUE_NUMBER_INT) {
            throw invalid("\"" + field + "\" must be a whole number without quotes, not " + json.getString());
        }
        return json.getLongValue();
    }

    private boolean bool(String field) throws IOException {
        if (!json.nextToken().isBoolean()) {
            throw invalid("\"" + field + "\" must be true or false without quotes, not " + json.getString());
        }
        return json.getBooleanValue();
    }

    /** The parser has no error codes, and its messages name its own classes and options. */
    private InvalidSubtreeException malformed(JacksonException e) {
        String problem = e.getOriginalMessage();
        if (e instanceof UnexpectedEndOfInputException || problem.startsWith("Unexpected end-of-input")) {
            return invalid("the file is truncated. Copy or export it again.");
        } else if (problem.startsWith(DUPLICATE)) {
            String field = problem.substring(DUPLICATE.length(), problem.lastIndexOf('"'));
            return invalid("the field '" + field + "' appears twice; remove one");
        }
        return invalid("invalid JSON near column " + json.currentLocation().getColumnNr() + ": "
                + CAUSES.stream()
                        .filter(cause -> problem.contains(cause.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("unexpected text; check the quotes, commas and brackets"));
    }

    private InvalidSubtreeException invalid(String problem) {
        return new InvalidSubtreeException(file, json.currentLocation().getLineNr(), problem);
    }

    @Override
    public void close() throws IOException {
        try {
            json.close();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }
}
