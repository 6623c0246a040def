package io.matriarch.spring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;

/** Reads the bytecode that a bean's class can see, without loading classes. Classes have their internal names, with slashes. */
final class ClassFiles {
    private static final ClassFile PARSER =
            ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);

    private final Class<?> origin;
    private final Map<String, Optional<Parsed>> files = new HashMap<>();

    /** A method or a constructor, as an instruction names it. */
    record Member(String owner, String name, MethodTypeDesc type) {
        static Member of(Method method) {
            MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
            return new Member(
                    nameOf(method.getDeclaringClass()),
                    method.getName(),
                    MethodTypeDesc.ofDescriptor(type.descriptorString()));
        }

        Member in(String otherOwner) {
            return new Member(otherOwner, name, type);
        }

        boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    private record Parsed(ClassModel model, Map<Member, MethodModel> methods, Set<String> fields) {}

    ClassFiles(Class<?> origin) {
        this.origin = origin;
    }

    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Returns the internal name of a class, or the descriptor of an array or a primitive type. */
    static String nameOf(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isClassOrInterface() ? descriptor.substring(1, descriptor.length() - 1) : descriptor;
    }

    /** Returns the class, then its superclasses, then all their interfaces. */
    List<String> hierarchy(String type) {
        List<String> classes = Stream.iterate(
                        Optional.of(type),
                        Optional::isPresent,
                        one -> one.flatMap(this::file)
                                .flatMap(file -> file.model().superclass())
                                .map(ClassEntry::asInternalName))
                .map(Optional::orElseThrow)
                .toList();
        Stream<String> interfaces = classes.stream()
                .flatMap(one -> file(one).stream())
                .flatMap(file -> file.model().interfaces().stream())
                .flatMap(one -> hierarchy(one.asInternalName()).stream());
        return Stream.concat(classes.stream(), interfaces).distinct().toList();
    }

    /** Returns the methods and constructors that the class declares with none of the access flags. */
    List<Member> declared(String type, AccessFlag... excluded) {
        return file(type).stream()
                .flatMap(file -> file.methods().entrySet().stream())
                .filter(method ->
                        Arrays.stream(excluded).noneMatch(method.getValue().flags()::has))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the code that the owner declares or inherits for the method. */
    Optional<Member> resolve(Member method) {
        return hierarchy(method.owner()).stream()
                .map(method::in)
                .filter(one -> !hasFlag(one, AccessFlag.ABSTRACT).orElse(true))
                .findFirst();
    }

    /** Returns the field's name with the class that declares it. An instruction may name a subclass. */
    String resolveField(String owner, String name) {
        return hierarchy(owner).stream()
                        .filter(one -> file(one)
                                .filter(file -> file.fields().contains(name))
                                .isPresent())
                        .findFirst()
                        .orElse(owner)
                + "." + name;
    }

    /** Whether the type is an interface with one abstract method. */
    boolean isFunctional(String type) {
        return isInterface(type)
                && hierarchy(type).stream()
                                .flatMap(one -> declared(one, AccessFlag.STATIC).stream())
                                .map(method -> method.in(type))
                                .filter(method -> resolve(method).isEmpty())
                                .map(Member::name)
                                .distinct()
                                .count()
                        == 1;
    }

    boolean isInterface(String type) {
        return file(type)
                .filter(file -> file.model().flags().has(AccessFlag.INTERFACE))
                .isPresent();
    }

    boolean isPrivate(Member method) {
        return hasFlag(method, AccessFlag.PRIVATE).orElse(false);
    }

    private Optional<Boolean> hasFlag(Member method, AccessFlag flag) {
        return model(method).map(model -> model.flags().has(flag));
    }

    /** Returns the exception handlers of the method, followed by its instructions and labels. Empty if its code is unknown. */
    List<CodeElement> code(Member method) {
        return model(method)
                .flatMap(MethodModel::code)
                .map(CodeModel::elementList)
                .orElse(List.of());
    }

    private Optional<MethodModel> model(Member method) {
        return file(method.owner()).map(file -> file.methods().get(method));
    }

    private Optional<Parsed> file(String type) {
        return files.computeIfAbsent(type, this::read);
    }

    private Optional<Parsed> read(String type) {
        try (InputStream bytecode = origin.getResourceAsStream("/" + type + ".class")) {
            if (bytecode == null) {
                return Optional.empty();
            }
            ClassModel model = PARSER.parse(bytecode.readAllBytes());
            Map<Member, MethodModel> methods = new LinkedHashMap<>();
            for (MethodModel method : model.methods()) {
                methods.put(new Member(type, method.methodName().stringValue(), method.methodTypeSymbol()), method);
            }
            Set<String> fields = model.fields().stream()
                    .map(field -> field.fieldName().stringValue())
                    .collect(Collectors.toSet());
            return Optional.of(new Parsed(model, methods, fields));
        } catch (IOException | IllegalArgumentException e) {
            LogFactory.getLog(ClassFiles.class).debug("Cannot check " + type + " for calls through 'this'", e);
            return Optional.empty();
        }
    }
}
