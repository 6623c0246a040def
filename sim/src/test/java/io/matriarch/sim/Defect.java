package io.matriarch.sim;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.VisibilityBridgeStrategy;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.FixedValue;
import net.bytebuddy.implementation.StubMethod;

/**
 * A defect in the servers' code, to see whether a simulation notices: methods of the core that do something else for as long
 * as it is planted. Methods are named as in {@code zab.log.History.isNext}; those of other modules as in {@code storage.LogReplay.run}.
 */
public final class Defect {
    private final Map<Class<?>, List<UnaryOperator<DynamicType.Builder<?>>>> changes;

    private Defect(Map<Class<?>, List<UnaryOperator<DynamicType.Builder<?>>>> changes) {
        this.changes = changes;
    }

    /** {@code method} answers this, whatever it is asked. */
    public static Defect answers(String method, Object answer) {
        return in(method, name -> code -> code.method(named(name)).intercept(FixedValue.value(answer)));
    }

    /** {@code method}, which returns nothing, does nothing. */
    public static Defect skips(String method) {
        return in(method, name -> code -> code.method(named(name)).intercept(StubMethod.INSTANCE));
    }

    /** {@code method} does more or less than it should, as {@code advice} says ({@link Advice}). */
    public static Defect changes(String method, Class<?> advice) {
        return in(method, name -> code -> code.visit(Advice.to(advice).on(named(name))));
    }

    public Defect and(Defect other) {
        Map<Class<?>, List<UnaryOperator<DynamicType.Builder<?>>>> all = new LinkedHashMap<>(changes);
        other.changes.forEach((type, more) -> all.merge(type, more, (some, others) -> {
            List<UnaryOperator<DynamicType.Builder<?>>> both = new ArrayList<>(some);
            both.addAll(others);
            return both;
        }));
        return new Defect(all);
    }

    /** Runs {@code action} while servers have this defect. */
    public void during(Runnable action) {
        ByteBuddyAgent.install();
        ClassReloadingStrategy strategy = ClassReloadingStrategy.fromInstalledAgent();
        try {
            changes.forEach((type, some) -> {
                // A loaded class cannot gain a method, such as a bridge to a default method of a package-private
                // interface.
                DynamicType.Builder<?> code = new ByteBuddy()
                        .with(VisibilityBridgeStrategy.Default.NEVER)
                        .redefine(type);
                for (UnaryOperator<DynamicType.Builder<?>> change : some) {
                    code = change.apply(code);
                }
                code.make().load(type.getClassLoader(), strategy);
            });
            action.run();
        } finally {
            changes.keySet().forEach(type -> takeOut(type, strategy));
        }
    }

    private static void takeOut(Class<?> type, ClassReloadingStrategy strategy) {
        try {
            strategy.reset(ClassFileLocator.ForClassLoader.of(type.getClassLoader()), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface ChangeOf {
        UnaryOperator<DynamicType.Builder<?>> method(String name);
    }

    private static Defect in(String method, ChangeOf change) {
        int dot = method.lastIndexOf('.');
        String name = method.substring(dot + 1);
        Class<?> type;
        try {
            type = Class.forName((method.matches("(storage|wire)\\..*") ? "io.matriarch." : "io.matriarch.core.")
                    + method.substring(0, dot));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("no class of " + method, e);
        }
        if (Arrays.stream(type.getDeclaredMethods()).noneMatch(m -> m.getName().equals(name))) {
            throw new IllegalArgumentException("no method " + method);
        }
        return new Defect(Map.of(type, List.of(change.method(name))));
    }
}
