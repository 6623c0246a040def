package io.matriarch.provision.host;

import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostFiles;
import io.matriarch.provision.directory.Revisions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The report of {@code setup inspect} on one host.
 *
 * @param files the host's files by their names in the ensemble directory; those that deploy last wrote start with {@code deployed/}
 */
public record HostState(Map<String, String> facts, Map<String, String> files) {
    /** Starts each line of the report, which a login banner may surround. */
    static final String PREFIX = "@matriarch ";

    /** The progress of an update that was interrupted. */
    public enum Update {
        NONE,
        /** The host may have a part of the new state. */
        PARTIAL,
        /** The host has the new state, and nobody has seen the server return. */
        UNCONFIRMED
    }

    /** Parses the lines that start with {@link #PREFIX}. */
    public static HostState parse(List<String> lines) {
        HostState state = new HostState(new HashMap<>(), new HashMap<>());
        for (String line : lines) {
            String[] words = (line.substring(PREFIX.length()) + " ").split(" ", 2);
            if (words[0].startsWith("file:")) {
                String name = words[0].substring("file:".length());
                state.files.put(name, new String(Base64.getMimeDecoder().decode(words[1]), charsetOf(name)));
            } else {
                state.facts.put(words[0], words[1].strip());
            }
        }
        return state;
    }

    /** A server reads zoo.cfg as Latin-1. That encoding also preserves every byte of the files that deploy edits line by line. */
    public static Charset charsetOf(String name) {
        return name.endsWith(HostFiles.SETTINGS) || name.endsWith(HostFiles.JVM_OPTIONS) || name.equals("members")
                ? StandardCharsets.ISO_8859_1
                : StandardCharsets.UTF_8;
    }

    public boolean isInstalled() {
        return facts.containsKey("installed");
    }

    public boolean isRunning() {
        return facts.containsKey("running");
    }

    /** Returns the state's name in the JSON plan. */
    public String name() {
        return !isInstalled() ? "missing" : isRunning() ? "running" : "stopped";
    }

    /** Whether the server has a snapshot or a transaction log. */
    public boolean hasData() {
        return facts.containsKey("data");
    }

    public boolean hasDebianPackage() {
        return facts.containsKey("debian");
    }

    /** Returns null if Matriarch is not installed. */
    public @Nullable Build build() {
        Build build = Build.parse(facts.getOrDefault("version", ""));
        return build == null ? null : build.withDigest(facts.getOrDefault("jar", ""));
    }

    public Update update() {
        return Update.valueOf(facts.getOrDefault("update", "none").toUpperCase(Locale.ROOT));
    }

    public Revisions revisions() {
        return Revisions.parse(files.get(Revisions.NAME));
    }

    /** Whether the host has had a change that {@code directory} lacks. */
    public boolean isAheadOf(EnsembleDirectory directory) throws IOException {
        return !directory.revisions().includes(revisions());
    }

    /** The files include private keys. */
    @Override
    public String toString() {
        return facts.toString();
    }
}
