package io.coffer.common.codec;

/** Converts a value of a record's component to the value of a protobuf field, and back. */
interface FieldConversion {
    Object encode(Object value) throws ReflectiveOperationException;

    Object decode(Object field) throws ReflectiveOperationException;
}
