package io.coffer.common.codec;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The field of an envelope that carries one type of record, converted by a {@link RecordCodec}. An envelope is a message that consists of one
 * {@code oneof}, such as that of all commands. The record has the name of the field, or else that of the field's message.
 *
 * <p>An instance is built on first use, and is immutable. A record that does not fit its message causes an {@link IllegalStateException}. The
 * exceptions of constructors and of hand-written conversions pass unchanged.
 */
public final class EnvelopeField {
    private static final Map<Class<?>, EnvelopeField> BY_RECORD = new ConcurrentHashMap<>();

    private final Class<?> type;
    private final Method getter;
    private final Method setter;
    private final FieldConversion conversion;

    private EnvelopeField(Class<?> type, MessageLite envelope) throws ReflectiveOperationException {
        this.type = type;
        getter = findGetter(type, envelope.getClass());
        String name = getter.getName().substring("get".length());
        setter = envelope.newBuilderForType().getClass().getDeclaredMethod("set" + name, getter.getReturnType());
        conversion = RecordCodec.between(type, getter.getReturnType());
    }

    /** @param envelope any instance of the one envelope that carries this type */
    public static EnvelopeField of(Class<?> type, MessageLite envelope) {
        EnvelopeField field = BY_RECORD.get(type);
        if (field == null) {
            try {
                field = new EnvelopeField(type, envelope);
            } catch (ReflectiveOperationException e) {
                throw failure(type, e);
            }
            BY_RECORD.put(type, field);
        }
        return field;
    }

    /** Returns the name of the field that a case of the {@code oneof} stands for, such as {@code SetQuota}. */
    public static String fieldName(Enum<?> which) {
        return RecordCodec.camelCase(which.name());
    }

    /** Returns the name of that field's message. */
    public static String messageName(Enum<?> which) {
        Class<?> envelope = which.getDeclaringClass().getEnclosingClass();
        try {
            return envelope.getDeclaredMethod("get" + fieldName(which))
                    .getReturnType()
                    .getSimpleName();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(which + " is no field of " + envelope.getName(), e);
        }
    }

    public void write(Object value, MessageLite.Builder envelope) {
        try {
            setter.invoke(envelope, conversion.encode(value));
        } catch (ReflectiveOperationException e) {
            throw failure(type, e);
        }
    }

    public Object read(MessageLite envelope) {
        try {
            return conversion.decode(getter.invoke(envelope));
        } catch (ReflectiveOperationException e) {
            throw failure(type, e);
        }
    }

    static Method findGetter(Class<?> type, Class<?> envelope) {
        String name = type.getSimpleName();
        String getterName = "get" + name;
        Method byMessage = null;
        int sharing = 0;
        for (Method method : envelope.getDeclaredMethods()) {
            if (method.getName().equals(getterName)) {
                return method;
            }
            if (method.getReturnType().getSimpleName().equals(name)) {
                byMessage = method;
                sharing++;
            }
        }
        if (byMessage == null || sharing > 1) {
            throw RecordCodec.misfit(type, "does not name one field of " + envelope.getSimpleName());
        }
        return byMessage;
    }

    static RuntimeException failure(Class<?> type, ReflectiveOperationException e) {
        if (e instanceof InvocationTargetException && e.getCause() instanceof Error error) {
            throw error;
        }
        if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException thrown) {
            return thrown;
        }
        IllegalStateException misfit = RecordCodec.misfit(type, "does not fit its message (" + e + ")");
        misfit.initCause(e);
        return misfit;
    }
}
