package io.coffer.common.metadata.object;

import io.coffer.proto.metadata.QueryMessages;

/** Selects the bytes of an object whose runs a query returns. */
public sealed interface ByteSelection {
    ByteSelection NONE = new None();

    /** Metadata only. */
    record None() implements ByteSelection {}

    /** {@code length} bytes from {@code offset}, cut at the end and at {@link ObjectQuery#MAX_WINDOW}. */
    record Range(long offset, long length) implements ByteSelection {}

    /** The last {@code length} bytes. */
    record Suffix(long length) implements ByteSelection {}

    /**
     * One part of an assembled object; part 1 of any other is the whole. NO_SUCH_PART.
     *
     * @param number from 1 to the number of parts, whatever numbers they were uploaded with
     */
    record Part(int number) implements ByteSelection {}

    default QueryMessages.Window toMessage() {
        QueryMessages.Window.Builder m = QueryMessages.Window.newBuilder();
        return switch (this) {
            case None() -> m.setNone(true).build();
            case Range(long offset, long length) ->
                m.setRange(QueryMessages.Window.Range.newBuilder()
                                .setOffset(offset)
                                .setLength(length))
                        .build();
            case Suffix(long length) -> m.setSuffix(length).build();
            case Part(int number) -> m.setPart(number).build();
        };
    }

    static ByteSelection fromMessage(QueryMessages.Window m) {
        return switch (m.getWindowCase()) {
            case NONE -> ByteSelection.NONE;
            case RANGE -> new Range(m.getRange().getOffset(), m.getRange().getLength());
            case SUFFIX -> new Suffix(m.getSuffix());
            case PART -> new Part(m.getPart());
            case WINDOW_NOT_SET -> throw new IllegalArgumentException("an empty window");
        };
    }
}
