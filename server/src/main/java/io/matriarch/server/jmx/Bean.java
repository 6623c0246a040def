package io.matriarch.server.jmx;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/** A read-only JMX bean that is assembled from suppliers for its attributes and operations. */
final class Bean implements DynamicMBean {
    static final String TEXT = "java.lang.String";

    private final Map<String, Accessor> attributes = new LinkedHashMap<>();
    private final Map<String, Accessor> operations = new LinkedHashMap<>();

    /**
     * An attribute or operation.
     *
     * @param type the Java type name: int, long, double, boolean, void, or {@link #TEXT}
     */
    private record Accessor(String type, Supplier<? extends @Nullable Object> value) {}

    /** Adds an attribute. While its value is null, the attribute is reported as not found. */
    Bean attribute(String name, String type, Supplier<? extends @Nullable Object> value) {
        attributes.put(name, new Accessor(type, value));
        return this;
    }

    /** Adds an operation without parameters. */
    Bean operation(String name, String type, Supplier<? extends @Nullable Object> action) {
        operations.put(name, new Accessor(type, action));
        return this;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        Accessor attribute = attributes.get(name);
        Object value = attribute == null ? null : attribute.value.get();
        if (value == null) {
            throw new AttributeNotFoundException(
                    attribute == null ? "no such attribute or operation: " + name : name + " is currently unavailable");
        }
        return value;
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        AttributeList values = new AttributeList();
        for (String name : names) {
            Accessor attribute = attributes.get(name);
            Object value = attribute == null ? null : attribute.value.get();
            if (value != null) {
                values.add(new Attribute(name, value));
            }
        }
        return values;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(
                attribute.getName() + " is read-only: change the configuration and restart the server");
    }

    @Override
    public AttributeList setAttributes(AttributeList list) {
        return new AttributeList();
    }

    @Override
    public @Nullable Object invoke(String name, Object @Nullable [] parameters, String @Nullable [] signature)
            throws ReflectionException {
        Accessor operation = operations.get(name);
        if (operation == null) {
            throw new ReflectionException(new NoSuchMethodException(name), "no such attribute or operation: " + name);
        }
        return operation.value.get();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return new MBeanInfo(
                Bean.class.getName(),
                "A component of a Matriarch server",
                attributes.entrySet().stream()
                        .map(each -> new MBeanAttributeInfo(
                                each.getKey(), each.getValue().type, each.getKey(), true, false, false))
                        .toArray(MBeanAttributeInfo[]::new),
                null,
                operations.entrySet().stream()
                        .map(each -> new MBeanOperationInfo(
                                each.getKey(),
                                each.getKey(),
                                new MBeanParameterInfo[0],
                                each.getValue().type,
                                MBeanOperationInfo.ACTION_INFO))
                        .toArray(MBeanOperationInfo[]::new),
                null);
    }
}
