package io.matriarch.server.config;

import static io.matriarch.server.config.Key.OutOfRange.BY_RULE;
import static io.matriarch.server.config.Key.Source.FILE;

import io.matriarch.server.config.Key.Feature;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates and collects keys that are listed under one heading of docs/reference/configuration.md. Several sections can share a heading. */
final class Section {
    static final int MAX_PORT = 65_535;

    private final String title;
    private final Feature feature;
    private final @Nullable Explanation explanation;
    private final List<Key<?>> keys = new ArrayList<>();

    Section(String title, Feature feature) {
        this(title, feature, null);
    }

    /** Creates a section with an explanation for the keys that declare none. */
    Section(String title, Feature feature, @Nullable Explanation explanation) {
        this.title = title;
        this.feature = feature;
        this.explanation = explanation;
    }

    List<Key<?>> keys() {
        return keys;
    }

    <T> Key<T> key(String name, Syntax<T> syntax, T defaultValue) {
        Key<T> key = new Key<>(name, syntax, defaultValue, title, feature);
        keys.add(key);
        return explanation == null ? key : key.explain(explanation);
    }

    Key<String> text(String name, String defaultValue) {
        return key(name, TextSyntax.ANY, defaultValue);
    }

    Key<String> address(String name) {
        return key(name, TextSyntax.NOT_EMPTY, HostName.ANY).protective().shownDefault("all addresses");
    }

    Key<Optional<Path>> path(String name, PathSyntax syntax) {
        return key(name, syntax, Optional.empty()).from(FILE).verbatim();
    }

    Key<Boolean> bool(String name, boolean defaultValue) {
        return key(name, BooleanSyntax.STRICT, defaultValue).verbatim();
    }

    Key<Boolean> boolOrFalse(String name, boolean defaultValue) {
        return key(name, BooleanSyntax.OR_FALSE, defaultValue);
    }

    Key<Boolean> boolOrDefault(String name, boolean defaultValue) {
        return key(name, BooleanSyntax.OR_DEFAULT, defaultValue);
    }

    Key<Double> decimal(String name, double defaultValue) {
        return key(name, Syntax.DECIMAL, defaultValue);
    }

    Key<Integer> integer(String name, long defaultValue, String unit) {
        return key(name, IntegerSyntax.STRICT, Math.toIntExact(defaultValue)).unit(unit);
    }

    Key<Integer> integerOrDefault(String name, int defaultValue, String unit, int most) {
        return key(name, IntegerSyntax.OR_DEFAULT, defaultValue).unit(unit).range(0, most, "");
    }

    Key<String> clientAddress(String name) {
        return key(name, TextSyntax.CLIENT_HOST, HostName.ANY)
                .from(FILE)
                .verbatim()
                .conditional()
                .protective()
                .shownDefault("all addresses");
    }

    Key<Integer> clientPort(String name) {
        return integer(name, -1, "")
                .from(FILE)
                .range(0, MAX_PORT, "must be from 0 to 65535; 0 selects any free port")
                .outOfRange(BY_RULE)
                .shownDefault("none");
    }
}
