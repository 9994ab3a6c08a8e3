package io.coffer.metaserver.background.reclaim;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.HeldOrphans.Reason;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One search for orphaned chunks on one disk. It goes through the disk once to count them and, if there are any and they may be deleted,
 * a second time to delete no more than that. The second sweep begins at the oldest orphan. Used by one thread at a time.
 */
final class OrphanPass {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanPass.class);

    private static final int CURSOR_FIELDS = 11;

    final DiskId disk;

    /** The time since which the disk has been waiting for this pass. */
    final long sinceMillis;

    private final Chunks chunks;
    private final OrphanNotes notes;
    private MissedDeletions missedDeletions;
    private DiskListing listing;
    private HeldOrphans held = HeldOrphans.NONE;

    /** Whether any disk has held many orphans during this pass. */
    private boolean sawMany;

    /** The birth of the oldest orphan that is younger than the metadata. */
    private long firstOrphanMillis = Long.MAX_VALUE;

    private long countedBytes;

    /** Negative until the disk has answered. */
    private long liveBytes = -1;

    /** The time of the disk's last failure to answer. */
    private long silentMillis;

    private boolean over;

    /** The orphans that are younger and older than the metadata. */
    private Count young = new Count();

    private final Count older = new Count();

    /** Orphans whose deletion the disk has missed. They need no approval and no budget, unless the disk has many other orphans. */
    private Count missed = new Count();

    /** The number of deletions still allowed; negative while the disk is counted. */
    private long budget = -1;

    private final Count deleted = new Count();

    private static final class Count {
        long chunks;
        long bytes;

        void add(ChunkDescriptor chunk) {
            chunks++;
            bytes += chunk.length();
        }

        void read(Iterator<String> fields) {
            chunks = Long.parseLong(fields.next());
            bytes = Long.parseLong(fields.next());
        }

        String encode() {
            return chunks + " " + bytes;
        }
    }

    /**
     * The result of one step's comparison, which all disks share.
     *
     * @param last the end of the compared range of extents
     * @param foundedMillis when these metadata began: they know nothing of older chunks
     */
    record Comparison(
            ClusterMap map, ExtentId last, Set<ExtentId> orphans, long foundedMillis, CollectedExtents collected) {}

    OrphanPass(DiskId disk, long sinceMillis, Chunks chunks, OrphanNotes notes) {
        this.disk = disk;
        this.sinceMillis = sinceMillis;
        this.chunks = chunks;
        this.notes = notes;
        this.missedDeletions = new MissedDeletions(chunks);
        this.listing = new DiskListing(disk, null);
    }

    /** A line of the cursor. A budget is never handed on, because it may be spent meanwhile: the successor counts again from the oldest orphan. */
    String encode() {
        ExtentId after = isCounting() ? listing.position() : ExtentId.lastBefore(firstOrphanMillis);
        return String.join(
                " ",
                disk.toString(),
                Long.toString(sinceMillis),
                after == null ? "-" : after.toString(),
                Long.toString(countedBytes),
                Long.toString(firstOrphanMillis),
                older.encode(),
                (isCounting() ? young : new Count()).encode(),
                (isCounting() ? missed : new Count()).encode());
    }

    static OrphanPass decode(String line, Chunks chunks, OrphanNotes notes) {
        List<String> all = List.of(line.split(" ", -1));
        if (all.size() != CURSOR_FIELDS) {
            throw new IllegalArgumentException("not a position of an orphan scan: " + line);
        }
        Iterator<String> fields = all.iterator();
        OrphanPass pass = new OrphanPass(DiskId.parse(fields.next()), Long.parseLong(fields.next()), chunks, notes);
        String after = fields.next();
        pass.listing = new DiskListing(pass.disk, after.equals("-") ? null : ExtentId.parse(after));
        pass.countedBytes = Long.parseLong(fields.next());
        pass.firstOrphanMillis = Long.parseLong(fields.next());
        pass.older.read(fields);
        pass.young.read(fields);
        pass.missed.read(fields);
        return pass;
    }

    DiskListing listing() {
        return listing;
    }

    boolean isCounting() {
        return budget < 0;
    }

    boolean isOver() {
        return over;
    }

    double countedShare() {
        return liveBytes <= 0 ? 0 : Math.min(1, (double) countedBytes / liveBytes);
    }

    /** Whether the disk has failed to answer so recently that the others do not wait for it again. */
    boolean isSilent(long nowMillis) {
        return silentMillis != 0 && Math.abs(nowMillis - silentMillis) < ReclaimLimits.SILENT_DISK_RETRY.toMillis();
    }

    /** Continues after an interruption. Its budget has expired, because the metadata may have been lost since the count. */
    void retry() {
        silentMillis = 0;
        if (!isCounting()) {
            countAgain();
        }
    }

    /** Lists further chunks. At both ends of a sweep it also checks whether the disk is newer than the metadata. */
    void readAhead(ClusterMap map, long bornBefore, long nowMillis)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            ChunkStore store = chunks.of(in(map))
                    .orElseThrow(() -> new ChunkException(ChunkError.UNAVAILABLE, "its node is unknown"));
            listing.fill(store, bornBefore);
            if (liveBytes < 0 || listing.horizon().isEmpty()) {
                List<DiskStatus> statuses = store.disks();
                notes.compare(statuses);
                liveBytes = statuses.stream()
                        .filter(status -> status.disk().equals(disk))
                        .mapToLong(DiskStatus::liveBytes)
                        .findFirst()
                        .orElse(0);
            }
        } catch (ChunkException e) {
            LOG.atLevel(liveBytes < 0 ? Level.DEBUG : Level.INFO)
                    .log("disk {} can't be compared with the metadata now: {}", disk, e.getMessage());
            silentMillis = nowMillis;
            liveBytes = -1;
        }
    }

    Disk in(ClusterMap map) {
        return Objects.requireNonNull(map.disks().get(disk));
    }

    /** Takes note of the held orphans. The pass ends if another one has released the disk's orphans, or if a restore has voided its budget. */
    void follow(HeldOrphans current) {
        over |= isCounting()
                ? awaitsDecision(held) && !awaitsDecision(current)
                : current.restoredMillis() != held.restoredMillis();
        sawMany |= current.items().stream().anyMatch(item -> item.reason() == Reason.MANY);
        held = current;
        if (sawMany && missed.chunks > 0) {
            // Missed deletions count as ordinary orphans from now on, so the earlier count is void.
            countAgain();
        }
    }

    private void countAgain() {
        young = new Count();
        missed = new Count();
        budget = -1;
        rewind();
    }

    private void rewind() {
        listing = new DiskListing(disk, ExtentId.lastBefore(firstOrphanMillis));
        missedDeletions = new MissedDeletions(chunks);
    }

    private boolean awaitsDecision(HeldOrphans orphans) {
        return orphans.items().stream().anyMatch(item -> item.disk().equals(disk) && item.reason() != Reason.OLDER);
    }

    /** Counts or deletes the disk's orphans in the compared range. */
    void apply(Comparison found) {
        List<ChunkDescriptor> compared = listing.take(found.last());
        List<ChunkDescriptor> orphans = compared.stream()
                .filter(chunk -> found.orphans().contains(chunk.address().extent()))
                .toList();
        if (isCounting()) {
            compared.forEach(chunk -> countedBytes += chunk.length());
            orphans.forEach(orphan -> count(found, orphan));
        } else {
            delete(found, orphans);
        }
    }

    /** Takes the next phase if the sweep has reached the end of the disk. */
    void advance(ClusterMap map) throws MetadataUnavailableException, RefusedException {
        if (!listing.isAtEnd()) {
            return;
        }
        if (isCounting()) {
            decide(map);
        } else {
            finish();
        }
    }

    private static long birthMillis(ChunkDescriptor chunk) {
        return chunk.address().extent().birthMillis();
    }

    /**
     * After a restore, members count as current without the extents that the backup lacks, so their answers prove nothing about older chunks. While
     * any disk holds many orphans, the metadata are in doubt, and the other copies may have been deleted as orphans. The collected extents are checked
     * last, because other disks delete at the same time.
     */
    private boolean isMissedDeletion(Comparison found, ChunkDescriptor orphan) {
        return birthMillis(orphan) >= held.restoredMillis()
                && !sawMany
                && missedDeletions.includes(found.map(), orphan.address())
                && !found.collected().mayContain(orphan.address().extent());
    }

    private void count(Comparison found, ChunkDescriptor orphan) {
        if (birthMillis(orphan) < found.foundedMillis()) {
            older.add(orphan);
            return;
        }
        firstOrphanMillis = Math.min(firstOrphanMillis, birthMillis(orphan));
        (isMissedDeletion(found, orphan) ? missed : young).add(orphan);
    }

    /** Decides after the count whether this many may be deleted or need an operator's approval. It can be repeated after a failure. */
    private void decide(ClusterMap map) throws MetadataUnavailableException, RefusedException {
        long limit = ReclaimLimits.orphansPerPass(liveBytes);
        boolean doubted = firstOrphanMillis < held.restoredMillis();
        long approvedBytes = held.items().stream()
                .filter(item -> item.disk().equals(disk) && item.allowed())
                .mapToLong(HeldOrphans.Item::bytes)
                .findFirst()
                .orElse(-1);
        // An approval covers the bytes that the operator was shown, plus as many as need no approval.
        boolean allowed = approvedBytes >= 0 ? young.bytes <= approvedBytes + limit : !doubted && young.bytes <= limit;
        boolean many = !allowed && !doubted;

        List<HeldOrphans.Item> items = new ArrayList<>();
        if (older.chunks > 0) {
            items.add(new HeldOrphans.Item(disk, Reason.OLDER, older.chunks, older.bytes, false));
        }
        if (young.chunks > 0 && !allowed) {
            Reason reason = many ? Reason.MANY : Reason.RESTORED;
            items.add(new HeldOrphans.Item(
                    disk,
                    reason,
                    young.chunks + (many ? missed.chunks : 0),
                    young.bytes + (many ? missed.bytes : 0),
                    false));
        }
        for (HeldOrphans.Item item : items) {
            if (!held.items().contains(item)) {
                warn(in(map), item);
            }
        }
        notes.change(before -> before.with(disk, items).of(map.disks()::containsKey));
        if (many || missed.chunks == 0 && (young.chunks == 0 || !allowed)) {
            over = true;
            return;
        }
        budget = allowed ? young.bytes : 0;
        rewind();
    }

    private void warn(Disk where, HeldOrphans.Item item) {
        String what = switch (item.reason()) {
            case MANY -> "That is more than broken uploads leave, so they stay until an operator decides";
            case RESTORED -> "The metadata were restored from an older copy, so they stay until an operator decides";
            case OLDER ->
                "They are older than the metadata, which can't know of them, so they stay: the metadata of this store were lost";
        };
        LOG.warn(
                "disk {} at {} has {} chunks of {} bytes that no metadata name. {}: see docs/operate/recover.md",
                disk,
                where.path(),
                item.chunks(),
                item.bytes(),
                what);
    }

    private void delete(Comparison found, List<ChunkDescriptor> orphans) {
        Map<ChunkAddress, ChunkDescriptor> doomed = new LinkedHashMap<>();
        for (ChunkDescriptor orphan : orphans) {
            if (birthMillis(orphan) < found.foundedMillis()) {
                continue;
            }
            if (missed.chunks == 0 || !isMissedDeletion(found, orphan)) {
                if (budget == 0 || orphan.length() > budget) {
                    continue;
                }
                budget -= orphan.length();
                found.collected().add(orphan.address().extent());
            }
            ChunkAddress address = orphan.address();
            Volume volume = found.map().volumes().get(address.volume());
            long epoch = volume == null ? address.volumeEpoch() : volume.epoch();
            ChunkAddress current = new ChunkAddress(disk, address.volume(), epoch, address.extent(), address.index());
            doomed.put(current, orphan);
        }
        Set<ChunkAddress> gone = chunks.delete(in(found.map()).node(), List.copyOf(doomed.keySet()));
        doomed.forEach((address, orphan) -> {
            if (gone.contains(address)) {
                deleted.add(orphan);
            }
        });
    }

    private void finish() {
        over = true;
        if (deleted.chunks > 0) {
            LOG.info(
                    "deleted {} chunks of {} bytes on disk {} that no metadata name",
                    deleted.chunks,
                    deleted.bytes,
                    disk);
        }
    }
}
