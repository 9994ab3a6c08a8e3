package io.coffer.common.codec;

import com.google.protobuf.MessageLite;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Converts a record outside an envelope with a {@link RecordCodec}, which is built on first use. It fails in the same ways as an
 * {@link EnvelopeField}. Thread-safe.
 */
public final class DerivedCodec {
    private static final Map<Class<?>, RecordCodec> BY_RECORD = new ConcurrentHashMap<>();

    private DerivedCodec() {}

    public static <M extends MessageLite> M encode(Record value, Class<M> message) {
        try {
            return message.cast(codec(value.getClass(), message).encode(value));
        } catch (ReflectiveOperationException e) {
            throw EnvelopeField.failure(value.getClass(), e);
        }
    }

    public static <R extends Record> R decode(MessageLite message, Class<R> type) {
        try {
            return type.cast(codec(type, message.getClass()).decode(message));
        } catch (ReflectiveOperationException e) {
            throw EnvelopeField.failure(type, e);
        }
    }

    private static RecordCodec codec(Class<?> type, Class<?> message) throws ReflectiveOperationException {
        RecordCodec codec = BY_RECORD.get(type);
        if (codec == null) {
            codec = new RecordCodec(type, message);
            BY_RECORD.put(type, codec);
        }
        return codec;
    }
}
