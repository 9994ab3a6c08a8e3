package io.coffer.common.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Shared code for conversions to and from protobuf messages. Byte fields are views, never copies, in both directions.
 */
public final class Messages {
    private Messages() {}

    /** Parses the remaining bytes, whose byte fields become views of {@code bytes}. */
    public static <M> M parse(Parser<M> parser, ByteBuffer bytes) {
        ByteString whole = UnsafeByteOperations.unsafeWrap(bytes);
        CodedInputStream input = whole.newCodedInput();
        input.enableAliasing(true);
        try {
            M message = parser.parseFrom(input);
            input.checkLastTagWas(0);
            return message;
        } catch (IOException e) {
            throw new IllegalArgumentException("not such a message", e);
        }
    }

    /** A view of the buffer's remaining bytes, which must not change any more. */
    public static ByteString wrap(ByteBuffer bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    public static <A, B> List<B> map(List<A> list, Function<? super A, ? extends B> function) {
        List<B> result = new ArrayList<>(list.size());
        for (A element : list) {
            result.add(function.apply(element));
        }
        return result;
    }
}
