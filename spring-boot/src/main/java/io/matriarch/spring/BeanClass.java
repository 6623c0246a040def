package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * The class of a bean, with the methods that only the bean's definition shows.
 *
 * @param callbacks the names of the init and destroy methods
 * @param factory the {@code @Bean} method that creates the bean, or null
 */
record BeanClass(
        Class<?> type, Set<String> callbacks, @Nullable Method factory) {
    static BeanClass of(Class<?> type, @Nullable BeanDefinition definition) {
        Class<?> declared = ClassUtils.getUserClass(type);
        if (!(definition instanceof AbstractBeanDefinition named)) {
            return new BeanClass(declared, Set.of(), null);
        }
        return new BeanClass(
                declared,
                Stream.concat(
                                Stream.ofNullable(named.getInitMethodNames()),
                                Stream.ofNullable(named.getDestroyMethodNames()))
                        .flatMap(Stream::of)
                        .map(name -> name.equals(AbstractBeanDefinition.INFER_METHOD)
                                ? inferredDestroyMethod(declared)
                                : name)
                        .collect(Collectors.toUnmodifiableSet()),
                definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null);
    }

    private static String inferredDestroyMethod(Class<?> type) {
        try {
            return ClassUtils.hasMethod(type, "close") ? "close" : "shutdown";
        } catch (NoClassDefFoundError e) {
            return "close"; // a library's bean whose signatures name a missing optional dependency
        }
    }
}
