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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a damaged or missing chunk again, from another copy or from the other chunks of its code. Runs on the caller's thread and
 * blocks. Thread-safe.
 */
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
        /** It was said to be missing, and is there. */
        NOT_MISSING,
        /** No other place has the chunk, or too few have those of its code: it was deleted, never finished, or is lost. */
        GONE,
        /** A place that may have it can't be read now, or the disk here can't take it now; worth trying again. */
        NOT_NOW,
        /** The disk isn't that member of the volume any more. */
        NOT_OURS
    }

    /** @param damaged whether the copy that is here is no good; else there should be none */
    Result repair(ChunkAddress chunk, boolean damaged, RepairBudget.Grant grant) {
        ClusterMap map = context.maps().get();
        if (map.volumes().isEmpty() && map.disks().isEmpty()) {
            return Result.NOT_NOW; // the map is not known at the moment
        }
        Volume volume = map.volumes().get(chunk.volume());
        if (volume == null || !isMember(volume, chunk)) {
            return Result.NOT_OURS;
        }
        ChunkAddress now =
                new ChunkAddress(chunk.disk(), chunk.volume(), volume.epoch(), chunk.extent(), chunk.index());
        try {
            if (!damaged && context.copier().isHere(now)) {
                return Result.NOT_MISSING;
            }
            return volume.scheme() instanceof ProtectionScheme.Replicated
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
     * Records that the member lacks a chunk that its disk does not take. It then moves like any member that stays behind on such a disk. Members
     * of a volume do this one after the other, because each needs the others as its sources.
     */
    private void fallBehind(Volume volume, ChunkAddress chunk) {
        if (volume.scheme().losses() == 0 || !volume.members().stream().allMatch(Member::isCurrent)) {
            return;
        }
        MissedWrite missed = new MissedWrite(
                volume.id(), volume.epoch(), chunk.index(), chunk.extent().birthMillis());
        try {
            context.group().tell(new MarkBehind(List.of(missed)));
        } catch (MetadataUnavailableException | RefusedException e) {
            LOG.debug("the lack of extent {} is recorded at the next attempt: {}", chunk.extent(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isMember(Volume volume, ChunkAddress chunk) {
        return chunk.index() < volume.members().size()
                && volume.members().get(chunk.index()).disk().equals(chunk.disk());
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

    /** A single copy is its own source: it is written again if it can be read after all, and else it waits until it is deleted. */
    private static List<ChunkSource> copies(Volume volume, int index) {
        List<ChunkSource> others = ChunkSource.of(volume, index);
        return others.isEmpty()
                ? List.of(new ChunkSource(index, volume.members().get(index).location()))
                : others;
    }

    /** Any other chunk of the extent tells its length. */
    private Result rebuild(Volume volume, ChunkAddress chunk, RepairBudget.Grant grant) throws ChunkException {
        boolean unreadable = false;
        for (ChunkSource source : ChunkSource.of(volume, chunk.index())) {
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

    /** Another member that should have the chunk lacks it, too. */
    private void reportMissing(Volume volume, ChunkAddress chunk, ChunkSource other) {
        if (other.isCurrent(volume)) {
            try {
                context.copier().store(other).reportMissing(other.chunk(volume, chunk.extent()));
            } catch (ChunkException e) {
                LOG.debug(
                        "disk {} isn't told what it lacks: {}", other.location().disk(), e.getMessage());
            }
        }
    }
}
