package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Other seals for one row's runs: of the same data keys, wrapped anew.
 *
 * @param row its key, as {@link SealedRow} names it
 * @param seals at least one
 */
public record SealRenewal(SealTable table, ByteBuffer row, List<Pair> seals) {
    public SealRenewal {
        row = row.asReadOnlyBuffer();
        seals = List.copyOf(seals);
    }

    /**
     * A seal and what takes its place.
     *
     * @param before all of its bytes must be what is there
     */
    public record Pair(Seal before, Seal after) {}

    public CommandMessages.SealRenewal toMessage() {
        return CommandMessages.SealRenewal.newBuilder()
                .setTable(table.toMessage())
                .setRow(Messages.wrap(row))
                .addAllSeals(Messages.map(
                        seals,
                        pair -> CommandMessages.SealPair.newBuilder()
                                .setBefore(Messages.wrap(pair.before().bytes()))
                                .setAfter(Messages.wrap(pair.after().bytes()))
                                .build()))
                .build();
    }

    public static SealRenewal fromMessage(CommandMessages.SealRenewal m) {
        return new SealRenewal(
                SealTable.fromMessage(m.getTable()),
                m.getRow().asReadOnlyByteBuffer(),
                Messages.map(
                        m.getSealsList(),
                        pair -> new Pair(Seal.fromMessage(pair.getBefore()), Seal.fromMessage(pair.getAfter()))));
    }
}
