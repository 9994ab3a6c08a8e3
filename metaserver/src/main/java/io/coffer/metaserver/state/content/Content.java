package io.coffer.metaserver.state.content;

import io.coffer.common.id.UploadId;
import io.coffer.proto.metadata.RowMessages;
import java.util.List;

/** The stored structure of a version's bytes. */
public sealed interface Content {
    Content EMPTY = new Runs(List.of());

    /** Runs in order; together they are the whole. */
    record Runs(List<StoredRun> runs) implements Content {
        public Runs {
            runs = List.copyOf(runs);
        }

        public long length() {
            long length = 0;
            for (StoredRun run : runs) {
                length += run.length();
            }
            return length;
        }
    }

    /** The parts of a completed upload, referenced once more. */
    record Assembly(UploadId upload) implements Content {}

    /**
     * The first bytes of a chain, up to the end of one of its pieces, which counts this.
     *
     * @param parts the number of its parts, with those of assembled objects counted one by one
     */
    record Chain(long id, long length, int parts) implements Content {
        public Chain {
            if (length < 1 || parts < 1) {
                throw new IllegalArgumentException(length + " bytes of a chain, in " + parts + " parts");
            }
        }

        public RowMessages.Chain toRow() {
            return RowMessages.Chain.newBuilder()
                    .setId(id)
                    .setLength(length)
                    .setParts(parts)
                    .build();
        }

        public static Chain fromRow(RowMessages.Chain row) {
            return new Chain(row.getId(), row.getLength(), row.getParts());
        }
    }

    /** Whether all of it is in inline rows, or nowhere. */
    static boolean isInline(Content content) {
        // Not a default method: with one, initializing Runs would wait for this interface, which waits for Runs.
        return content instanceof Runs(List<StoredRun> runs)
                && runs.stream().allMatch(run -> run instanceof StoredRun.InlineRow);
    }
}
