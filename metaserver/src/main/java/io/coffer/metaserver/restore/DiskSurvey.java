package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.restore.FoundChunks.Placed;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the content of the surviving disks with restored metadata. Disks are only listed and learn nothing, so a
 * restore that breaks off leaves them fit for the former metadata. The findings grow with the chunks and are kept in
 * scratch stores. Several threads may add nodes, and afterwards several may ask.
 */
public final class DiskSurvey {
    /** The scratch store follows no log, so every commit names this entry. */
    static final AppliedIndex SCRATCH_INDEX = new AppliedIndex(1, 1);

    private static final int PAGE = 5000;

    /** Several times the memory of a page with its rows. */
    private static final long HEAP_PER_PAGE = 16 << 20;

    private final Semaphore pages =
            new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_PAGE, 1, Integer.MAX_VALUE), true);
    private final RestoredMetadata metadata;
    private final GroupStore scratch;
    private final DiskListings known;
    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final Map<Member.Location, DiskStatus> disks = new LinkedHashMap<>();
    private final LaterCopies laterCopies;
    private @Nullable Successors successors;
    private @Nullable LaterVolumes laterVolumes;
    private Unknown unknown = new Unknown(0, 0, Long.MAX_VALUE, 0);

    /** A disk that has chunks of one slot of a volume. */
    record Holder(int slot, Member.Location location) {}

    /**
     * Chunks that the metadata don't name, with the times at which the oldest and the newest were stored.
     */
    public record Unknown(long chunks, long bytes, long oldestMillis, long newestMillis) {
        private Unknown with(long born, long length) {
            return new Unknown(chunks + 1, bytes + length, Math.min(oldestMillis, born), Math.max(newestMillis, born));
        }
    }

    DiskSurvey(RestoredMetadata metadata, GroupStore scratch, DiskListings known) {
        this.known = known;
        this.metadata = metadata;
        this.scratch = scratch;
        this.laterCopies = new LaterCopies(scratch);
    }

    /**
     * Lists the disks of a node side by side, each from the position that an earlier attempt has reached.
     *
     * @param trouble is told of each disk that can't be listed to its end, in a sentence
     * @throws ChunkException if the node doesn't answer
     */
    public void add(Node node, ChunkStore chunks, Consumer<String> trouble) throws ChunkException {
        metadata.checkSurveyIsOpen();
        List<DiskStatus> own = chunks.disks();
        synchronized (this) {
            nodes.put(node.id(), node);
        }
        metadata.progress()
                .expect(
                        RestoreProgress.Stage.DISKS,
                        own.stream().mapToLong(DiskStatus::liveBytes).sum());
        Parallel.forEach("survey", own.size(), own, disk -> {
            Member.Location location = new Member.Location(node.id(), disk.disk());
            try {
                list(node, location, known.begin(location, disk), chunks);
                keepLatest(location, disk);
            } catch (ChunkException e) {
                trouble.accept("The disk at " + disk.path() + " can't be looked at: " + e.getMessage());
            }
        });
        known.flush();
    }

    /** An adoption can leave a copy of a disk at its former node. That copy has obeyed no later map. */
    private synchronized void keepLatest(Member.Location location, DiskStatus disk) {
        disks.entrySet()
                .removeIf(other -> other.getKey().disk().equals(location.disk())
                        && other.getValue().obeyedRevision() <= disk.obeyedRevision());
        if (disks.keySet().stream().noneMatch(other -> other.disk().equals(location.disk()))) {
            disks.put(location, disk);
        }
    }

    private void list(Node node, Member.Location location, long listing, ChunkStore chunks) throws ChunkException {
        DiskListings.Position at = known.position(listing);
        metadata.progress().skip(at.bytes());
        known.eachUnknown(listing, location.disk(), at, chunk -> offer(node, location, chunk, chunks));
        while (true) {
            pages.acquireUninterruptibly();
            try {
                List<ChunkDescriptor> page = chunks.list(location.disk(), at.after(), Long.MAX_VALUE, PAGE);
                if (page.isEmpty()) {
                    return;
                }
                List<ChunkDescriptor> named = new ArrayList<>();
                List<ChunkDescriptor> others = new ArrayList<>();
                metadata.divide(page, named, others);
                for (ChunkDescriptor chunk : others) {
                    offer(node, location, chunk, chunks);
                }
                long bytes = page.stream().mapToLong(ChunkDescriptor::length).sum();
                at = new DiskListings.Position(page.getLast().address().extent(), at.bytes() + bytes);
                known.record(listing, named, others, at);
                metadata.progress().advance(bytes);
            } finally {
                pages.release();
            }
        }
    }

    /** Takes a chunk that the backup does not name. Its disk is read outside the lock. */
    private void offer(Node node, Member.Location location, ChunkDescriptor chunk, ChunkStore chunks)
            throws ChunkException {
        ByteBuffer head = LaterCopies.readHead(chunk, chunks);
        synchronized (this) {
            Transaction tx = scratch.begin();
            laterVolumes().note(node, chunk);
            if (!successors().offer(tx, location, chunk)) {
                noteUnknown(chunk.address().extent(), chunk.length());
                laterCopies.offer(tx, location, chunk, head);
            }
            scratch.commit(tx, SCRATCH_INDEX);
        }
    }

    /** Made at its first use, when the groups are open. */
    synchronized Successors successors() {
        if (successors == null) {
            successors = new Successors(metadata, this, scratch);
        }
        return successors;
    }

    /** Made at its first use, like {@link #successors}. */
    synchronized LaterVolumes laterVolumes() {
        if (laterVolumes == null) {
            laterVolumes = new LaterVolumes(metadata.map());
        }
        return laterVolumes;
    }

    LaterCopies laterCopies() {
        return laterCopies;
    }

    /** The disks that have chunks of an extent that the restored metadata need. */
    List<Holder> holders(Placed placed) {
        return known.holders(placed);
    }

    /** How many more chunks of an extent the listed disks have than it takes to read it. */
    int spare(ProtectionScheme scheme, List<Holder> holders) {
        return scheme.spare(slot ->
                holders.stream().anyMatch(holder -> holder.slot() == slot && disks.containsKey(holder.location())));
    }

    /** Takes back the count of an unknown chunk that the restored metadata need after all. */
    void recognise(long chunkBytes) {
        unknown = new Unknown(
                unknown.chunks() - 1, unknown.bytes() - chunkBytes, unknown.oldestMillis(), unknown.newestMillis());
    }

    /** Notes a chunk that the restored metadata need. */
    void note(Placed placed, Holder holder) {
        known.note(placed, holder);
    }

    void noteUnknown(ExtentId extent, long chunkBytes) {
        unknown = unknown.with(extent.birthMillis(), chunkBytes);
    }

    /** Complete once the metadata are renewed. */
    public Unknown unknown() {
        return unknown;
    }

    /** The nodes that answered. */
    Collection<Node> nodes() {
        return nodes.values();
    }

    /** The disks that were listed to their ends. */
    Map<Member.Location, DiskStatus> disks() {
        return disks;
    }

    /** The volumes of the backup, with the members that have their chunks now. */
    Map<VolumeId, Volume> relocate(Collection<Volume> backedUp) {
        Map<VolumeId, Volume> volumes = new ConcurrentHashMap<>();
        metadata.progress().expect(RestoreProgress.Stage.VOLUMES, backedUp.size());
        Parallel.forEach("restore", RestoredMetadata.THREADS, backedUp, volume -> {
            volumes.put(volume.id(), relocate(volume));
            metadata.progress().advance(1);
        });
        return volumes;
    }

    private Volume relocate(Volume backedUp) {
        Volume volume = atPresentNodes(backedUp);
        long away = volume.members().stream()
                .filter(member -> !disks.containsKey(member.location()))
                .count();
        Census census = census(volume.id(), volume.scheme().readQuorum() - away);
        return new VolumeRelocation(volume, census.chunks, census.extents, disks.keySet()).result();
    }

    /** Other nodes may have adopted disks since the backup. */
    private Volume atPresentNodes(Volume volume) {
        List<Member> members = new ArrayList<>(volume.members());
        disks.keySet().forEach(location -> members.replaceAll(member -> member.with(location)));
        return new Volume(volume.id(), volume.epoch(), volume.policy(), volume.scheme(), volume.state(), members);
    }

    /** A coded volume that was made after the backup, as its chunks show it. */
    Volume discover(VolumeId id, VolumeKind kind) {
        Census census = census(id, kind.scheme().readQuorum());
        return VolumeRelocation.discover(id, kind, census.chunks, census.extents, disks.keySet());
    }

    /** The extents of one volume that were found, and how many of their chunks each disk has. */
    private static final class Census {
        final Map<Holder, Long> chunks = new TreeMap<>(Comparator.comparingInt(Holder::slot)
                .thenComparing(holder -> holder.location().disk().value())
                .thenComparing(holder -> holder.location().node().value()));
        long extents;
    }

    /**
     * Counts the extents of which at least {@code fewestSlots} different chunks were found. The others can never be read again, mostly because they were
     * deleted while a disk was away, and no member is behind for lacking them.
     */
    private Census census(VolumeId volume, long fewestSlots) {
        Census census = new Census();
        known.each(volume, (placed, holders) -> {
            if (FoundChunks.slots(holders) >= fewestSlots) {
                census.extents++;
                holders.forEach(holder -> census.chunks.merge(holder, 1L, Long::sum));
            }
        });
        return census;
    }

    /**
     * How many more chunks of an extent the volume's members have than it takes to read it; negative if it can't be read. A chunk counts only in the slot
     * that it was written for.
     */
    int spareChunks(@Nullable Volume volume, ExtentId extent) {
        if (volume == null) {
            return -1;
        }
        List<Holder> holders = holders(new Placed(extent, volume.id()));
        return volume.scheme().spare(slot -> {
            Member member = volume.members().get(slot);
            return holders.stream()
                    .anyMatch(holder -> holder.slot() == slot
                            && (holder.location().equals(member.location())
                                    || holder.location().equals(member.previous())));
        });
    }
}
