package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.disk.Region;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.DeadRecord;
import io.coffer.dataserver.format.RecordPlace;
import io.coffer.dataserver.index.IndexException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A change in the segments that must be applied to the index. */
sealed interface IndexChange {
    void addTo(IndexUpdate update) throws IndexException;

    /** The index has it, durably if it {@link #wantsFlush}. */
    default void applied(RecentEntries recent) {}

    /** The index won't have it; may be called after {@link #applied}, and counts for nothing then. */
    default void refused(ChunkException why) {}

    /** Whether the index has to be durable before the change counts as applied. */
    default boolean wantsFlush() {
        return false;
    }

    /** A new chunk. */
    record Put(ChunkKey key, RecentEntries.Recent recent, ChunkEntry entry, Region region) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            update.put(key, entry);
            update.settle(region);
        }

        @Override
        public void applied(RecentEntries entries) {
            entries.forget(key, recent);
        }
    }

    /** A new record of a chunk that may be there already: it was repaired or moved. */
    record Replace(ChunkKey key, RecentEntries.Recent recent, ChunkEntry entry, Region region) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) throws IndexException {
            ChunkEntry old = update.current(key);
            if (old == null) {
                update.put(key, entry);
            } else {
                update.replace(key, old, entry);
            }
            update.settle(region);
        }

        @Override
        public void applied(RecentEntries entries) {
            entries.forget(key, recent);
        }
    }

    record Delete(ChunkKey key) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) throws IndexException {
            ChunkEntry old = update.current(key);
            if (old != null) {
                update.remove(key, old);
            }
        }

        @Override
        public void applied(RecentEntries entries) {
            entries.forget(key, RecentEntries.Recent.DELETED);
        }
    }

    /** A record was found damaged, or sound again. */
    record Verified(ChunkKey key, RecordPlace place, ChunkEntry.State state, boolean wantsFlush)
            implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) throws IndexException {
            ChunkEntry current = update.current(key);
            if (current != null && current.place().equals(place)) {
                update.set(key, current.withState(state));
            }
        }
    }

    /** Chunks were reported missing, and others do not wait for repair any more. */
    record Missing(List<ChunkKey> added, List<ChunkKey> ended, boolean wantsFlush) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            added.forEach(key -> update.missing(key, true));
            ended.forEach(key -> update.missing(key, false));
        }
    }

    record Epoch(VolumeId volume, long epoch) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            update.epoch(volume, epoch);
        }
    }

    /** The file of a segment is missing, cut off or without its header. */
    record Lost(Segment segment) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            update.lost(segment);
        }

        @Override
        public boolean wantsFlush() {
            return true;
        }
    }

    /** The cluster map knows that the disk may lack chunks of a volume. */
    record DoubtReported(long volume) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            update.doubt(volume, false);
        }

        @Override
        public boolean wantsFlush() {
            return true;
        }
    }

    /** All marks of a record were told before this. */
    record MarksSettled(Region region) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            update.lastDead(region.place().segment(), region.place().generation());
            update.settle(region);
        }
    }

    /** @param holes bytes by the place of any of the records in their segment */
    record Erased(List<DeadRecord> records, Map<RecordPlace, Long> holes) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            records.forEach(update::erased);
            holes.forEach((place, bytes) -> update.holes(place.segment(), place.generation(), bytes));
        }
    }

    /** Nothing in some segments seems to be needed any more: those of which that is true are forgotten. */
    final class ForgetSegments implements IndexChange {
        private final List<Segment> candidates;
        private final long erasedBefore;
        private final CompletableFuture<List<Segment>> done = new CompletableFuture<>();
        private List<Segment> forgotten = List.of();

        /** @param erasedBefore every dead record with a lower number is erased */
        ForgetSegments(List<Segment> candidates, long erasedBefore) {
            this.candidates = candidates;
            this.erasedBefore = erasedBefore;
        }

        /** The segments that nothing durable names any more. */
        CompletableFuture<List<Segment>> done() {
            return done;
        }

        @Override
        public void addTo(IndexUpdate update) {
            forgotten = candidates.stream()
                    .filter(segment -> update.forgetIfUnneeded(segment, erasedBefore))
                    .toList();
        }

        @Override
        public void applied(RecentEntries entries) {
            done.complete(forgotten);
        }

        @Override
        public void refused(ChunkException why) {
            done.completeExceptionally(why);
        }

        @Override
        public boolean wantsFlush() {
            return true;
        }
    }

    /** Completes when everything before it is in the index, durably if so wanted. */
    record Barrier(CompletableFuture<Void> done, boolean durable) implements IndexChange {
        @Override
        public void addTo(IndexUpdate update) {
            // Nothing but its place in the order counts.
        }

        @Override
        public void applied(RecentEntries entries) {
            done.complete(null);
        }

        @Override
        public void refused(ChunkException why) {
            done.completeExceptionally(why);
        }

        @Override
        public boolean wantsFlush() {
            return durable;
        }
    }
}
