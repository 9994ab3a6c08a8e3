package io.coffer.metaserver.store;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.coffer.common.codec.DerivedCodec;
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

    /** A table with a {@link DerivedCodec}, for rows that reads and writes of objects do not use. */
    public static <V extends Record> Table<V> ofRecords(Family family, Class<V> type, MessageLite empty) {
        return new Table<>(
                family,
                new MessageCodec<V, MessageLite>(
                        empty.getParserForType(),
                        value -> DerivedCodec.encode(value, empty.getClass()),
                        row -> DerivedCodec.decode(row, type)));
    }
}
