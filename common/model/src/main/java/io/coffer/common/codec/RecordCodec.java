package io.coffer.common.codec;

import com.google.protobuf.Internal;
import com.google.protobuf.MessageLite;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a record to a protobuf message and back, by pairing each component with the field of the same name. A component is a
 * {@link PlainConversion plain value}, a value with its own {@code toMessage} and {@code fromMessage}, another record, or a list of one of these.
 * A {@code @Nullable} component is null if its field is absent, and any other gets the field's default.
 *
 * <p>A codec cannot be built unless every component and every field has a partner. It calls the generated getters and setters, because protobuf's
 * descriptors are slow to load. It is immutable. See {@code docs/internals/decisions/0059-derived-codecs.md}.
 */
final class RecordCodec implements FieldConversion {
    private static final String NUMBER_SUFFIX = "_FIELD_NUMBER";

    private final MessageLite empty;
    private final Constructor<?> constructor;
    private final List<Pair> pairs = new ArrayList<>();

    /** @param presence the field's {@code has} method if the component may be null */
    private record Pair(
            Method accessor,
            Method getter,
            Method setter,
            @Nullable Method presence,
            FieldConversion conversion) {}

    RecordCodec(Class<?> type, Class<?> message) throws ReflectiveOperationException {
        if (!type.isRecord() || !MessageLite.class.isAssignableFrom(message)) {
            throw misfit(type, "cannot be converted to " + message.getSimpleName());
        }
        empty = (MessageLite) message.getDeclaredMethod("getDefaultInstance").invoke(null);
        Class<?> builder = empty.newBuilderForType().getClass();
        Set<String> unpaired = fieldNames(type, message);
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] parameters = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++) {
            String name = components[i].getName();
            if (!unpaired.remove(capitalized(name))) {
                throw misfit(type, "has the component " + name + ", which its message lacks");
            }
            pairs.add(pair(components[i], message, builder));
            parameters[i] = components[i].getType();
        }
        if (!unpaired.isEmpty()) {
            throw misfit(type, "has no component for the fields " + unpaired);
        }
        constructor = type.getDeclaredConstructor(parameters);
        constructor.setAccessible(true);
    }

    /** Chooses the conversion between two types. Hand-written methods take precedence over a derived codec. */
    static FieldConversion between(Class<?> type, Class<?> field) throws ReflectiveOperationException {
        FieldConversion plain = PlainConversion.find(boxed(type), boxed(field));
        if (plain != null) {
            return plain;
        }
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals("toMessage") || method.getName().equals("fromMessage")) {
                return handWritten(type, field);
            }
        }
        return new RecordCodec(type, field);
    }

    @Override
    public Object encode(Object value) throws ReflectiveOperationException {
        MessageLite.Builder builder = empty.newBuilderForType();
        for (Pair pair : pairs) {
            Object component = pair.accessor.invoke(value);
            if (component != null) {
                pair.setter.invoke(builder, pair.conversion.encode(component));
            } else if (pair.presence == null) {
                throw new NullPointerException(pair.accessor + " has returned null");
            }
        }
        return builder.build();
    }

    @Override
    public Object decode(Object message) throws ReflectiveOperationException {
        @Nullable Object[] components = new Object[pairs.size()];
        for (int i = 0; i < components.length; i++) {
            Pair pair = pairs.get(i);
            if (pair.presence == null || (Boolean) pair.presence.invoke(message)) {
                components[i] = pair.conversion.decode(pair.getter.invoke(message));
            }
        }
        return constructor.newInstance(components);
    }

    /** Turns {@code SET_QUOTA} into {@code SetQuota}, as it stands in the names of generated methods. */
    static String camelCase(String constant) {
        StringBuilder name = new StringBuilder();
        for (String word : constant.toLowerCase(Locale.ROOT).split("_", -1)) {
            name.append(capitalized(word));
        }
        return name.toString();
    }

    static IllegalStateException misfit(Class<?> type, String problem) {
        return new IllegalStateException(type.getName() + " " + problem
                + ". Make the record and its message agree, or write the codec by hand.");
    }

    private static Set<String> fieldNames(Class<?> type, Class<?> message) {
        for (Method method : message.getDeclaredMethods()) {
            // Setting one alternative would silently clear another.
            if (method.getName().endsWith("Case") && Internal.EnumLite.class.isAssignableFrom(method.getReturnType())) {
                throw misfit(type, "has a message with a oneof");
            }
        }
        Set<String> names = new TreeSet<>();
        for (Field constant : message.getFields()) {
            String name = constant.getName();
            if (name.endsWith(NUMBER_SUFFIX)) {
                names.add(camelCase(name.substring(0, name.length() - NUMBER_SUFFIX.length())));
            }
        }
        return names;
    }

    private static Pair pair(RecordComponent component, Class<?> message, Class<?> builder)
            throws ReflectiveOperationException {
        String name = capitalized(component.getName());
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        Method presence = component.getAnnotatedType().isAnnotationPresent(Nullable.class)
                ? message.getDeclaredMethod("has" + name)
                : null;
        if (component.getType() != List.class) {
            Method getter = message.getDeclaredMethod("get" + name);
            Method setter = builder.getDeclaredMethod("set" + name, getter.getReturnType());
            return new Pair(accessor, getter, setter, presence, between(component.getType(), getter.getReturnType()));
        }
        Type element = ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
        if (!(element instanceof Class<?> elementType)) {
            throw misfit(component.getDeclaringRecord(), "has a list of the generic type " + element);
        }
        Class<?> field = message.getDeclaredMethod("get" + name, int.class).getReturnType();
        return new Pair(
                accessor,
                message.getDeclaredMethod("get" + name + "List"),
                builder.getDeclaredMethod("addAll" + name, Iterable.class),
                presence,
                new ListConversion(between(elementType, field)));
    }

    private static FieldConversion handWritten(Class<?> type, Class<?> field) throws NoSuchMethodException {
        Method toMessage = type.getDeclaredMethod("toMessage");
        Method fromMessage = type.getDeclaredMethod("fromMessage", field);
        toMessage.setAccessible(true);
        fromMessage.setAccessible(true);
        return new HandWritten(toMessage, fromMessage);
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT).concat(word.substring(1));
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private record HandWritten(Method toMessage, Method fromMessage) implements FieldConversion {
        @Override
        public Object encode(Object value) throws ReflectiveOperationException {
            return toMessage.invoke(value);
        }

        @Override
        public Object decode(Object field) throws ReflectiveOperationException {
            return fromMessage.invoke(null, field);
        }
    }

    private record ListConversion(FieldConversion element) implements FieldConversion {
        @Override
        public Object encode(Object value) throws ReflectiveOperationException {
            List<?> values = (List<?>) value;
            List<Object> fields = new ArrayList<>(values.size());
            for (Object one : values) {
                fields.add(element.encode(one));
            }
            return fields;
        }

        @Override
        public Object decode(Object field) throws ReflectiveOperationException {
            List<?> fields = (List<?>) field;
            List<Object> values = new ArrayList<>(fields.size());
            for (Object one : fields) {
                values.add(element.decode(one));
            }
            return values;
        }
    }
}
