package io.matriarch.rules;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** Formats declarations as entries of public-api.txt. An entry has the facts that a caller or a subclass can depend on. */
final class ApiEntries {
    private static final int MODIFIERS = Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL | Modifier.ABSTRACT;

    private ApiEntries() {}

    static String ofType(Class<?> type) {
        return words(type.getName(), ":", kind(type), typeParameters(type.getTypeParameters()));
    }

    static String ofSupertype(Class<?> type, Type supertype) {
        return type.getName() + " extends " + supertype.getTypeName();
    }

    /** The owner declares or inherits the member. */
    static String ofMember(Class<?> owner, Member member) {
        int modifiers = member.getModifiers() & MODIFIERS;
        if (member instanceof Field field) {
            return words(
                    owner.getName() + "." + field.getName(),
                    ":",
                    field.isEnumConstant() ? "enum" : Modifier.toString(modifiers),
                    field.getGenericType().getTypeName(),
                    value("=", constant(field)));
        }
        if (owner.isEnum() || Modifier.isFinal(owner.getModifiers())) {
            modifiers &= ~(Modifier.FINAL | Modifier.ABSTRACT);
        }
        Executable code = (Executable) member;
        String parameters = names(code.getGenericParameterTypes(), ", ");
        String exceptions = names(code.getGenericExceptionTypes(), ", ");
        return words(
                owner.getName() + "." + (code instanceof Method ? code.getName() : "<init>") + "("
                        + (code.isVarArgs() ? parameters.replaceAll("\\[]$", "...") : parameters) + ")",
                ":",
                Modifier.toString(modifiers),
                typeParameters(code.getTypeParameters()),
                code instanceof Method method ? method.getGenericReturnType().getTypeName() : "void",
                exceptions.isEmpty() ? "" : "throws " + exceptions,
                code instanceof Method method ? value("default", method.getDefaultValue()) : "");
    }

    private static String kind(Class<?> type) {
        String access = Modifier.isProtected(type.getModifiers()) ? "protected" : "";
        String sealed = type.isSealed() ? "sealed" : "";
        if (type.isAnnotation()) {
            Retention retention = type.getAnnotation(Retention.class);
            Target target = type.getAnnotation(Target.class);
            return words(
                    access,
                    "annotation",
                    retention == null ? "" : value("retention", retention.value()),
                    target == null ? "" : value("target", target.value()),
                    type.isAnnotationPresent(Inherited.class) ? "inherited" : "",
                    type.isAnnotationPresent(Repeatable.class) ? "repeatable" : "");
        }
        if (type.isEnum()) {
            return words(access, "enum");
        }
        if (type.isRecord()) {
            return words(
                    access,
                    Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getName)
                            .collect(joining(", ", "record(", ")")));
        }
        return type.isInterface()
                ? words(access, sealed, "interface")
                : words(Modifier.toString(type.getModifiers() & MODIFIERS), sealed, "class");
    }

    /** Returns the value that javac copies into callers, or null. Reflection cannot tell it from a computed value. */
    private static Object constant(Field field) {
        Class<?> type = field.getDeclaringClass();
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            ClassNode node = new ClassNode();
            new ClassReader(in).accept(node, ClassReader.SKIP_CODE);
            return node.fields.stream()
                    .filter(other -> other.name.equals(field.getName()))
                    .findFirst()
                    .orElseThrow()
                    .value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String value(String label, Object value) {
        if (value instanceof String text) {
            return label + " \"" + text.replace("\r", "\\r").replace("\n", "\\n") + "\"";
        }
        // deepToString formats arrays of any type.
        return value == null
                ? ""
                : label + " " + Arrays.deepToString(new Object[] {value}).replaceAll("^\\[|]$", "");
    }

    private static String typeParameters(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(variable -> variable.getName() + " extends " + names(variable.getBounds(), " & "))
                        .map(variable -> variable.replaceAll(" extends java\\.lang\\.Object$", ""))
                        .collect(joining(", ", "<", ">"));
    }

    private static String names(Type[] types, String separator) {
        return Stream.of(types).map(Type::getTypeName).collect(joining(separator));
    }

    private static String words(String... words) {
        return Stream.of(words).filter(word -> !word.isEmpty()).collect(joining(" "));
    }
}
