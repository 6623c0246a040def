package io.matriarch.spring;

import io.matriarch.spring.ClassFiles.Member;
import io.matriarch.spring.ValueFlow.Closure;
import io.matriarch.spring.ValueFlow.Value;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Rejects calls of {@link LeaderOnly} methods through {@code this}, which bypass the bean's proxy, unless they run inside a guarded call of
 * the same election. Follows {@code this} from each method that other code can call, through helpers, lambdas, fields and inner classes.
 * The new object in a {@code @Bean} method has no proxy either, and is followed like {@code this}.
 *
 * <p>A lambda or an object that holds {@code this} is assumed to run wherever it is passed to other code as a callback. It is assumed to
 * run outside any guard if that code is a scheduler or an executor, or if the analysis loses it: in an array, a static field, a parameter
 * of type {@code Object} such as a collection's, or the result of a callback.
 */
final class SelfInvocations {
    /** The types that run their arguments later or on another thread. */
    private static final Set<String> SCHEDULERS = Set.of(
            "java/lang/Thread",
            "java/lang/Thread$Builder",
            "java/util/Timer",
            "java/util/concurrent/CompletionService",
            "java/util/concurrent/Executor",
            "java/util/concurrent/ThreadFactory",
            "org/springframework/scheduling/TaskScheduler",
            "org/springframework/scheduling/config/ScheduledTaskRegistrar");

    private final Class<?> type;
    private final @Nullable Member factory;
    private final Map<Method, LeaderOnly> guarded;
    private final Map<Member, Method> guardedCode = new HashMap<>();

    /** The private methods of an annotated class. They look guarded, but are not if a callback schedules them. */
    private final Map<Member, Method> privateCode = new HashMap<>();

    /** The default methods of libraries, such as {@code Consumer.andThen}. The lambdas that they return run only on request. */
    private final Set<Member> combinators = new HashSet<>();

    private final ClassFiles files;
    private final List<String> hierarchy;
    private final Map<String, Value> fields = new HashMap<>();
    private final Map<Invocation, Value> results = new HashMap<>();
    private final Set<Member> reached = new HashSet<>();
    private final Set<Closure> lost = new HashSet<>();

    /** @param election the election under whose guard the method runs, or null */
    private record Invocation(
            Member method, List<Value> arguments, @Nullable String election, boolean isCallbackTask) {}

    SelfInvocations(BeanClass bean, Map<Method, LeaderOnly> guarded) {
        this.type = bean.type();
        this.factory = Optional.ofNullable(bean.factory()).map(Member::of).orElse(null);
        this.guarded = guarded;
        this.files = new ClassFiles(type);
        this.hierarchy = files.hierarchy(ClassFiles.nameOf(type));
        guarded.keySet().forEach(method -> guardedCode.put(Member.of(method), method));
    }

    /**
     * @param isCalledBySpring selects the private and protected methods that are not only helpers
     * @throws IllegalStateException with the method, its caller and the fix
     */
    void reject(List<Method> methods, Predicate<Method> isCalledBySpring) {
        List<Method> helpers = new ArrayList<>();
        List<Member> entries = new ArrayList<>(files.declared(hierarchy.get(0)));
        entries.removeIf(member -> !member.isConstructor());
        if (factory != null) {
            entries.add(factory);
        }
        for (Method method : methods) {
            if (Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            Member code = Member.of(method);
            if (Modifier.isPrivate(method.getModifiers()) && AnnotatedMethods.isAnnotated(type, method)) {
                privateCode.put(code, method);
            }
            if (method.isDefault() && !isNear(code.owner()) && !isCalledBySpring.test(method)) {
                combinators.add(code);
            }
            boolean isInternal = (method.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED)) != 0;
            if (isInternal && !guarded.containsKey(method) && !isCalledBySpring.test(method)) {
                helpers.add(method);
            } else {
                entries.add(code);
            }
        }
        enterAll(entries);
        // A helper without a caller here has one elsewhere, such as a framework.
        helpers.stream().map(Member::of).filter(one -> !reached.contains(one)).forEach(entries::add);
        enterAll(entries);
    }

    private void enterAll(List<Member> entries) {
        Map<String, Value> before;
        do { // a method can read a field that a later one writes
            before = Map.copyOf(fields);
            results.clear();
            lost.clear();
            entries.forEach(this::enter);
        } while (!fields.equals(before));
    }

