package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.HeldOrphans.Reason;
import io.coffer.common.metadata.reclaim.ReclaimQuery.FindUnreferenced;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One search for orphaned chunks on one disk. It goes through the disk once to count them and, if there are any and they may be deleted,
 * a second time to delete no more than that. Used by one thread.
 */
final class OrphanPass {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanPass.class);

    private final Disk disk;
    private final HeldOrphans held;
    private final long foundedMillis;
    private final Calls calls;
    private final Chunks chunks;
    private final Groups groups;
    private final OrphanNotes notes;
    private final MissedDeletions missedDeletions;
    private final CollectedExtents collected;

    /** The extent after which the next page begins; null to begin with the first. */
    private @Nullable ExtentId after;

    /** Orphans of these metadata's time, those of them that were stored before the metadata were restored, and what is older than both. */
    private final Count young = new Count();

    private final Count doubted = new Count();
    private final Count older = new Count();

    /** Orphans whose deletion the disk has missed. They need no operator's word and no budget, unless the disk has many other orphans. */
    private final Count missed = new Count();

    /** What may still be deleted; negative while the disk is counted. */
    private long budget = -1;

    private final Count deleted = new Count();

    private static final class Count {
        long chunks;
        long bytes;

        void add(ChunkDescriptor chunk) {
            chunks++;
            bytes += chunk.length();
        }

        void add(Count other) {
            chunks += other.chunks;
            bytes += other.bytes;
        }
    }

    /** @param foundedMillis when these metadata began: they know nothing of what is older */
    OrphanPass(
            Disk disk,
            HeldOrphans held,
            long foundedMillis,
            Calls calls,
            Chunks chunks,
            Groups groups,
            OrphanNotes notes,
            CollectedExtents collected) {
        this.disk = disk;
        this.held = held;
        this.foundedMillis = foundedMillis;
        this.calls = calls;
        this.chunks = chunks;
        this.groups = groups;
        this.notes = notes;
        this.collected = collected;
        this.missedDeletions = new MissedDeletions(chunks);
    }

    /** Compares a page. {@code DONE} after the last one, or when the disk doesn't answer. */
    Step.Progress step(ClusterMap map, long bornBefore)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Optional<ChunkStore> store = chunks.of(disk);
        if (store.isEmpty() || disk.state() == Disk.State.FAILED || bornBefore <= 0) {
            return Step.Progress.DONE;
        }
        try {
            List<ChunkDescriptor> page = store.get().list(disk.id(), after, bornBefore, Limits.COMPARED_PER_STEP);
            List<ChunkDescriptor> orphans = orphans(map, page, bornBefore);
            if (budget < 0) {
                orphans.forEach(orphan -> count(map, orphan));
            } else {
                delete(map, orphans);
            }
            if (page.size() == Limits.COMPARED_PER_STEP) {
                after = page.getLast().address().extent();
                return Step.Progress.MORE;
            }
            after = null;
            if (budget < 0) {
                return decide(map, store.get());
            }
            finish();
        } catch (ChunkException e) {
            LOG.info("disk {} can't be compared with the metadata now: {}", disk.id(), e.getMessage());
        }
        return Step.Progress.DONE;
    }

    private List<ChunkDescriptor> orphans(ClusterMap map, List<ChunkDescriptor> page, long bornBefore)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<ExtentId> suspects = page.stream()
                .map(chunk -> chunk.address().extent())
                .filter(extent -> extent.birthMillis() < bornBefore)
                .distinct()
                .toList();
        for (GroupId group : bucketGroups(map)) {
            if (suspects.isEmpty()) {
                return List.of();
            }
            suspects = calls.ask(group, new FindUnreferenced(suspects)).extents();
        }
        Set<ExtentId> orphans = new HashSet<>(suspects);
        return page.stream()
                .filter(chunk -> orphans.contains(chunk.address().extent()))
                .toList();
    }

    /** The map just read has them all, where there is more than one process; one that is missed would lose its objects. */
    private List<GroupId> bucketGroups(ClusterMap map) {
        return map.groups().isEmpty()
                ? groups.all()
                : map.groups().keySet().stream()
                        .filter(group -> !group.isSystem())
                        .sorted()
                        .toList();
    }

    private boolean isOlder(ChunkDescriptor chunk) {
        return chunk.address().extent().birthMillis() < foundedMillis;
    }

    private boolean isDoubted(ChunkDescriptor chunk) {
        return chunk.address().extent().birthMillis() < held.restoredMillis();
    }

    /**
     * After a restore, members count as current without the extents that the backup lacks, so their answers prove nothing about older chunks. While
     * any disk holds many orphans, the metadata are in doubt, and the other copies may have been deleted as orphans.
     */
    private boolean isMissedDeletion(ClusterMap map, ChunkDescriptor orphan) {
        return !isDoubted(orphan)
                && !collected.mayContain(orphan.address().extent())
                && held.items().stream().noneMatch(item -> item.reason() == Reason.MANY)
                && missedDeletions.includes(map, orphan.address());
    }

    private void count(ClusterMap map, ChunkDescriptor orphan) {
        if (isOlder(orphan)) {
            older.add(orphan);
            return;
        }
        if (isMissedDeletion(map, orphan)) {
            missed.add(orphan);
            return;
        }
        young.add(orphan);
        if (isDoubted(orphan)) {
            doubted.add(orphan);
        }
    }

    /** After the count: whether this many may go, and what an operator has to be asked. */
    private Step.Progress decide(ClusterMap map, ChunkStore store)
            throws MetadataUnavailableException, RefusedException, ChunkException, InterruptedException {
        long limit = Limits.orphansPerPass(liveBytes(store));
        long word = held.items().stream()
                .filter(item -> item.disk().equals(disk.id()) && item.allowed())
                .mapToLong(HeldOrphans.Item::bytes)
                .findFirst()
                .orElse(-1);
        // An operator's word is for what he was shown, and for what may have come since without one.
        boolean allowed = word >= 0 ? young.bytes <= word + limit : doubted.chunks == 0 && young.bytes <= limit;
        boolean many = !allowed && doubted.chunks == 0;
        if (many) {
            young.add(missed);
        }
        List<HeldOrphans.Item> items = new ArrayList<>();
        if (older.chunks > 0) {
            items.add(new HeldOrphans.Item(disk.id(), Reason.OLDER, older.chunks, older.bytes, false));
        }
        if (young.chunks > 0 && !allowed) {
            Reason reason = many ? Reason.MANY : Reason.RESTORED;
            items.add(new HeldOrphans.Item(disk.id(), reason, young.chunks, young.bytes, false));
        }
        for (HeldOrphans.Item item : items) {
            if (!held.items().contains(item)) {
                warn(item);
            }
        }
        notes.change(before -> before.with(disk.id(), items).of(map.disks()::containsKey));
        if (many || missed.chunks == 0 && (young.chunks == 0 || !allowed)) {
            return Step.Progress.DONE;
        }
        budget = allowed ? young.bytes : 0;
        return Step.Progress.MORE;
    }

    private long liveBytes(ChunkStore store) throws ChunkException {
        return store.disks().stream()
                .filter(status -> status.disk().equals(disk.id()))
                .mapToLong(DiskStatus::liveBytes)
                .findFirst()
                .orElse(0);
    }

    private void warn(HeldOrphans.Item item) {
        String what = switch (item.reason()) {
            case MANY -> "That is more than broken uploads leave, so they stay until an operator decides";
            case RESTORED -> "The metadata were restored from an older copy, so they stay until an operator decides";
            case OLDER ->
                "They are older than the metadata, which can't know of them, so they stay: the metadata of this store were lost";
        };
        LOG.warn(
                "disk {} at {} has {} chunks of {} bytes that no metadata name. {}: see docs/operate/recover.md",
                disk.id(),
                disk.path(),
                item.chunks(),
                item.bytes(),
                what);
    }

    private void delete(ClusterMap map, List<ChunkDescriptor> orphans) {
        Map<ChunkAddress, ChunkDescriptor> doomed = new LinkedHashMap<>();
        for (ChunkDescriptor orphan : orphans) {
            if (isOlder(orphan)) {
                continue;
            }
            if (missed.chunks == 0 || !isMissedDeletion(map, orphan)) {
                if (budget == 0 || orphan.length() > budget) {
                    continue;
                }
                budget -= orphan.length();
                collected.add(orphan.address().extent());
            }
            ChunkAddress address = orphan.address();
            Volume volume = map.volumes().get(address.volume());
            long epoch = volume == null ? address.volumeEpoch() : volume.epoch();
            ChunkAddress current =
                    new ChunkAddress(disk.id(), address.volume(), epoch, address.extent(), address.index());
            doomed.put(current, orphan);
        }
        Set<ChunkAddress> gone = chunks.delete(disk.node(), List.copyOf(doomed.keySet()));
        doomed.forEach((address, orphan) -> {
            if (gone.contains(address)) {
                deleted.add(orphan);
            }
        });
    }

    private void finish() {
        if (deleted.chunks > 0) {
            LOG.info(
                    "deleted {} chunks of {} bytes on disk {} that no metadata name",
                    deleted.chunks,
                    deleted.bytes,
                    disk.id());
        }
    }
}
