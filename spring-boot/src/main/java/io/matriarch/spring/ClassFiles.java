package io.matriarch.spring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/** Reads the bytecode that a bean's class can see, without loading classes. Classes have their internal names, with slashes. */
final class ClassFiles {
    private static final int WITHOUT_METADATA = ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES;

    private final Class<?> origin;
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();

    /** A method or a constructor, as an instruction names it. */
    record Member(String owner, String name, String descriptor) {
        static Member of(Method method) {
            return new Member(
                    Type.getInternalName(method.getDeclaringClass()),
                    method.getName(),
                    Type.getMethodDescriptor(method));
        }

        Member in(String otherOwner) {
            return new Member(otherOwner, name, descriptor);
        }

        boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    /** @param methods the access flags of each method */
    private record ClassFile(ClassReader reader, Map<Member, Integer> methods, Set<String> fields) {}

    ClassFiles(Class<?> origin) {
        this.origin = origin;
    }

    /** Returns the class, then its superclasses, then all their interfaces. */
    List<String> hierarchy(String type) {
        List<String> classes = Stream.iterate(
                        Optional.of(type),
                        Optional::isPresent,
                        one -> one.flatMap(this::file).map(file -> file.reader().getSuperName()))
                .map(Optional::orElseThrow)
                .toList();
        Stream<String> interfaces = classes.stream()
                .flatMap(one -> file(one).stream())
                .flatMap(file -> Stream.of(file.reader().getInterfaces()))
                .flatMap(one -> hierarchy(one).stream());
        return Stream.concat(classes.stream(), interfaces).distinct().toList();
    }

    /** Returns the methods and constructors that the class declares with none of the access flags. */
    List<Member> declared(String type, int excludedFlags) {
        return file(type).stream()
                .flatMap(file -> file.methods().entrySet().stream())
                .filter(method -> (method.getValue() & excludedFlags) == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the code that the owner declares or inherits for the method. */
    Optional<Member> resolve(Member method) {
        return hierarchy(method.owner()).stream()
                .map(method::in)
                .filter(one -> !hasFlag(one, Opcodes.ACC_ABSTRACT).orElse(true))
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
                                .flatMap(one -> declared(one, Opcodes.ACC_STATIC).stream())
                                .map(method -> method.in(type))
                                .filter(method -> resolve(method).isEmpty())
                                .map(Member::name)
                                .distinct()
                                .count()
                        == 1;
    }

    boolean isInterface(String type) {
        return file(type)
                .filter(file -> (file.reader().getAccess() & Opcodes.ACC_INTERFACE) != 0)
                .isPresent();
    }

    boolean isPrivate(Member method) {
        return hasFlag(method, Opcodes.ACC_PRIVATE).orElse(false);
    }

    private Optional<Boolean> hasFlag(Member method, int flag) {
        return file(method.owner()).map(file -> file.methods().get(method)).map(access -> (access & flag) != 0);
    }

    void visit(Member method, MethodVisitor instructions) {
        ClassVisitor selector = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public @Nullable MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                return name.equals(method.name()) && descriptor.equals(method.descriptor()) ? instructions : null;
            }
        };
        file(method.owner()).ifPresent(file -> file.reader().accept(selector, WITHOUT_METADATA));
    }

    private Optional<ClassFile> file(String type) {
        return files.computeIfAbsent(type, this::read);
    }

    private Optional<ClassFile> read(String type) {
        try (InputStream bytecode = origin.getResourceAsStream("/" + type + ".class")) {
            if (bytecode == null) {
                return Optional.empty();
            }
            ClassFile file = new ClassFile(new ClassReader(bytecode), new LinkedHashMap<>(), new HashSet<>());
            ClassVisitor collector = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public @Nullable FieldVisitor visitField(
                        int access, String name, String descriptor, String signature, Object value) {
                    file.fields().add(name);
                    return null;
                }

                @Override
                public @Nullable MethodVisitor visitMethod(
                        int access, String name, String descriptor, String signature, String[] thrown) {
                    file.methods().put(new Member(type, name, descriptor), access);
                    return null;
                }
            };
            file.reader().accept(collector, ClassReader.SKIP_CODE);
            return Optional.of(file);
        } catch (IOException | IllegalArgumentException e) {
            LogFactory.getLog(ClassFiles.class).debug("Cannot check " + type + " for calls through 'this'", e);
            return Optional.empty();
        }
    }
}
