package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maintains chains, the lists of pieces of appended and composed objects. Each version is a prefix of a chain, so an append adds one
 * row regardless of the chain's length, and the previous version keeps its shorter prefix.
 *
 * <p>Invariants: a chain's pieces are contiguous from offset 0. Each piece counts the live and retired versions that end with it. A
 * piece with a count of zero has a successor, or its release is queued.
 */
public final class ChainRules {
    private ChainRules() {}

    /** How many parts a version was put together of. */
    static int parts(StoredVersion version) {
        return switch (version.content()) {
            case Content.Chain chain -> chain.parts();
            case Content.Assembly assembly -> Math.max(1, version.parts());
            case Content.Runs runs -> runs.runs().isEmpty() ? 0 : 1;
        };
    }

    /** A version's bytes and more behind them. The chain it ends goes on; of one that goes on already, the pieces are shared. */
    static Content.Chain append(PartitionScope scope, StoredVersion version, Content.Runs added, int parts)
            throws RefusedException {
        return from(scope, version.sharedContent()).add(added, added.length()).build(parts);
    }

    /** A new chain of two pieces that have just arrived. */
    static Content.Chain join(PartitionScope scope, Content first, Content.Runs added, int parts) {
        return new Builder(scope, scope.stamp().tick(), 0)
                .add(first, ContentReader.length(scope.tx(), first))
                .add(added, added.length())
                .build(parts);
    }

    /** The bytes of several versions, in order; of one version the same one may follow. */
    static Content compose(PartitionScope scope, List<StoredVersion> sources, int parts) throws RefusedException {
        Builder builder = from(scope, sources.getFirst().sharedContent());
        for (StoredVersion source : sources.subList(1, sources.size())) {
            builder.share(source.sharedContent());
        }
        return builder.end == 0 ? Content.EMPTY : builder.build(parts);
    }

    /** Content that has just arrived, as a chain of one piece that counts as so many parts. */
    static Content of(PartitionScope scope, Content content, long length, int parts) {
        return length == 0
                ? content
                : new Builder(scope, scope.stamp().tick(), 0)
                        .add(content, length)
                        .build(parts);
    }

    private static Builder from(PartitionScope scope, Content content) throws RefusedException {
        return content instanceof Content.Chain chain && pieceBehind(scope.tx(), chain) == null
                ? new Builder(scope, chain.id(), chain.length())
                : new Builder(scope, scope.stamp().tick(), 0).share(content);
    }

    private static @Nullable StoredPiece pieceBehind(Transaction tx, Content.Chain chain) {
        return tx.first(
                ContentRows.PIECES,
                ContentRows.piece(chain.id(), chain.length() + 1),
                Keys.successor(Keys.number(chain.id())));
    }

    /** Puts piece behind piece. */
    static final class Builder {
        private final PartitionScope scope;
        private final long chain;
        private long end;
        private int runs;

        private Builder(PartitionScope scope, long chain, long end) {
            this.scope = scope;
            this.chain = chain;
            this.end = end;
        }

        /** All of some content once more. TOO_MANY_PARTS if that is more than one command should count. */
        private Builder share(Content content) throws RefusedException {
            if (content instanceof Content.Chain source) {
                for (StoredPiece piece : pieces(source)) {
                    share(piece.content());
                }
                return this;
            }
            if (content instanceof Content.Runs(var shared)) {
                runs += shared.size();
            }
            if (runs > StateLimits.MAX_RUNS) {
                throw new RefusedException(Refusal.TOO_MANY_PARTS, "more than " + StateLimits.MAX_RUNS + " runs");
            }
            return add(ContentRules.share(scope, content), ContentReader.length(scope.tx(), content));
        }

        private List<StoredPiece> pieces(Content.Chain source) {
            List<StoredPiece> pieces = new ArrayList<>();
            try (Rows<StoredPiece> rows = scope.tx()
                    .scan(
                            ContentRows.PIECES,
                            ContentRows.piece(source.id(), 1),
                            ContentRows.piece(source.id(), source.length() + 1))) {
                for (; rows.valid(); rows.next()) {
                    pieces.add(rows.value());
                }
            }
            return pieces;
        }

        private Builder add(Content content, long length) {
            if (length > 0) {
                SealFences.moved(scope.tx(), content);
                scope.tx()
                        .put(
                                ContentRows.PIECES,
                                ContentRows.piece(chain, end + length),
                                new StoredPiece(end, content, 0));
                end += length;
            }
            return this;
        }

        private Content.Chain build(int parts) {
            Content.Chain content = new Content.Chain(chain, end, parts);
            count(scope.tx(), content, 1);
            return content;
        }
    }

    /** Moves the references of the piece that a version ends with. */
    public static void count(Transaction tx, Content.Chain content, int change) {
        byte[] row = ContentRows.piece(content.id(), content.length());
        StoredPiece piece = tx.get(ContentRows.PIECES, row);
        if (piece == null) {
            throw new InvariantViolation("chain " + content.id() + " has no piece that ends at " + content.length());
        }
        tx.put(ContentRows.PIECES, row, piece.withReferences(piece.references() + change));
    }

    /** The piece that ends there, if no version ends with it. */
    public static @Nullable StoredPiece unreferenced(Transaction tx, long chain, long end) {
        StoredPiece piece = tx.get(ContentRows.PIECES, ContentRows.piece(chain, end));
        return piece == null || piece.references() > 0 ? null : piece;
    }

    /** The piece that ends there, if it is the last of its chain and nothing ends with it. */
    public static @Nullable StoredPiece unused(Transaction tx, long chain, long end) {
        StoredPiece piece = unreferenced(tx, chain, end);
        return piece == null
                        || tx.first(
                                        ContentRows.PIECES,
                                        ContentRows.piece(chain, end + 1),
                                        Keys.successor(Keys.number(chain)))
                                != null
                ? null
                : piece;
    }
}
