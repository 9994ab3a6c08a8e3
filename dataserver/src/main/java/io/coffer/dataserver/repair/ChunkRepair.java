package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.repair.ChunkSource;
import io.coffer.common.repair.Completeness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repairs one damaged or missing chunk, from another replica or from the other chunks of its erasure code. Calls block. Thread-safe. */
final class ChunkRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkRepair.class);

    private final RepairContext context;

    ChunkRepair(RepairContext context) {
        this.context = context;
    }

    /** How a repair ended. */
    enum Result {
        /** The copy is durable. */
        REPAIRED,
        /** The chunk was reported missing, but is present. */
        NOT_MISSING,
        /** No other replica has the chunk, or too few chunks of its code exist: the extent was deleted, never finished, or lost. */
        GONE,
        /** A source that may have the chunk is unreadable, or the local disk refuses it. A retry may succeed. */
        NOT_NOW,
        /** The disk no longer holds that slot of the volume. */
        NOT_OURS
    }

    /** @param damaged true if the local chunk is damaged, false if it is missing */
    Result repair(ChunkAddress chunk, boolean damaged, RepairBudget.Grant grant) {
        ClusterMap map = context.maps().get();
        if (map.volumes().isEmpty() && map.disks().isEmpty()) {
            return Result.NOT_NOW; // the map is not known at the moment
        }
        Volume volume = map.volumes().get(chunk.volume());
        if (volume == null || chunk.index() >= volume.members().size()) {
            return Result.NOT_OURS;
        }
        Member member = volume.members().get(chunk.index());
        if (!member.disk().equals(chunk.disk())) {
            // The new disk of a move rebuilds a chunk that is damaged on the old one.
            // Until then, the slot must not count as fully protected.
            boolean degrades = damaged && Completeness.reliesOnPreviousDisk(member, chunk.disk());
            return degrades && !markBehind(volume, chunk) ? Result.NOT_NOW : Result.NOT_OURS;
        }
        ChunkAddress now =
                new ChunkAddress(chunk.disk(), chunk.volume(), volume.epoch(), chunk.extent(), chunk.index());
        try {
            if (!damaged && context.copier().isHere(now)) {
                return Result.NOT_MISSING;
            }
            return volume.scheme().layout() instanceof ProtectionScheme.Replicated
                    ? copy(volume, now, grant)
                    : rebuild(volume, now, grant);
        } catch (ChunkException e) {
            LOG.debug("repair of extent {} on disk {} failed: {}", chunk.extent(), chunk.disk(), e.getMessage());
            if (e.error() == ChunkError.DISK_FULL || e.error() == ChunkError.READ_ONLY) {
                fallBehind(volume, now);
            }
            return Result.NOT_NOW;
        }
    }

    /**
     * Marks the member as behind because its disk refuses the chunk. It then moves like any member that stays behind on a full or read-only
     * disk. Only one member of a volume does this at a time, because each needs the others as sources.
     */
    private void fallBehind(Volume volume, ChunkAddress chunk) {
        if (volume.scheme().losses() > 0 && volume.isOnTrack()) {
            markBehind(volume, chunk);
        }
    }

    /** Records in the cluster map that the slot lacks the chunk, and returns whether that has succeeded. */
    private boolean markBehind(Volume volume, ChunkAddress chunk) {
        MissedWrite missed = new MissedWrite(
                volume.id(), volume.epoch(), chunk.index(), chunk.extent().birthMillis());
        try {
            return context.group()
                    .submit(new MarkBehind(List.of(missed)))
                    .stale()
                    .isEmpty();
        } catch (MetadataUnavailableException | RefusedException e) {
            LOG.debug("cannot record that extent {} is missing, and will retry: {}", chunk.extent(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private Result copy(Volume volume, ChunkAddress chunk, RepairBudget.Grant grant) throws ChunkException {
        List<ChunkSource> lacking = new ArrayList<>();
        boolean unreadable = false;
        for (ChunkSource source : copies(volume, chunk.index())) {
            ChunkCopier.Outcome outcome = context.copier().copy(volume, source, chunk.index(), chunk.extent());
            switch (outcome.result()) {
                case COPIED -> {
                    context.budget().use(grant, outcome.bytes());
                    LOG.info(
                            "extent {} of volume {} repaired from disk {}",
                            chunk.extent(),
                            volume.id().value(),
                            source.location().disk());
                    lacking.forEach(other -> reportMissing(volume, chunk, other));
                    return Result.REPAIRED;
                }
                case UNREADABLE, NOT_OWED, SEEMS_NOT_OWED -> unreadable = true;
                case ABSENT -> lacking.add(source);
            }
        }
        return unreadable ? Result.NOT_NOW : Result.GONE;
    }

    /** An only copy is its own source: it is rewritten if it turns out to be readable, and otherwise stays queued until it is deleted. */
    private List<ChunkSource> copies(Volume volume, int index) {
        List<ChunkSource> others = ChunkSource.nearestFirst(context.maps().get(), volume, index);
        return others.isEmpty()
                ? List.of(new ChunkSource(index, volume.members().get(index).location()))
                : others;
    }

    /** The extent's length is taken from any other of its chunks. */
    private Result rebuild(Volume volume, ChunkAddress chunk, RepairBudget.Grant grant) throws ChunkException {
        boolean unreadable = false;
        for (ChunkSource source : ChunkSource.nearestFirst(context.maps().get(), volume, chunk.index())) {
            Optional<ChunkDescriptor> found = Optional.empty();
            try {
                found = context.copier().find(volume, source, chunk.extent());
            } catch (ChunkException e) {
                unreadable = true;
            }
            if (found.isPresent()) {
                return rebuild(volume, chunk, found.get().extentLength(), grant);
            }
        }
        return unreadable ? Result.NOT_NOW : Result.GONE;
    }

    private Result rebuild(Volume volume, ChunkAddress chunk, long extentLength, RepairBudget.Grant grant)
            throws ChunkException {
        ChunkCopier.Outcome outcome =
                context.rebuilder().rebuild(context.maps().get(), volume, chunk.index(), chunk.extent(), extentLength);
        return switch (outcome.result()) {
            case COPIED -> {
                context.budget().use(grant, extentLength);
                LOG.info(
                        "chunk {} of extent {} in volume {} was rebuilt",
                        chunk.index(),
                        chunk.extent(),
                        volume.id().value());
                yield Result.REPAIRED;
            }
            case UNREADABLE, NOT_OWED, SEEMS_NOT_OWED -> Result.NOT_NOW;
            case ABSENT -> Result.GONE;
        };
    }

    /** Tells a current member that it lacks the chunk too. */
    private void reportMissing(Volume volume, ChunkAddress chunk, ChunkSource other) {
        if (other.isCurrent(volume)) {
            try {
                context.copier().store(other).reportMissing(other.chunk(volume, chunk.extent()));
            } catch (ChunkException e) {
                LOG.debug(
                        "cannot report a missing chunk to disk {}: {}",
                        other.location().disk(),
                        e.getMessage());
            }
        }
    }
}
