package io.matriarch.sim.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Reads the words of one scenario command from left to right. Throws IllegalArgumentException if they do not fit. */
final class ScenarioLine {
    private final String text;
    private final Deque<String> words;

    ScenarioLine(String text) {
        this.text = text;
        this.words = new ArrayDeque<>(List.of(text.strip().split(" +")));
    }

    boolean hasMore() {
        return !words.isEmpty();
    }

    boolean hasNumber() {
        return hasMore() && words.getFirst().matches("[0-9]+");
    }

    String word() {
        require(hasMore(), "a word is missing");
        return words.removeFirst();
    }

    /** Consumes the next word if it is {@code keyword}. */
    boolean accept(String keyword) {
        return keyword.equals(words.peekFirst()) && words.remove(keyword);
    }

    ScenarioLine skip(String keyword) {
        require(accept(keyword), "expected '" + keyword + "'");
        return this;
    }

    int number() {
        require(hasNumber(), "expected a number");
        return Integer.parseInt(word());
    }

    /** Reads one or more numbers. */
    List<Integer> numbers() {
        List<Integer> numbers = new ArrayList<>();
        do {
            numbers.add(number());
        } while (hasNumber());
        return numbers;
    }

    String rest() {
        String rest = String.join(" ", words);
        words.clear();
        return rest;
    }

    void require(boolean condition, String problem) {
        if (!condition) {
            throw invalid(problem);
        }
    }

    IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(
                "Invalid command '" + text + "': " + problem + ". See docs/internals/testing.md.");
    }
}
