package io.matriarch.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The supported API: every public or protected declaration of server, server.auth, server.config, testkit, candidate and the starter,
 * unless it is internal or has an internal type in its signature.
 */
final class PublicApi {
    private static final Pattern MODULES = Pattern.compile("io\\.matriarch\\.(server|candidate|testkit|spring)\\..*");
    private static final Pattern INTERNAL_PACKAGES =
            Pattern.compile(".*\\.internal\\..*|io\\.matriarch\\.server\\.(?!auth\\.|config\\.)[a-z].*");
    private static final Set<Type> IMPLIED_SUPERTYPES = Set.of(Object.class, Record.class, Enum.class);
    private static final String INTERNAL = "io.matriarch.server.internal.Internal";

    private final JavaClasses classes;
    private final SortedSet<String> offered = new TreeSet<>();

    /** The classes were imported from the directory. */
    PublicApi(JavaClasses classes, Path directory) throws IOException, ClassNotFoundException {
        this.classes = classes;
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, PublicApi.class.getClassLoader())) {
            for (JavaClass type : classes) {
                if (MODULES.matcher(type.getName()).matches()) {
                    add(loader.loadClass(type.getName()));
                }
            }
        }
    }

    /** Returns the sorted entries. */
    List<String> entries() {
        return List.copyOf(offered);
    }

    private void add(Class<?> type) {
        if (isApi(type)) {
            offered.add(ApiEntries.ofType(type));
            addContents(type, type);
        }
    }

    /** A supertype that is not API has no entries, so its members and supertypes count as the owner's. */
    private void addContents(Class<?> owner, Class<?> declaring) {
        Stream.<Member[]>of(
                        declaring.getDeclaredFields(), declaring.getDeclaredMethods(), owner.getDeclaredConstructors())
                .flatMap(Arrays::stream)
                .filter(member -> isAccessible(member.getModifiers()) && !member.isSynthetic())
                .filter(member -> !isOverridden(owner, member) && !isInternal(member))
                .forEach(member -> offered.add(ApiEntries.ofMember(owner, member)));
        Stream.concat(Stream.ofNullable(declaring.getGenericSuperclass()), Stream.of(declaring.getGenericInterfaces()))
                .forEach(supertype -> {
                    Class<?> raw = (Class<?>)
                            (supertype instanceof ParameterizedType generic ? generic.getRawType() : supertype);
                    if (!isApi(raw)) {
                        addContents(owner, raw);
                    } else if (!IMPLIED_SUPERTYPES.contains(raw)) {
                        offered.add(ApiEntries.ofSupertype(owner, supertype));
                    }
                });
    }

    private static boolean isOverridden(Class<?> owner, Member member) {
        return member instanceof Method method
                && method.getDeclaringClass() != owner
                && Stream.of(owner.getDeclaredMethods())
                        .anyMatch(own -> !own.isSynthetic()
                                && own.getName().equals(method.getName())
                                && Arrays.equals(own.getParameterTypes(), method.getParameterTypes()));
    }

    private boolean isApi(Class<?> type) {
        return isAccessible(type.getModifiers())
                && !isInternal(type)
                && (type.getEnclosingClass() == null || isApi(type.getEnclosingClass()));
    }

    private boolean isInternal(Class<?> type) {
        if (type.isArray()) {
            return isInternal(type.getComponentType());
        }
        return classes.contain(type)
                && (INTERNAL_PACKAGES.matcher(type.getName()).matches()
                        || classes.get(type).isAnnotatedWith(INTERNAL)
                        || (type.getEnclosingClass() != null && isInternal(type.getEnclosingClass())));
    }

    private boolean isInternal(Member member) {
        // The annotation is not visible to reflection.
        JavaClass declaring = classes.get(member.getDeclaringClass());
        if (member instanceof Field field) {
            return isInternal(field.getType())
                    || declaring.getField(field.getName()).isAnnotatedWith(INTERNAL);
        }
        Class<?>[] parameters = ((Executable) member).getParameterTypes();
        if (Stream.of(parameters).anyMatch(this::isInternal)) {
            return true;
        }
        if (member instanceof Method method) {
            // A new abstract method breaks every implementation, with or without the annotation.
            return isInternal(method.getReturnType())
                    || (!Modifier.isAbstract(method.getModifiers())
                            && declaring.getMethod(method.getName(), parameters).isAnnotatedWith(INTERNAL));
        }
        return declaring.getConstructor(parameters).isAnnotatedWith(INTERNAL);
    }

    private static boolean isAccessible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
