package io.matriarch.testkit.junit;

import io.matriarch.testkit.EnsembleBuilder;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that starts and stops ensembles. {@link Matriarch} registers it automatically. To use all options of the builder,
 * register it as a field instead: a static field gives one ensemble per class, and an instance field one per test.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final MatriarchExtension matriarch =
 *         MatriarchExtension.of(TestEnsemble.builder().servers(3).settings(s -> s.tickMillis(100)));
 * }</pre>
 */
public final class MatriarchExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(MatriarchExtension.class);
    /** The key under which the store of a class or test holds its ensemble. */
    private static final String ENSEMBLE = "ensemble";

    private final @Nullable EnsembleBuilder ensembleBuilder;
    private @Nullable TestEnsemble current;

    /** Used by JUnit for the {@link Matriarch} annotation. */
    MatriarchExtension() {
        ensembleBuilder = null;
    }

    private MatriarchExtension(EnsembleBuilder ensembleBuilder) {
        this.ensembleBuilder = ensembleBuilder;
    }

    /** Returns an extension that starts ensembles from the given builder. */
    public static MatriarchExtension of(EnsembleBuilder ensembleBuilder) {
        return new MatriarchExtension(ensembleBuilder);
    }

    /**
     * Returns the ensemble of the current test. Not suitable for tests that run in parallel.
     *
     * @throws IllegalStateException if the ensemble has not started or is already closed
     */
    public TestEnsemble ensemble() {
        TestEnsemble running = current;
        if (running == null) {
            throw new IllegalStateException("the ensemble is available only while tests are running");
        }
        return running;
    }

    // --- lifecycle ---

    @Override
    public void beforeAll(ExtensionContext context) {
        Matriarch request = findAnnotation(context);
        if (ensembleBuilder != null || (request != null && !request.isFresh())) {
            begin(context, request);
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Matriarch ofClass =
                context.getParent().map(MatriarchExtension::findAnnotation).orElse(null);
        Matriarch ofMethod = findAnnotation(context);
        if (ensembleBuilder == null && ofMethod != null) {
            begin(context, ofMethod);
        } else if (ensembleBuilder == null ? ofClass != null && ofClass.isFresh() : current == null) {
            begin(context, ofClass);
        }
        find(context).ifPresent(ensemble -> ensemble.note("test " + context.getDisplayName()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestEnsemble used = find(context).orElse(null);
        if (used == null) {
            return;
        }
        context.getExecutionException().ifPresent(failure -> printTranscript(context, used));
        TestEnsemble own = remove(context);
        if (own != null) {
            own.close();
        } else {
            used.restore();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        TestEnsemble own = remove(context);
        if (own != null) {
            own.close();
        }
    }

    private void begin(ExtensionContext context, @Nullable Matriarch request) {
        EnsembleBuilder builder = ensembleBuilder;
        if (builder == null && request != null) {
            builder =
                    TestEnsemble.builder().servers(request.servers()).settings(s -> s.tickMillis(request.tickMillis()));
        }
        if (builder != null) {
            TestEnsemble started = builder.start();
            context.getStore(NAMESPACE).put(key(), started);
            current = started;
        }
    }

    private @Nullable TestEnsemble remove(ExtensionContext context) {
        // This removes only from the context's own store, so an ensemble of a parent context is not affected.
        TestEnsemble own = context.getStore(NAMESPACE).remove(key(), TestEnsemble.class);
        if (own != null) {
            current = null;
        }
        return own;
    }

    private Optional<TestEnsemble> find(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(key(), TestEnsemble.class));
    }

    /** Returns the store key. Each extension field has its own ensemble, while all annotations share one key. */
    private Object key() {
        return ensembleBuilder == null ? ENSEMBLE : this;
    }

    private static void printTranscript(ExtensionContext context, TestEnsemble ensemble) {
        System.err.println("--- servers during " + context.getDisplayName() + ", which failed ---");
        System.err.print(ensemble.transcript());
        System.err.println("---");
    }

    /** Returns the annotation on this class or method, or the one inherited from a superclass; null if there is none. */
    private static @Nullable Matriarch findAnnotation(ExtensionContext context) {
        return context.getElement().map(MatriarchExtension::annotationOf).orElse(null);
    }

    private static @Nullable Matriarch annotationOf(AnnotatedElement element) {
        return element.getAnnotation(Matriarch.class);
    }

    // --- parameters --------------------------------------------------------------------------------------------------

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestEnsemble.class || type == TestServer.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestEnsemble ensemble = find(context)
                .orElseThrow(() -> new ParameterResolutionException(
                        "no ensemble is running yet: a per-test ensemble starts after the constructor and @BeforeAll."
                                + " Declare the parameter on the test method or on a @BeforeEach method"));
        if (parameter.getParameter().getType() == TestEnsemble.class) {
            return ensemble;
        }
        if (ensemble.servers().size() > 1) {
            throw new ParameterResolutionException(
                    "a parameter of type TestServer needs an ensemble of one server, not "
                            + ensemble.servers().size()
                            + "; declare a TestEnsemble parameter and call leader() or server(1)");
        }
        return ensemble.server(1);
    }
}