    private void enter(Member entry) {
        Method method = guardedCode.get(entry);
        Caller caller = new Caller(entry, method == null ? null : electionOf(method), false);
        Value result = caller.follow(entry, entry.equals(factory) ? List.of() : List.of(Value.BEAN));
        if (!combinators.contains(entry)) {
            caller.lose(result);
        }
    }

    private String electionOf(Method method) {
        return Optional.ofNullable(guarded.get(method)).orElseThrow().value();
    }

    /** Whether the class is likely to be the application's. Following {@code this} through libraries would take long. */
    private boolean isNear(String owner) {
        String[] packages = type.getPackageName().split("\\.", 3);
        String root = packages.length == 1 ? packages[0] : packages[0] + "/" + packages[1];
        return owner.startsWith(root + "/")
                || (root.isEmpty() && !owner.contains("/"))
                || hierarchy.stream().anyMatch(one -> owner.startsWith(one + "$"));
    }

    private boolean isScheduler(Member method) {
        return method.name().startsWith("schedule")
                || method.name().endsWith("Async")
                || files.hierarchy(method.owner()).stream().anyMatch(SCHEDULERS::contains);
    }

    /** The code that runs on behalf of one entry method, with or without a guard. */
    private final class Caller implements ValueFlow.Effects {
        private final Member entry;
        private final @Nullable String election;

        /** Whether an entry method without a guard has scheduled the code. */
        private final boolean isCallbackTask;

        Caller(Member entry, @Nullable String election, boolean isCallbackTask) {
            this.isCallbackTask = isCallbackTask;
            this.entry = entry;
            this.election = election;
        }

        Value follow(Member code, List<Value> arguments) {
            Invocation invocation = new Invocation(code, arguments, election, isCallbackTask);
            Value known = results.putIfAbsent(invocation, Value.OTHER); // ends a recursion
            if (known != null) {
                return known;
            }
            reached.add(code);
            Value result = ValueFlow.follow(files, code, arguments, this);
            results.put(invocation, result);
            return result;
        }

        private Value call(Member method, boolean isVirtual, List<Value> arguments) {
            boolean isOnBean = !arguments.isEmpty() && arguments.get(0).isBean();
            Member target = isOnBean && isVirtual && !files.isPrivate(method) ? method.in(hierarchy.get(0)) : method;
            Member code = files.resolve(target).orElse(null);
            if (code == null) {
                return Value.OTHER;
            }
            Method bypassed = isOnBean ? guardedCode.get(code) : null;
            if (bypassed != null && !electionOf(bypassed).equals(election) && !isConfiguration(bypassed)) {
                throw AnnotatedMethods.invalid(LeaderOnly.class, bypassed, problem(), null);
            }
            Method helper = isOnBean && isCallbackTask ? privateCode.get(code) : null;
            if (helper != null) {
                String problem =
                        problem() + " The annotation of the class does not cover a private method, so also remove"
                                + " 'private'.";
                throw AnnotatedMethods.invalid(LeaderOnly.class, helper, problem, null);
            }
            return follow(code, arguments);
        }

        /** A class's annotation covers neither an injected setter, nor one that the {@code @Bean} method calls. */
        private boolean isConfiguration(Method method) {
            return entry.equals(factory)
                    && !isCallbackTask
                    && method.getName().matches("set[A-Z].*")
                    && method.getParameterCount() == 1
                    && !AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class);
        }

        private String problem() {
            if (entry.equals(factory)) {
                return entry.owner().replace('/', '.') + "." + entry.name()
                        + "() calls, schedules or stores it on the new object, which bypasses the guard. Pass a setting to the"
                        + " constructor. Move any other call to another bean, and inject " + type.getSimpleName()
                        + " there.";
            }
            return (entry.isConstructor()
                            ? "the constructor of " + type.getName()
                            : type.getName() + "." + entry.name() + "()")
                    + " calls, schedules or stores it through 'this', which bypasses the guard. Add the field '@Lazy @Autowired "
                    + type.getSimpleName()
                    + " self;' and use 'self' instead of 'this', or move the method to another bean.";
        }

