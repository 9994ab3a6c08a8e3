package io.coffer.metaserver.state.search;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.search.PageBuilder;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.metaserver.state.change.SearchFeed;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import io.coffer.metaserver.store.View;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds one page of results in a partition.
 *
 * <p>Each condition is a range of rows that names at least the keys that meet it. The ranges are read side by side, and the first that ends supplies all
 * candidates, so the cost follows the most selective condition. If none ends soon, rows are read in the order of the search, until the page is full or
 * its work is used up. Every candidate is checked against its current object, so a stale row never makes a wrong result.
 *
 * <p>Objects with too many tags and metadata have one term for them all, and are found in a second pass.
 */
final class PartitionSearch {
    /** The keys of this many waiting changes are candidates too, so that a search finds what was written just before it. */
    private static final int NEWEST_CHANGES = 1000;

    private final SearchQueries limits;
    private final Reader rows;
    private final BucketId bucket;
    private final Partition partition;
    private final Search search;
    private final SearchPosition from;
    private final PageBuilder page;

    /** No result has a lower key. */
    private final String firstKey;

    private long examined;

    /** Rows that name keys. */
    private static final class Range {
        final View<?> view;
        final byte[] start;
        final byte @Nullable [] end;

        /** The prefix before the key in all its rows, which are then in key order; null if the rows share no such prefix. */
        final byte @Nullable [] head;

        Range(View<?> view, byte[] start, byte @Nullable [] end, byte @Nullable [] head) {
            this.view = view;
            this.start = start;
            this.end = end;
            this.head = head;
        }

        String keyOf(byte[] row) {
            return head == null ? SearchRows.keyOfEntry(row) : Keys.text(row, head.length);
        }
    }

    PartitionSearch(SearchQueries limits, Reader rows, Partition partition, SearchQuery.FindObjects query) {
        this.limits = limits;
        this.rows = rows;
        this.partition = partition;
        bucket = query.partition().bucket();
        search = query.search();
        from = query.from();
        page = new PageBuilder(search, from, query.limit());
        firstKey = later(later(partition.startKey(), search.prefix()), isByKey() ? from.key() : "");
    }

    SearchPage page() throws RefusedException {
        SearchFeed feed = SearchFeed.of(rows, bucket);
        boolean indexed = SearchRules.state(feed).complete();
        List<Range> pairs = pairs();
        if (indexed) {
            // The index narrows only by the beginning and the extension, so other patterns need no pass for each
            // spelling.
            boolean narrowed = !search.name().startsWith(Search.ANY) || hasExtension(search.name());
            for (String name : narrowed ? search.spellings() : List.of(search.name())) {
                find(conditions(pairs, name), true);
                if (!pairs.isEmpty()) {
                    find(conditions(List.of(withTerm(SearchRows.manyPairs())), name), true);
                }
            }
        } else {
            find(List.of(), false);
        }
        if (feed != null && indexed) {
            for (long number = feed.last();
                    number > Math.max(feed.position(), feed.last() - NEWEST_CHANGES);
                    number--) {
                Optional.ofNullable(feed.keyOf(number)).ifPresent(this::examine);
            }
        }
        return page.build(indexed, examined);
    }

    private void find(List<Range> conditions, boolean indexed) throws RefusedException {
        Range objects = byKey(ObjectRows.OBJECT_SUMMARIES, Keys.bucket(bucket));
        List<String> few = isByKey() && conditions.isEmpty()
                ? null
                : keysOfShortest(
                        Stream.concat(conditions.stream(), Stream.of(objects)).toList());
        if (few != null) {
            few.stream().sorted(KeyOrder::compare).forEach(this::examine);
        } else if (isByKey()) {
            List<Range> sorted =
                    conditions.stream().filter(range -> range.head != null).toList();
            intersect(sorted.isEmpty() ? List.of(objects) : sorted);
        } else if (indexed) {
            readByRank();
        } else {
            throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
        }
    }

