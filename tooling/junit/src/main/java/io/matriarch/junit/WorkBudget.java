package io.matriarch.junit;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Fails a test method of the first tier that does too much work. The measure is the memory that the test's thread allocates, summed over
 * all invocations of the method. Unlike a duration, it does not depend on the speed or the load of the machine.
 */
public final class WorkBudget implements BeforeEachCallback, AfterEachCallback {
    /** The configuration parameter with the budget. Without a value, there is no limit. */
    static final String MEGABYTES = "matriarch.test.budgetMegabytes";

    private static final Namespace NAMESPACE = Namespace.create(WorkBudget.class);
    private static final Set<String> EXEMPT_TAGS = Set.of(VerifyTier.TAG, ReleaseTier.TAG);

    @Override
    public void beforeEach(ExtensionContext context) {
        if (budgetMegabytes(context).isPresent()) {
            context.getStore(NAMESPACE).put("start", allocatedBytes());
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Long startBytes = context.getStore(NAMESPACE).remove("start", Long.class);
        if (startBytes == null) {
            return;
        }
        long bytes = allocatedBytes() - startBytes;
        long totalBytes = context.getParent()
                .orElseThrow()
                .getStore(NAMESPACE)
                .computeIfAbsent(context.getRequiredTestMethod(), method -> new AtomicLong(), AtomicLong.class)
                .addAndGet(bytes);
        long budgetBytes = budgetMegabytes(context).orElseThrow() << 20;
        if (totalBytes > budgetBytes && totalBytes - bytes <= budgetBytes) {
            throw new AssertionError(
                    context.getRequiredTestMethod().getName() + " allocated " + (totalBytes >> 20)
                            + " MB, but a test of 'mvn test' may allocate " + (budgetBytes >> 20)
                            + " MB. Make it smaller, or annotate it with @VerifyTier. For one longer run, select it with -Dtest.");
        }
    }

    private static Optional<Long> budgetMegabytes(ExtensionContext context) {
        return context.getConfigurationParameter(MEGABYTES)
                .filter(value -> !value.isEmpty() && Collections.disjoint(context.getTags(), EXEMPT_TAGS))
                .map(Long::valueOf);
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }
}
