package io.coffer.metaserver.state.search;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.change.SearchFeed;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import io.coffer.metaserver.store.View;
import io.coffer.proto.metadata.SearchMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies one {@link UpdateSearchIndex}. All work is the same step for different keys: the rows of a key are made to agree with its current object. The keys
 * come from the change log, from a walk over the objects (the build), and from a walk over the indexed keys (the sweep).
 *
 * <p>Invariant: a key whose rows are not right is in a waiting entry of the log, or ahead of a walk.
 */
public final class SearchRules {
    /** Ten to twenty milliseconds of apply. */
    private static final int MAX_ROWS = 4000;

    /** A walk reads no more keys than its rows divided by this, which is the least that a new object costs. */
    private static final int ROWS_PER_KEY = 4;

    private final Transaction tx;
    private final BucketId bucket;
    private final SearchMessages.SearchIndexRow.Builder index;
    private int left;

    private SearchRules(Transaction tx, BucketId bucket, SearchMessages.SearchIndexRow.Builder index) {
        this.tx = tx;
        this.bucket = bucket;
        this.index = index;
    }

    public static Reply update(Transaction tx, Stamp stamp, UpdateSearchIndex c) {
        SearchFeed feed = SearchFeed.of(tx, c.bucket());
        if (feed == null) {
            return SearchIndexState.NONE;
        }
        SearchMessages.SearchIndexRow.Builder index = planned(feed);
        SearchRules step = new SearchRules(tx, c.bucket(), index);
        int rows = Math.clamp(c.rows(), 1, MAX_ROWS);
        long position = step.follow(feed, rows);
        step.walk(rows);
        if (!isOn(index) && !isWalking(index)) {
            feed.end(tx, stamp);
        } else {
            feed.advance(tx, stamp, position, ByteBuffer.wrap(index.build().toByteArray()), isWalking(index));
        }
        return state(index, feed.last() - position);
    }

    /** @param feed null for a bucket without an index */
    static SearchIndexState state(@Nullable SearchFeed feed) {
        return feed == null ? SearchIndexState.NONE : state(planned(feed), feed.last() - feed.position());
    }

    private static SearchIndexState state(SearchMessages.SearchIndexRow.Builder index, long waiting) {
        return new SearchIndexState(
                isOn(index), isOn(index) && !index.hasBuildFrom(), isWalking(index), index.getObjects(), waiting);
    }

    /** The stored row, with the walks that a new definition, lost entries or a cut make necessary. */
    private static SearchMessages.SearchIndexRow.Builder planned(SearchFeed feed) {
        SearchMessages.SearchIndexRow.Builder index =
                Messages.parse(SearchMessages.SearchIndexRow.parser(), feed.progress()).toBuilder();
        ByteString definition = ByteString.copyFrom(feed.definition().duplicate());
        boolean anew = !definition.equals(index.getDefinition()) || feed.hasLostEntries();
        boolean cut =
                !feed.startKey().equals(index.getStartKey()) || !feed.endKey().equals(index.getEndKey());
        index.setDefinition(definition).setStartKey(feed.startKey()).setEndKey(feed.endKey());
        if (!isOn(index)) {
            index.clearBuildFrom();
        } else if (anew) {
            index.setBuildFrom("");
        }
        if ((anew || cut) && index.getObjects() > 0) {
            index.setSweepFrom("");
        }
        return index;
    }

    private static boolean isOn(SearchMessages.SearchIndexRow.Builder index) {
        return !index.getDefinition().isEmpty();
    }

    private static boolean isWalking(SearchMessages.SearchIndexRow.Builder index) {
        return index.hasBuildFrom() || index.hasSweepFrom();
    }

    /** Returns the new position of the cursor. */
    private long follow(SearchFeed feed, int rows) {
        if (!isOn(index) || feed.hasLostEntries()) {
            return feed.last();
        }
        long position = feed.position();
        for (left = rows; left > 0 && position < feed.last(); left--) {
            String key = feed.keyOf(++position);
            if (key != null) {
                reindex(key, false);
            }
        }
        return position;
    }

    private void walk(int rows) {
        left = rows;
        if (index.hasBuildFrom()) {
            String from = KeyOrder.compare(index.getBuildFrom(), index.getStartKey()) > 0
                    ? index.getBuildFrom()
                    : index.getStartKey();
            byte[] to = index.getEndKey().isEmpty()
                    ? Keys.successor(Keys.bucket(bucket))
                    : ObjectRows.object(bucket, index.getEndKey());
            visit(
                            keys(
                                    ObjectRows.OBJECT_SUMMARIES,
                                    ObjectRows.object(bucket, from),
                                    to,
                                    row -> Keys.text(row, Long.BYTES)),
                            true)
                    .ifPresentOrElse(index::setBuildFrom, index::clearBuildFrom);
        } else if (index.hasSweepFrom()) {
            byte[] to = Keys.successor(SearchRows.terms(bucket, ""));
            visit(
                            keys(
                                    SearchRows.TERMS,
                                    SearchRows.terms(bucket, index.getSweepFrom()),
                                    to,
                                    SearchRows::keyOfTerms),
                            false)
                    .ifPresentOrElse(index::setSweepFrom, index::clearSweepFrom);
        }
    }

    /** The first keys of a range: all of them, or more than this step can visit. */
    private List<String> keys(View<?> view, byte[] from, byte @Nullable [] to, Function<byte[], String> keyOf) {
        List<String> keys = new ArrayList<>();
        try (Rows<?> rows = tx.scan(view, from, to)) {
            for (; rows.valid() && keys.size() <= Math.ceilDiv(left, ROWS_PER_KEY); rows.next()) {
                keys.add(keyOf.apply(rows.key()));
            }
        }
        return keys;
    }

    /** Returns the first key that is left for the next step. */
    private Optional<String> visit(List<String> keys, boolean rewriting) {
        for (String key : keys) {
            if (left <= 0) {
                return Optional.of(key);
            }
            left -= ROWS_PER_KEY;
            reindex(key, rewriting);
        }
        return Optional.empty();
    }

    /** @param rewriting whether the entries that the key should have already are written too, so that a rebuild trusts nothing */
    private void reindex(String key, boolean rewriting) {
        StoredVersion object = isOn(index) && KeyOrder.isWithin(key, index.getStartKey(), index.getEndKey())
                ? tx.get(ObjectRows.OBJECTS, ObjectRows.object(bucket, key))
                : null;
        byte[] row = SearchRows.terms(bucket, key);
        SearchMessages.SearchTermsRow stored = tx.get(SearchRows.TERMS, row);
        Set<ByteString> before = stored == null ? Set.of() : new LinkedHashSet<>(stored.getTermsList());
        Set<ByteString> after = object == null
                ? Set.of()
                : SearchRows.termsOf(key, object, ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4));
        for (ByteString term : before) {
            if (!after.contains(term)) {
                tx.delete(SearchRows.ENTRIES, SearchRows.entry(bucket, term.toByteArray(), key));
                left--;
            }
        }
        for (ByteString term : after) {
            if (rewriting || !before.contains(term)) {
                tx.put(SearchRows.ENTRIES, SearchRows.entry(bucket, term.toByteArray(), key), true);
                left--;
            }
        }
        if (before.equals(after)) {
            return;
        }
        index.setObjects(index.getObjects() + Integer.signum(after.size()) - Integer.signum(before.size()));
        if (after.isEmpty()) {
            tx.delete(SearchRows.TERMS, row);
        } else {
            tx.put(
                    SearchRows.TERMS,
                    row,
                    SearchMessages.SearchTermsRow.newBuilder()
                            .addAllTerms(after)
                            .build());
        }
    }
}