    private boolean isByKey() {
        return search.order() == Search.Order.KEY;
    }

    private List<Range> pairs() {
        List<Range> ranges = new ArrayList<>();
        search.tags().forEach(tag -> ranges.add(pairs(SearchRows.TAG, tag)));
        search.userMetadata().forEach(entry -> ranges.add(pairs(SearchRows.USER_METADATA, entry)));
        return ranges;
    }

    /** Adds the conditions on the name, the size and the time. */
    private List<Range> conditions(List<Range> pairs, String name) {
        List<Range> ranges = new ArrayList<>(pairs);
        int wildcard = name.indexOf(Search.ANY);
        if (wildcard < 0) {
            ranges.add(withTerm(SearchRows.name(name)));
        } else if (wildcard > 0) {
            ranges.add(withTermsFrom(SearchRows.namesFrom(name.substring(0, wildcard))));
        }
        if (wildcard >= 0 && hasExtension(name)) {
            ranges.add(withTerm(SearchRows.extension(name)));
        }
        if (search.minSize() > 0 || search.maxSize() < Long.MAX_VALUE) {
            ranges.add(ranked(SearchRows.SIZE, search.minSize(), search.maxSize(), SearchPosition.START));
        }
        if (search.minMillis() > 0 || search.maxMillis() < Long.MAX_VALUE) {
            ranges.add(ranked(SearchRows.TIME, search.minMillis(), search.maxMillis(), SearchPosition.START));
        }
        return ranges;
    }

    private static boolean hasExtension(String pattern) {
        return pattern.lastIndexOf('.') > pattern.lastIndexOf(Search.ANY);
    }

    private Range pairs(byte kind, Search.Condition condition) {
        return condition.pattern().contains(Search.ANY)
                ? withTermsFrom(SearchRows.pairsNamed(kind, condition.name()))
                : withTerm(SearchRows.pair(kind, condition.name(), condition.pattern()));
    }

    private Range withTerm(byte[] term) {
        return byKey(SearchRows.ENTRIES, SearchRows.entry(bucket, term, ""));
    }

    private Range withTermsFrom(byte[] beginning) {
        byte[] start = SearchRows.entry(bucket, beginning, "");
        return new Range(SearchRows.ENTRIES, start, Keys.successor(start), null);
    }

    private Range byKey(View<?> view, byte[] head) {
        byte[] end = Keys.successor(row(head, search.prefix()));
        byte[] endOfPartition = row(head, partition.endKey());
        boolean cut = !partition.endKey().isEmpty() && (end == null || Arrays.compareUnsigned(endOfPartition, end) < 0);
        return new Range(view, row(head, firstKey), cut ? endOfPartition : end, head);
    }

    private Range ranked(byte kind, long min, long max, SearchPosition least) {
        SearchPosition first = Collections.max(List.of(least, new SearchPosition(SearchPosition.rankOf(max), "")));
        return new Range(
                SearchRows.ENTRIES,
                SearchRows.entry(bucket, SearchRows.ranked(kind, first.rank()), first.key()),
                Keys.successor(SearchRows.entry(bucket, SearchRows.ranked(kind, SearchPosition.rankOf(min)), "")),
                null);
    }

    /** Null if every range has too many rows. */
    private @Nullable List<String> keysOfShortest(List<Range> ranges) {
        try (Scans scans = new Scans(ranges)) {
            List<List<byte[]>> passed = Stream.<List<byte[]>>generate(ArrayList::new)
                    .limit(ranges.size())
                    .toList();
            for (int count = 0; count <= limits.candidates(); count++) {
                for (int i = 0; i < ranges.size(); i++) {
                    Rows<?> scan = scans.open.get(i);
                    if (scan.valid()) {
                        passed.get(i).add(scan.key());
                        scan.next();
                    } else if (scan.stoppedAt() == null) {
                        return passed.get(i).stream().map(ranges.get(i)::keyOf).toList();
                    }
                }
            }
            return null;
        }
    }

