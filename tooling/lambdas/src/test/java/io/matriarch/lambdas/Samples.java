package io.matriarch.lambdas;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Each kind of lambda and each conversion, by name; public, since another class loader has a copy of it. */
@SuppressWarnings("UnnecessaryLambda") // they are what is tested
public final class Samples implements Supplier<Map<String, Callable<?>>> {
    private final Map<String, Callable<?>> all = new LinkedHashMap<>();
    private final String own = String.valueOf(7);

    @Override
    public Map<String, Callable<?>> get() {
        captures();
        references();
        conversions();
        failures();
        return all;
    }

    private void captures() {
        long wide = own.length() + (1L << 40);
        double fraction = own.length() / 4.0;
        int[] array = {1, 2};
        all.put("nothing captured", () -> "constant");
        all.put("made once", () -> constant().equals(constant()));
        all.put("made anew", () -> capturing(1).equals(capturing(1)));
        all.put("this, and values of two slots", () -> own + wide + fraction + array[1]);
        all.put("inside another", () -> apply((Integer a) -> apply((Integer b) -> a - b, 1), 3));
        all.put("of a nested class", new Nested().secret());
        all.put("of an interface", new Nested().greeting());
        all.put("serializable", () -> ((Stored) () -> 1).getClass().isHidden());
        all.put("of a superclass elsewhere", new Nested().cleared());
    }

    private void references() {
        all.put("static", () -> apply(Samples::twice, 4L));
        all.put("bound", own::length);
        all.put("bound to an interface", List.of(1, 2)::size);
        all.put("unbound", () -> apply(String::trim, " a "));
        all.put("static of an interface", () -> Samples.<String, List<String>>apply(List::of, "a"));
        all.put(
                "private constructor",
                () -> ((Supplier<Nested>) Nested::new).get().size());
        all.put("constructor", () -> ((IntFunction<List<String>>) ArrayList::new).apply(3));
        all.put("array", () -> ((IntFunction<int[]>) int[]::new).apply(3).length);
        all.put("clone", () -> apply(int[]::clone, new int[2]).length);
        all.put("variable arguments", () -> ((BiFunction<String, Object, String>) String::format).apply("<%s>", 1));
    }

    private void conversions() {
        all.put("widened", () -> ((IntToDoubleFunction) Samples::twice).applyAsDouble(2));
        all.put("character unboxed", () -> ((ToIntFunction<Character>) Samples::code).applyAsInt('a'));
        all.put("character widened", () -> ((ToLongFunction<Character>) Samples::twice).applyAsLong('a'));
        all.put("byte unboxed", () -> apply(Byte::toUnsignedInt, Byte.valueOf((byte) -1)));
        all.put("boxed as an object", () -> ((IntFunction<String>) Samples::kind).apply(1));
        all.put("erased result unboxed", () -> ((ToLongFunction<String>) Map.of("a", 1)::get).applyAsLong("a"));
        all.put("erased truth", () -> ((Predicate<String>) Map.of("a", true)::get).test("a"));
        all.put("result dropped", () -> {
            AtomicLong sum = new AtomicLong();
            ((LongConsumer) sum::addAndGet).accept(5);
            return sum.get();
        });
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // as code that lies about its types
    private void failures() {
        all.put("wrong type", () -> ((Function) (Function<String, String>) Samples::kind).apply(1));
        all.put("null unboxed", () -> ((ToIntFunction<String>) Map.of("a", 1)::get).applyAsInt("b"));
    }

    private static Runnable constant() {
        return () -> {};
    }

    private static IntSupplier capturing(int value) {
        return () -> value;
    }

    private static <T, R> R apply(Function<T, R> function, T argument) {
        return function.apply(argument);
    }

    private static long twice(long value) {
        return 2 * value;
    }

    private static int code(char character) {
        return character;
    }

    private static String kind(Object value) {
        return value.getClass().getName();
    }

    interface Greeter {
        default Callable<String> greeting() {
            return () -> "hello " + name();
        }

        private String name() {
            return getClass().getSimpleName();
        }
    }

    private static final class Nested extends AbstractList<String> implements Greeter {
        private int removed;

        private Nested() {}

        Callable<String> secret() {
            return () -> kind(this) + removed;
        }

        Callable<Integer> cleared() {
            Range range = super::removeRange;
            return () -> {
                range.remove(0, 0);
                return ++removed;
            };
        }

        @Override
        public String get(int index) {
            throw new IndexOutOfBoundsException(index);
        }

        @Override
        public int size() {
            return 0;
        }
    }

    private interface Stored extends IntSupplier, Serializable {}

    private interface Range {
        void remove(int from, int to);
    }
}