        @Override
        public Value invoke(Opcode opcode, Member method, List<Value> arguments) {
            if (entry.equals(factory)
                    && method.isConstructor()
                    && method.owner().equals(hierarchy.get(0))) {
                return Value.BEAN;
            }
            if (arguments.stream().noneMatch(Value::isKnown)) {
                return Value.OTHER;
            }
            if (method.owner().equals("java/util/Objects") && method.name().equals("requireNonNull")) {
                return arguments.get(0);
            }
            boolean isStatic = opcode == Opcode.INVOKESTATIC;
            boolean isVirtual = !isStatic && opcode != Opcode.INVOKESPECIAL;
            if (isStatic ? hierarchy.contains(method.owner()) : arguments.get(0).isBean()) {
                return call(method, isVirtual, arguments);
            }
            boolean isFollowed =
                    files.resolve(method).filter(code -> isNear(code.owner())).isPresent();
            Value passed = passed(method, arguments, isStatic ? 0 : 1);
            if (isVirtual && isFollowed) { // the receiver may override the method
                run(overrides(arguments.get(0), method));
            } else if (isVirtual) {
                passed = passed.or(arguments.get(0));
            }
            (isScheduler(method) ? new Caller(entry, null, !guardedCode.containsKey(entry)) : this).run(passed);
            if (!isFollowed) {
                loseData(method, arguments, isStatic ? 0 : 1);
            }
            Value result = isFollowed ? call(method, isVirtual, arguments) : Value.OTHER;
            if (method.isConstructor()) {
                return passed.or(holder(method.owner()));
            }
            String returned = ClassFiles.nameOf(method.type().returnType());
            boolean isWrapper =
                    files.isFunctional(returned) || files.hierarchy(returned).contains("java/lang/Runnable");
            return isWrapper ? result.or(passed) : result;
        }

        /** A method that receives a lambda as an {@code Object} does not run it, but can keep it for any other code. */
        private void loseData(Member method, List<Value> arguments, int firstParameter) {
            int slot = firstParameter;
            for (ClassDesc parameter : method.type().parameterList()) {
                if (parameter.equals(ConstantDescs.CD_Object)) {
                    lose(arguments.get(slot));
                }
                slot += TypeKind.from(parameter).slotSize();
            }
        }

        private Value overrides(Value receiver, Member method) {
            Set<Closure> closures = new LinkedHashSet<>(receiver.closures());
            closures.removeIf(closure -> !closure.method().in(method.owner()).equals(method));
            return Value.running(closures);
        }

        /** Returns what the parameters let the method run. If it receives the bean as an interface, it can call the interface's methods. */
        private Value passed(Member method, List<Value> arguments, int firstParameter) {
            Set<Closure> closures = new LinkedHashSet<>();
            arguments.stream().skip(firstParameter).forEach(argument -> closures.addAll(argument.closures()));
            int slot = firstParameter;
            for (ClassDesc parameter : method.type().parameterList()) {
                if (arguments.get(slot).isBean() && files.isInterface(ClassFiles.nameOf(parameter))) {
                    files.hierarchy(ClassFiles.nameOf(parameter)).stream()
                            .filter(files::isInterface)
                            .flatMap(one -> files.declared(one, AccessFlag.STATIC, AccessFlag.PRIVATE).stream())
                            .forEach(one -> closures.add(new Closure(one, true, List.of(Value.BEAN))));
                }
                slot += TypeKind.from(parameter).slotSize();
            }
            return Value.running(closures);
        }

        /** Returns a new object whose methods can reach the bean through its fields. */
        private Value holder(String owner) {
            Set<Closure> closures = new LinkedHashSet<>();
            files.hierarchy(owner).stream()
                    .filter(one -> isNear(one) && !hierarchy.contains(one))
                    .flatMap(one -> files.declared(one, AccessFlag.STATIC, AccessFlag.PRIVATE).stream())
                    .filter(one -> !one.isConstructor())
                    .forEach(one -> closures.add(new Closure(one, false, List.of(Value.HOLDER))));
            return Value.running(closures);
        }

        private void run(Value value) {
            for (Closure closure : value.closures()) {
                Value result = call(closure.method(), closure.isVirtual(), closure.arguments());
                if (!combinators.contains(closure.method())) {
                    lose(result);
                }
            }
        }

        @Override
        public void lose(Value value) {
            Set<Closure> closures = new LinkedHashSet<>(value.closures());
            closures.removeAll(lost); // a lambda can return itself
            lost.addAll(closures);
            new Caller(entry, null, isCallbackTask).run(Value.running(closures));
        }

        @Override
        public Value read(String owner, String field) {
            return fields.getOrDefault(files.resolveField(owner, field), Value.OTHER);
        }

        /** A field of the bean that starts as {@code this} is usually replaced with the proxy. */
        @Override
        public void write(String owner, String field, Value value) {
            if (value.isKnown() && !(value.isBean() && hierarchy.contains(owner))) {
                fields.merge(files.resolveField(owner, field), value, Value::or);
            }
        }
    }
}