    /** Examines the keys that all ranges name. Each range in turn skips to the key at which the one before it stands. */
    private void intersect(List<Range> ranges) {
        try (Scans scans = new Scans(ranges)) {
            String key = firstKey;
            int agreeing = 0;
            for (int turn = 0; !page.endsBefore(new SearchPosition(0, key)); turn++) {
                if (turn >= limits.candidates() && !key.equals(firstKey)) {
                    page.endBefore(new SearchPosition(0, key));
                    return;
                }
                Range range = ranges.get(turn % ranges.size());
                Rows<?> scan = scans.open.get(turn % ranges.size());
                skipTo(scan, row(Objects.requireNonNull(range.head), key));
                if (!scan.valid()) {
                    byte[] stop = scan.stoppedAt();
                    if (stop != null) {
                        page.endBefore(new SearchPosition(0, later(key, range.keyOf(stop))));
                    }
                    return;
                }
                String found = range.keyOf(scan.key());
                agreeing = found.equals(key) ? agreeing + 1 : 1;
                key = found;
                if (agreeing == ranges.size()) {
                    examine(key);
                    key += '\0';
                    agreeing = 0;
                }
            }
        }
    }

    /** A step costs less than a seek, and is often enough. */
    private static void skipTo(Rows<?> scan, byte[] row) {
        if (scan.valid() && Arrays.compareUnsigned(scan.key(), row) < 0) {
            scan.next();
        }
        byte[] reached = scan.valid() ? scan.key() : scan.stoppedAt();
        if (reached != null && Arrays.compareUnsigned(reached, row) < 0) {
            scan.seek(row);
        }
    }

    private void readByRank() {
        Range range = search.order() == Search.Order.LARGEST
                ? ranked(SearchRows.SIZE, search.minSize(), search.maxSize(), from)
                : ranked(SearchRows.TIME, search.minMillis(), search.maxMillis(), from);
        try (Scans scans = new Scans(List.of(range))) {
            Rows<?> scan = scans.open.getFirst();
            for (int count = 0; scan.valid(); scan.next(), count++) {
                SearchPosition position = SearchRows.positionOfEntry(scan.key());
                if (count == limits.candidates() || page.endsBefore(position)) {
                    page.endBefore(position);
                    return;
                }
                examine(position.key());
            }
            byte[] stop = scan.stoppedAt();
            if (stop != null) {
                page.endBefore(SearchRows.positionOfEntry(stop));
            }
        }
    }

    private void examine(String key) {
        if (!key.startsWith(search.prefix())
                || !KeyOrder.isWithin(key, firstKey, partition.endKey())
                || (isByKey() && page.endsBefore(new SearchPosition(0, key)))) {
            return;
        }
        examined++;
        StoredVersion stored = rows.get(ObjectRows.OBJECTS, ObjectRows.object(bucket, key));
        ObjectVersion object = stored == null ? null : stored.toObjectVersion(key, true);
        if (object != null && search.matches(object)) {
            page.add(object);
        }
    }

    private static byte[] row(byte[] head, String key) {
        byte[] text = Keys.utf8(key);
        return ByteBuffer.allocate(head.length + text.length)
                .put(head)
                .put(text)
                .array();
    }

    private static String later(String one, String other) {
        return KeyOrder.compare(one, other) >= 0 ? one : other;
    }

    /** A scan of each range. Together they step over a bounded number of deleted rows. */
    private final class Scans implements AutoCloseable {
        final List<Rows<?>> open = new ArrayList<>();

        Scans(List<Range> ranges) {
            Steps steps = new Steps(limits.steppedOver());
            try {
                ranges.forEach(range -> open.add(rows.scan(range.view, range.start, range.end, steps)));
            } catch (RuntimeException e) {
                close();
                throw e;
            }
        }

        @Override
        public void close() {
            open.forEach(Rows::close);
        }
    }
}
