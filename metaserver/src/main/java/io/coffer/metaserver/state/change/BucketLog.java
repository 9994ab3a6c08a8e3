package io.coffer.metaserver.state.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import io.coffer.proto.metadata.ChangeMessages;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The change log of one bucket in one group, as one command or query sees it. Nothing is stored before {@link #save}, except for entries.
 *
 * <p>The entries {@code trimmed + 1} to {@code last} are stored. A write never waits for a consumer and is never refused for one: the longest log of a
 * full group loses its oldest entries instead.
 */
public final class BucketLog {
    /** How often a log with watches, or that of a closed partition, is trimmed. */
    private static final Duration TRIM_PERIOD = Duration.ofSeconds(30);

    /** Longer than a turn of a consumer goes on without a look at its log. */
    public static final Duration HAND_OVER = Duration.ofSeconds(6);

    /** The bytes that an entry is charged beside its message. */
    private static final int ENTRY_OVERHEAD = 40;

    /** The replaced sets of definitions that a log keeps. Later waiting entries follow the newest definitions. */
    private static final int MAX_REDEFINITIONS = 16;

    /** A log that only has changes set aside is never due, but a list of all logs has it. */
    private static final long ONLY_LISTED = Long.MAX_VALUE - 1;

    private final Reader rows;
    private final BucketId bucket;
    private final ChangeMessages.ChangeLogRow stored;
    private final ChangeMessages.ChangeLogRow.Builder row;
    private final Map<String, ChangeCursor> cursors = new TreeMap<>();

    BucketLog(Reader rows, BucketId bucket) {
        this.rows = rows;
        this.bucket = bucket;
        stored = Objects.requireNonNullElse(
                rows.get(ChangeRows.LOGS, ChangeRows.log(bucket)), ChangeMessages.ChangeLogRow.getDefaultInstance());
        row = stored.toBuilder().clearCursors();
        stored.getCursorsList().forEach(cursor -> cursors.put(cursor.getConsumer(), ChangeCursor.fromMessage(cursor)));
    }

    /** Adds an entry if the bucket has a consumer. */
    public static void append(Transaction tx, Stamp stamp, BucketId bucket, Supplier<ObjectChange> change) {
        BucketLog log = new BucketLog(tx, bucket);
        if (log.cursors.isEmpty()) {
            return;
        }
        ChangeMessages.ObjectChange entry = log.needed(change.get()).toMessage();
        int size = entry.getSerializedSize() + ENTRY_OVERHEAD;
        log.row.setLast(log.last() + 1).setEndOffset(log.row.getEndOffset() + size);
        tx.put(
                ChangeRows.ENTRIES,
                ChangeRows.entry(bucket, log.last()),
                ChangeMessages.ChangeRow.newBuilder()
                        .setEndOffset(log.row.getEndOffset())
                        .setChange(entry)
                        .build());
        log.save(tx, stamp, false);
        ChangeTotals totals = totals(tx);
        if (totals.bytes() > totals.maxBytes()) {
            BucketLog longest = new BucketLog(tx, new BucketId(totals.longest()));
            long kept = Math.max(0, bytes(longest.row) - size);
            while (bytes(longest.row) > kept) {
                longest.trimTo(tx, longest.trimmed() + 1);
            }
            longest.save(tx, stamp, false);
        }
    }

    /** Replication and the search index read the versions themselves, so their entries stay small. */
    private ObjectChange needed(ObjectChange change) {
        if (cursors.keySet().stream().anyMatch(name -> name.startsWith(Subscription.EVENT_PREFIX))) {
            return change;
        }
        return cursors.values().stream().anyMatch(ChangeCursor::watch) ? change.withoutAttributes() : change.brief();
    }

    public static boolean hasConsumer(Reader rows, BucketId bucket, String consumer) {
        return new BucketLog(rows, bucket).cursors.containsKey(consumer);
    }

    /** The number of a bucket's consumers whose names begin with a prefix. */
    public static long countConsumers(Reader rows, BucketId bucket, String prefix) {
        return new BucketLog(rows, bucket)
                .cursors.keySet().stream()
                        .filter(name -> name.startsWith(prefix))
                        .count();
    }

    /** The sequence of a new version of the bucket, from {@code least} on. In a {@link Subscription#idClass}, no sequence is given out twice. */
    public static long nextVersion(Transaction tx, BucketId bucket, long least) {
        ChangeMessages.ChangeLogRow log = tx.get(ChangeRows.LOGS, ChangeRows.log(bucket));
        if (log == null || log.getIdClass() == 0) {
            return least;
        }
        long from = Math.max(least, log.getLastVersion() + 1);
        long sequence = from + Math.floorMod(log.getIdClass() - from, Subscription.ID_CLASSES);
        tx.put(
                ChangeRows.LOGS,
                ChangeRows.log(bucket),
                log.toBuilder().setLastVersion(sequence).build());
        return sequence;
    }

    /** Notes that the bucket's partition was closed or reopened. */
    public static void setClosed(Transaction tx, Stamp stamp, BucketId bucket, boolean closed) {
        BucketLog log = new BucketLog(tx, bucket);
        log.row.setClosed(closed);
        log.save(tx, stamp, false);
    }

    /** Limits a log to the keys of the partition that a cut has left in this group. */
    public static void narrow(Transaction tx, Stamp stamp, BucketId bucket, Partition partition) {
        BucketLog log = new BucketLog(tx, bucket);
        if (!partition.startKey().equals(log.startKey()) || !partition.endKey().equals(log.endKey())) {
            log.row.setStartKey(partition.startKey()).setEndKey(partition.endKey());
            log.cursors.computeIfPresent(Subscription.SEARCH, (_, cursor) -> cursor.wokenAt(1));
            log.cursors.keySet().forEach(consumer -> log.deleteSetAsideIf(tx, consumer, one -> !log.belongsHere(one)));
        }
        log.save(tx, stamp, false);
    }

    /** Keeps all gateways from the cursors that a forked group has inherited, until the turns in the parent have noticed the fork. */
    public static void inherit(Transaction tx, Stamp stamp, BucketId bucket) {
        BucketLog log = new BucketLog(tx, bucket);
        log.cursors.replaceAll((_, cursor) -> cursor.watch()
                ? cursor
                : cursor.blockedUntil(Math.min(cursor.leaseMillis(), stamp.dateMillis() + HAND_OVER.toMillis())));
        log.save(tx, stamp, false);
    }

    /** Removes the consumers of a bucket that another group serves. Its entries are trimmed later. */
    public static void end(Transaction tx, Stamp stamp, BucketId bucket) {
        BucketLog log = new BucketLog(tx, bucket);
        log.subscribe(tx, Long.MAX_VALUE, List.of());
        log.cursors.values().removeIf(ChangeCursor::watch);
        log.save(tx, stamp, false);
    }

    /** An entry as the consumers of this group see it. */
    ObjectChange change(long number) {
        ObjectChange change = ObjectChange.fromMessage(entry(number).getChange());
        return KeyOrder.isWithin(change.key(), row.getStartKey(), row.getEndKey()) ? change : change.inOtherGroup();
    }

    static ChangeTotals totals(Reader rows) {
        return Objects.requireNonNullElse(rows.get(ChangeRows.TOTALS, ChangeRows.totals()), ChangeTotals.EMPTY);
    }

    long trimmed() {
        return row.getTrimmed();
    }

    long last() {
        return row.getLast();
    }

    String startKey() {
        return row.getStartKey();
    }

    String endKey() {
        return row.getEndKey();
    }

    boolean isClosed() {
        return row.getClosed();
    }

    /** The revision of its subscriptions; 0 if it has never had any. */
    long revision() {
        return row.getRevision();
    }

    /** The cursors by their consumers, which the caller may change. */
    Map<String, ChangeCursor> cursors() {
        return cursors;
    }

    /** Replaces the consumers that have a subscription. Waiting entries keep the definitions under which they were written. */
    void subscribe(Transaction tx, long revision, List<Subscription> subscriptions) {
        row.setRevision(revision)
                .setIdClass(subscriptions.stream()
                        .mapToInt(Subscription::idClass)
                        .max()
                        .orElse(0));
        Map<String, ChangeCursor> before = new TreeMap<>(cursors);
        cursors.values().removeIf(cursor -> !cursor.watch());
        boolean mayKeep = last() > trimmed()
                && row.getRedefinedCount() < MAX_REDEFINITIONS
                && !row.getRedefinedList().contains(last());
        boolean kept = false;
        for (Subscription subscription : subscriptions) {
            String consumer = subscription.consumer();
            ChangeCursor cursor = before.getOrDefault(consumer, ChangeCursor.at(consumer, false, last()));
            ByteBuffer replaced = tx.get(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer));
            cursors.put(
                    consumer,
                    subscription.scans() && !subscription.definition().equals(replaced) ? cursor.wokenAt(1) : cursor);
            if (mayKeep
                    && cursor.position() < last()
                    && replaced != null
                    && !replaced.equals(subscription.definition())) {
                tx.put(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer, last()), replaced);
                kept = true;
            }
            tx.put(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer), subscription.definition());
        }
        before.keySet().removeAll(cursors.keySet());
        for (String removed : before.keySet()) {
            deleteSetAsideIf(tx, removed, _ -> true);
            tx.delete(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, removed));
            if (removed.equals(Subscription.SEARCH)) {
                cursors.put(removed, Objects.requireNonNull(before.get(removed)).wokenAt(1));
            } else {
                tx.delete(ChangeRows.DEFINITIONS, ChangeRows.progress(bucket, removed));
            }
            row.getRedefinedList()
                    .forEach(end -> tx.delete(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, removed, end)));
        }
        if (kept) {
            row.addRedefined(last());
        }
    }

    /** The number of changes that a consumer has set aside. */
    long setAsideBy(String consumer) {
        return row.getSetAside() == 0
                ? 0
                : Objects.requireNonNullElse(
                        rows.get(ChangeRows.SET_ASIDE_COUNTS, ChangeRows.setAsideCount(bucket, consumer)), 0L);
    }

    /** Whether it has changes set aside, and the last of them is younger than an entry may become. */
    boolean hasRecentlySetAside(Stamp stamp) {
        return row.getSetAside() > 0
                && row.getSetAsideMillis() >= stamp.trustedMillis() - StateLimits.CHANGE_RETENTION.toMillis();
    }

    /** The change must be new. If a cut has given its key to another group, that group delivers it or sets it aside. */
    void setAside(Transaction tx, Stamp stamp, String consumer, RefusedChange change) {
        if (belongsHere(change)) {
            tx.put(ChangeRows.SET_ASIDE, ChangeRows.setAside(bucket, consumer, change.number()), change);
            row.setSetAsideMillis(stamp.dateMillis());
            countSetAside(tx, consumer, 1);
        }
    }

    private boolean belongsHere(RefusedChange change) {
        return change.key().isEmpty() || KeyOrder.isWithin(change.key(), startKey(), endKey());
    }

    void deleteSetAside(Transaction tx, String consumer, long number) {
        byte[] key = ChangeRows.setAside(bucket, consumer, number);
        if (tx.get(ChangeRows.SET_ASIDE, key) != null) {
            tx.delete(ChangeRows.SET_ASIDE, key);
            countSetAside(tx, consumer, -1);
        }
    }

    private void deleteSetAsideIf(Transaction tx, String consumer, Predicate<RefusedChange> unwanted) {
        if (setAsideBy(consumer) > 0) {
            tx.all(ChangeRows.SET_ASIDE, ChangeRows.setAside(bucket, consumer)).stream()
                    .filter(unwanted)
                    .forEach(change -> deleteSetAside(tx, consumer, change.number()));
        }
    }

    private void countSetAside(Transaction tx, String consumer, int added) {
        long count = setAsideBy(consumer) + added;
        if (count == 0) {
            tx.delete(ChangeRows.SET_ASIDE_COUNTS, ChangeRows.setAsideCount(bucket, consumer));
        } else {
            tx.put(ChangeRows.SET_ASIDE_COUNTS, ChangeRows.setAsideCount(bucket, consumer), count);
        }
        row.setSetAside(row.getSetAside() + added);
    }

    /** A definition, and the last entry to which it applies. */
    record Defined(ByteBuffer definition, long last) {}

    /** The definition of a consumer for the entry after a number; an empty one for a watch. */
    Defined definitionAfter(String consumer, long number) {
        for (long end : row.getRedefinedList()) {
            ByteBuffer earlier = end > number
                    ? rows.get(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer, end))
                    : null;
            if (earlier != null) {
                return new Defined(earlier, end);
            }
        }
        ByteBuffer current = rows.get(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer));
        return new Defined(Objects.requireNonNullElse(current, ByteBuffer.allocate(0)), last());
    }

    /** A consumer of a deleted bucket is not told of a loss alone, because its log would otherwise never end. */
    boolean isBehind(ChangeCursor cursor) {
        return !cursor.watch() && cursor.position() < last() && !(isClosed() && trimmed() == last());
    }

    ChangeMessages.ChangeRow entry(long number) {
        ChangeMessages.ChangeRow entry = rows.get(ChangeRows.ENTRIES, ChangeRows.entry(bucket, number));
        if (entry == null) {
            throw new InvariantViolation("the change log of bucket " + bucket.value() + " lacks entry " + number);
        }
        return entry;
    }

    long millisOf(long number) {
        return ObjectChange.fromMessage(entry(number).getChange()).millis();
    }

    /** Appends keep the logs at their limit, so this holds only after the limit was lowered. */
    private boolean isLongestOverTheLimit() {
        ChangeTotals totals = totals(rows);
        return totals.bytes() - bytes(stored) + bytes(row) > totals.maxBytes()
                && bytes(stored) >= totals.longestBytes();
    }

    private static long bytes(ChangeMessages.ChangeLogRowOrBuilder log) {
        return log.getEndOffset() - log.getStartOffset();
    }

    private long acknowledged() {
        return cursors.values().stream().mapToLong(ChangeCursor::position).min().orElse(last());
    }

    /** Deletes the expired watches, and a batch of the entries that are acknowledged, too old, or over the limit. */
    void trim(Transaction tx, Stamp stamp) {
        cursors.values().removeIf(cursor -> cursor.watch() && cursor.leaseMillis() <= stamp.dateMillis());
        long limit = Math.min(last(), trimmed() + StateLimits.MAX_TRIMMED);
        trimTo(tx, Math.min(acknowledged(), limit));
        long oldest = stamp.trustedMillis() - StateLimits.CHANGE_RETENTION.toMillis();
        while (trimmed() < limit && (isLongestOverTheLimit() || millisOf(trimmed() + 1) < oldest)) {
            trimTo(tx, trimmed() + 1);
        }
    }

    private void trimTo(Transaction tx, long number) {
        if (number > trimmed()) {
            row.setStartOffset(entry(number).getEndOffset());
            for (long each = trimmed() + 1; each <= number; each++) {
                tx.delete(ChangeRows.ENTRIES, ChangeRows.entry(bucket, each));
            }
            row.setTrimmed(number);
            List<Long> ends = List.copyOf(row.getRedefinedList());
            row.clearRedefined();
            for (long end : ends) {
                if (end > number) {
                    row.addRedefined(end);
                } else {
                    cursors.keySet()
                            .forEach(consumer ->
                                    tx.delete(ChangeRows.DEFINITIONS, ChangeRows.definition(bucket, consumer, end)));
                }
            }
        }
    }

    /** @param tended whether the command has just trimmed it, so that the next trim can wait */
    void save(Transaction tx, Stamp stamp, boolean tended) {
        cursors.values().forEach(cursor -> row.addCursors(cursor.toMessage()));
        schedule(stamp, tended);
        if (stored.hasDueMillis() != row.hasDueMillis() || stored.getDueMillis() != row.getDueMillis()) {
            if (stored.hasDueMillis()) {
                tx.delete(ChangeRows.DUE, ChangeRows.due(stored.getDueMillis(), bucket.value()));
            }
            if (row.hasDueMillis()) {
                tx.put(ChangeRows.DUE, ChangeRows.due(row.getDueMillis(), bucket.value()), true);
            }
        }
        tx.put(ChangeRows.LOGS, ChangeRows.log(bucket), row.build());
        ChangeTotals totals = totals(tx);
        boolean longest = totals.longest() == bucket.value() || bytes(row) > totals.longestBytes();
        long longestBytes = longest ? bytes(row) : totals.longestBytes();
        tx.put(
                ChangeRows.TOTALS,
                ChangeRows.totals(),
                new ChangeTotals(
                        totals.subscribedLogs()
                                + Integer.signum(row.getCursorsCount())
                                - Integer.signum(stored.getCursorsCount()),
                        totals.bytes() + bytes(row) - bytes(stored),
                        totals.maxBytes(),
                        longestBytes == 0 ? 0 : longest ? bucket.value() : totals.longest(),
                        longestBytes,
                        totals.setAside() + row.getSetAside() - stored.getSetAside()));
    }

    private void schedule(Stamp stamp, boolean tended) {
        long due = cursors.values().stream()
                .mapToLong(cursor -> cursor.dueMillis(isBehind(cursor)))
                .min()
                .orElse(Long.MAX_VALUE);
        if (cursors.values().stream().noneMatch(this::isBehind)) {
            if (acknowledged() > trimmed()) {
                due = 0;
            } else if (cursors.values().stream().anyMatch(cursor -> cursor.watch() || isClosed())) {
                due = Math.min(
                        due,
                        tended || !row.hasDueMillis() || row.getDueMillis() == ONLY_LISTED
                                ? stamp.dateMillis() + TRIM_PERIOD.toMillis()
                                : row.getDueMillis());
            }
        }
        if (row.getSetAside() > 0) {
            due = Math.min(due, ONLY_LISTED);
        }
        if (due == Long.MAX_VALUE) {
            row.clearDueMillis();
        } else {
            row.setDueMillis(due);
        }
    }
}
