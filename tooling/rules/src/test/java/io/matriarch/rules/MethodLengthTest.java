package io.matriarch.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Limits the length of methods and constructors in main code. */
@VerifyTier
class MethodLengthTest {
    /** The limit for the lines between a method's braces, including comments and blank lines. */
    private static final int MAX_LINES = 70;

    @Test
    void methods_areWithinTheLimit() throws IOException {
        assertThat(longMethods(Repository.sources("main")))
                .as("methods with more than %d lines: extract the steps that have a name of their own", MAX_LINES)
                .isEmpty();
    }

    /** Returns the lengths of the methods that exceed the limit, by {@code File.java:method}. */
    private static Map<String, Long> longMethods(List<Path> sources) throws IOException {
        Map<String, Long> lengths = new TreeMap<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                Path file = files.asPath(unit.getSourceFile()).getFileName();
                new TreeScanner<Void, Void>() {
                    @Override
                    public Void visitMethod(MethodTree method, Void unused) {
                        if (method.getBody() != null) {
                            long open =
                                    unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method.getBody()));
                            long close =
                                    unit.getLineMap().getLineNumber(positions.getEndPosition(unit, method.getBody()));
                            long lines = close - open - 1;
                            if (lines > MAX_LINES) {
                                lengths.merge(file + ":" + method.getName(), lines, Math::max);
                            }
                        }
                        return super.visitMethod(method, null);
                    }
                }.scan(unit, null);
            }
        }
        return lengths;
    }
}
