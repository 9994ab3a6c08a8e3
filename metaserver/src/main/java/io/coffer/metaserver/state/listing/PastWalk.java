package io.coffer.metaserver.state.listing;

import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.PastVersions;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import io.coffer.metaserver.store.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Visits the keys of a range that exist today or have a history, with the versions that they had at a past moment. It merges the current objects, the
 * delete markers and the tenures. A scan that has taken its steps stands on a deleted row, whose key is visited like any other.
 */
final class PastWalk implements AutoCloseable {
    private final Reader reader;
    private final KeyRange range;
    private final long momentMicros;
    private final boolean withOlder;
    private final List<Rows<?>> scans = new ArrayList<>();
    private final Rows<StoredVersion> objects;
    private final @Nullable Rows<Long> markers;
    private final Rows<Long> tenures;

    private byte @Nullable [] key;
    private @Nullable StoredVersion version;
    private PastVersions.@Nullable Older older;

    /**
     * @param withOlder whether the noncurrent versions of a key follow its newest one
     * @param below the walk begins with the versions of the range's first key below this sequence; 0 for all
     */
    PastWalk(Reader reader, KeyRange range, long momentMicros, boolean withOlder, long below, Steps steps) {
        this.reader = reader;
        this.range = range;
        this.momentMicros = momentMicros;
        this.withOlder = withOlder;
        try {
            objects = open(ObjectRows.OBJECT_HEADS, range.objectsFrom(), range.objectsTo(), steps);
            markers = withOlder ? open(ObjectRows.MARKERS, range.objectsFrom(), range.objectsTo(), steps) : null;
            tenures = open(
                    HistoryRows.TENURES,
                    HistoryRows.tenures(range.escapedFrom()),
                    HistoryRows.tenures(range.escapedTo()),
                    steps);
            enterKey();
            if (below != 0 && Arrays.equals(key, range.from()) && version != null && version.sequence() >= below) {
                descend(below);
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private <V> Rows<V> open(View<V> view, byte[] from, byte @Nullable [] to, Steps steps) {
        Rows<V> rows = reader.scan(view, from, to, steps);
        scans.add(rows);
        return rows;
    }

    private void enterKey() {
        byte[] object = keyAt(objects, ObjectRows::objectKey);
        byte[] changed = keyAt(tenures, HistoryRows::tenureKey);
        key = earlier(earlier(object, changed), markers == null ? null : keyAt(markers, ObjectRows::objectKey));
        if (key == null) {
            version = null;
        } else if (objects.valid() && Arrays.equals(key, object) && !Arrays.equals(key, changed)) {
            version = past().ifArrived(objects.value());
        } else {
            version = past().newest();
        }
    }

    private static byte @Nullable [] keyAt(Rows<?> rows, UnaryOperator<byte[]> keyOfRow) {
        byte[] row = VersionCursor.position(rows);
        return row == null ? null : keyOfRow.apply(row);
    }

    private static byte @Nullable [] earlier(byte @Nullable [] a, byte @Nullable [] b) {
        return a == null || b != null && Arrays.compareUnsigned(b, a) < 0 ? b : a;
    }

    boolean valid() {
        return key != null;
    }

    byte[] key() {
        return Objects.requireNonNull(key);
    }

    PastVersions past() {
        return new PastVersions(reader, range.bucket(), key(), momentMicros);
    }

    /** Null if nothing existed in this place at the moment. */
    @Nullable
    StoredVersion version() {
        return version;
    }

    boolean isAtNewest() {
        return older == null;
    }

    /** With {@link #key}, this lets another walk begin in this place. */
    long below() {
        return older == null ? 0 : older.sequence() + 1;
    }

    void next() {
        if (older != null) {
            step(older);
        } else if (version != null) {
            descend(version.sequence());
        } else {
            skipTo(Keys.after(key()));
        }
    }

    private void descend(long below) {
        if (withOlder) {
            older = past().olderThan(below);
            step(older);
        } else {
            skipTo(Keys.after(key()));
        }
    }

    private void step(PastVersions.Older within) {
        if (within.advance()) {
            version = within.version();
        } else {
            skipTo(Keys.after(key()));
        }
    }

    void skipTo(byte[] target) {
        leaveKey();
        byte[] object = ObjectRows.object(range.bucket(), target);
        forward(objects, object);
        if (markers != null) {
            forward(markers, object);
        }
        forward(tenures, HistoryRows.tenures(Keys.escapedPrefix(range.bucket(), target)));
        enterKey();
    }

    /** The next row is usually the wanted one, and is cheaper than a seek. */
    private static void forward(Rows<?> rows, byte[] target) {
        if (rows.valid() && isBefore(rows, target)) {
            rows.next();
        }
        if (isBefore(rows, target)) {
            rows.seek(target);
        }
    }

    private static boolean isBefore(Rows<?> rows, byte[] target) {
        byte[] row = VersionCursor.position(rows);
        return row != null && Arrays.compareUnsigned(row, target) < 0;
    }

    private void leaveKey() {
        if (older != null) {
            older.close();
            older = null;
        }
    }

    @Override
    public void close() {
        leaveKey();
        scans.forEach(Rows::close);
    }
}
