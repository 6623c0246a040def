package io.matriarch.compat.guide;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A built checkout, which provides the pages, the libraries and the launcher. */
record TestedCheckout(Path root) {
    String page(String name) throws IOException {
        return Files.readString(root.resolve(name));
    }

    /** Returns the fenced code blocks of a page in one language. Fails if there is none. */
    List<String> blocks(String name, String language) throws IOException {
        List<String> blocks = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page(name))
                .results()
                .map(block -> block.group(1))
                .toList();
        if (blocks.isEmpty()) {
            throw new IllegalStateException(name + " has no " + language + " block");
        }
        return blocks;
    }

    Path launcher() {
        return root.resolve("bin/matriarch");
    }

    /** Returns the checkout's libraries, and those third-party jars of this JVM whose file names match. */
    String classPath(Predicate<String> jars) {
        Stream<Path> libraries =
                Stream.of("keys", "candidate", "spring-boot").map(module -> root.resolve(module + "/target/classes"));
        Stream<Path> others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> {
                    String name = entry.getFileName().toString();
                    return name.endsWith(".jar") && !name.startsWith("matriarch") && jars.test(name);
                });
        return Stream.concat(libraries, others).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
