package io.coffer.metaserver.state.object;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import org.jspecify.annotations.Nullable;

/**
 * Finds the versions that a key had at a past moment. A version existed then if it had arrived and was not yet removed. The newest one takes two
 * seeks, however often the key has changed.
 */
public final class PastVersions {
    private final Reader reader;
    private final BucketId bucket;
    private final byte[] key;
    private final long momentMicros;
    private final VersionReader live;

    public PastVersions(Reader reader, BucketId bucket, byte[] key, long momentMicros) {
        this.reader = reader;
        this.bucket = bucket;
        this.key = key;
        this.momentMicros = momentMicros;
        this.live = new VersionReader(reader, bucket, key);
    }

    long momentMicros() {
        return momentMicros;
    }

    /** The newest version of that moment, which may be a delete marker. */
    public @Nullable StoredVersion newest() {
        Long sequence = reader.first(
                HistoryRows.TENURES,
                HistoryRows.tenure(bucket, key, momentMicros + 1),
                HistoryRows.tenure(bucket, key, Long.MAX_VALUE));
        return sequence == null ? ifArrived(today(VersionSelector.LATEST)) : find(sequence);
    }

    public @Nullable StoredVersion find(long sequence) {
        try (Rows<StoredVersion> kept = removedSince(sequence)) {
            return ifArrived(kept.valid() ? kept.value() : today(new VersionSelector.Exact(new VersionId(sequence))));
        }
    }

    /** The row that keeps a version of that moment; null if the version was never removed. */
    public byte @Nullable [] keptRow(long sequence) {
        try (Rows<StoredVersion> kept = removedSince(sequence)) {
            return kept.valid() ? kept.key() : null;
        }
    }

    private Rows<StoredVersion> removedSince(long sequence) {
        return reader.scan(
                HistoryRows.KEPT,
                HistoryRows.kept(bucket, key, sequence, momentMicros + 1),
                HistoryRows.kept(bucket, key, sequence, Long.MAX_VALUE));
    }

    /** Whether an adopted store had a version at the moment, which the bucket has learnt only later. */
    boolean wasInOldStore(StoredVersion version) {
        return version.provenance().source() == Provenance.Source.ADOPTION
                && version.mark().original() == 0
                && version.sequence() <= momentMicros
                && ifArrived(version) == null;
    }

    /** A version of the present. */
    @Nullable
    StoredVersion today(VersionSelector selector) {
        VersionReader.Found found = live.find(selector);
        return found == null ? null : found.version();
    }

    public @Nullable StoredVersion ifArrived(@Nullable StoredVersion version) {
        return version != null && version.mark().arrivedMicros() <= momentMicros ? version : null;
    }

    public VersionReader.@Nullable Found find(VersionSelector selector) {
        StoredVersion newest = newest();
        if (newest == null) {
            return null;
        }
        if (KeyVersions.selects(selector, newest)) {
            return new VersionReader.Found(newest, true);
        }
        StoredVersion other = selector instanceof VersionSelector.Exact(VersionId id)
                ? find(id.sequence())
                : search(selector, newest);
        return other == null ? null : new VersionReader.Found(other, false);
    }

    /** No index leads to a removed version with the null id, or with the id of another store. */
    private @Nullable StoredVersion search(VersionSelector selector, StoredVersion newest) {
        StoredVersion alive = ifArrived(today(selector));
        if (alive != null) {
            return alive;
        }
        try (Older older = new Older(newest.sequence())) {
            while (older.advance()) {
                StoredVersion version = older.version();
                if (version != null && KeyVersions.selects(selector, version)) {
                    return version;
                }
            }
        }
        return null;
    }

    public Older olderThan(long sequence) {
        return new Older(sequence);
    }

    /** Walks downwards over all sequences that the key has today or in its history. */
    public final class Older implements AutoCloseable {
        private final @Nullable StoredVersion current = live.current();
        private final Rows<StoredVersion> others;
        private final Rows<StoredVersion> kept;
        private long sequence;
        private @Nullable StoredVersion version;

        private Older(long below) {
            sequence = below;
            byte[] from = live.versionRow(below - 1);
            byte[] to = Keys.successor(Keys.escaped(bucket, key));
            others = reader.scan(ObjectRows.VERSIONS, from, to);
            try {
                kept = reader.scan(HistoryRows.KEPT, HistoryRows.kept(from), HistoryRows.kept(to));
            } catch (RuntimeException e) {
                others.close();
                throw e;
            }
        }

        /** Goes to the next lower sequence, and returns false at the end. */
        public boolean advance() {
            boolean atCurrent = current != null && current.sequence() < sequence;
            StoredVersion alive = atCurrent ? current : others.valid() ? others.value() : null;
            sequence = Math.max(alive == null ? 0 : alive.sequence(), keptSequence());
            version = null;
            if (alive != null && alive.sequence() == sequence) {
                version = ifArrived(alive);
                if (!atCurrent) {
                    others.next();
                }
            }
            for (; kept.valid() && keptSequence() == sequence; kept.next()) {
                if (version == null && HistoryRows.microsOf(kept.key()) > momentMicros) {
                    version = ifArrived(kept.value());
                }
            }
            return sequence != 0;
        }

        private long keptSequence() {
            return kept.valid() ? HistoryRows.sequenceOf(kept.key()) : 0;
        }

        public long sequence() {
            return sequence;
        }

        /** Null if no version had this sequence at the moment. */
        public @Nullable StoredVersion version() {
            return version;
        }

        @Override
        public void close() {
            others.close();
            kept.close();
        }
    }
}
