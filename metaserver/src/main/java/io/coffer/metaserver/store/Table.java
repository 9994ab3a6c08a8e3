package io.coffer.metaserver.store;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.function.Function;

/** A column family (or a range of one) whose rows have one type. */
public record Table<V>(Family family, Codec<V> codec) implements View<V> {
    /** Rows to bytes and back. Equal values have equal bytes. */
    public interface Codec<V> extends Decoder<V> {
        byte[] encode(V value);
    }

    @Override
    public Decoder<V> decoder() {
        return codec;
    }

    /** A table each of whose rows is one protobuf message. */
    public static <V, M extends MessageLite> Table<V> ofMessages(
            Family family, Parser<M> parser, Function<V, M> toRow, Function<M, V> fromRow) {
        return new Table<>(family, new MessageCodec<>(parser, toRow, fromRow));
    }
}
