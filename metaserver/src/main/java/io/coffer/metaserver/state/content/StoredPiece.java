package io.coffer.metaserver.state.content;

import io.coffer.common.codec.IdCodec;
import io.coffer.proto.metadata.RowMessages;

/**
 * A piece of a chain.
 *
 * @param offset the position of the piece's first byte in the chain
 * @param content runs or an assembly, of at least one byte
 * @param references versions that end with it, removed ones that readers may still use included
 */
public record StoredPiece(long offset, Content content, long references) {
    public StoredPiece {
        if (offset < 0 || references < 0 || content instanceof Content.Chain || content.equals(Content.EMPTY)) {
            throw new IllegalArgumentException("a piece at " + offset + " with " + references + " references");
        }
    }

    public StoredPiece withContent(Content now) {
        return new StoredPiece(offset, now, references);
    }

    public StoredPiece withReferences(long now) {
        return new StoredPiece(offset, content, now);
    }

    RowMessages.PieceRow toRow() {
        RowMessages.PieceRow.Builder row =
                RowMessages.PieceRow.newBuilder().setOffset(offset).setReferences(references);
        switch (content) {
            case Content.Assembly assembly -> row.setAssembly(IdCodec.encode(assembly.upload()));
            case Content.Runs runs -> row.addAllRuns(StoredRun.toRows(runs.runs()));
            case Content.Chain chain -> throw new IllegalArgumentException("a this is no chain");
        }
        return row.build();
    }

    static StoredPiece fromRow(RowMessages.PieceRow row) {
        return new StoredPiece(
                row.getOffset(),
                row.hasAssembly()
                        ? new Content.Assembly(IdCodec.upload(row.getAssembly()))
                        : new Content.Runs(StoredRun.fromRows(row.getRunsList())),
                row.getReferences());
    }
}
