package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is on the disks that survived, compared with restored metadata. Disks are only listed and learn nothing, so a restore that breaks off leaves them fit
 * for the former metadata. The findings grow with the chunks and are kept in a scratch store. Used by one thread.
 */
public final class DiskSurvey {
    private static final int PAGE = 5000;

    private final RestoredMetadata metadata;

    /** Has a row for each known chunk that was found, and one for its extent. */
    private final GroupStore found;

    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final Map<Member.Place, DiskStatus> disks = new LinkedHashMap<>();
    private final Map<VolumeId, Map<Holder, Long>> holders = new HashMap<>();
    private final Map<VolumeId, Long> extents = new HashMap<>();
    private Unknown unknown = new Unknown(0, 0, Long.MAX_VALUE, 0);

    /** A disk that has chunks of one slot of a volume. */
    record Holder(int slot, Member.Place place) {}

    /**
     * Chunks that the metadata don't name, with the times at which the oldest and the newest were stored.
     */
    public record Unknown(long chunks, long bytes, long oldestMillis, long newestMillis) {
        private Unknown with(ChunkDescriptor chunk) {
            long born = chunk.address().extent().birthMillis();
            return new Unknown(
                    chunks + 1, bytes + chunk.length(), Math.min(oldestMillis, born), Math.max(newestMillis, born));
        }
    }

    DiskSurvey(RestoredMetadata metadata, GroupStore scratch) {
        this.metadata = metadata;
        this.found = scratch;
    }

    /**
     * Lists the disks of a node.
     *
     * @param trouble is told of each disk that can't be listed to its end, in a sentence
     * @throws ChunkException if the node doesn't answer
     */
    public void add(Node node, ChunkStore chunks, Consumer<String> trouble) throws ChunkException {
        List<DiskStatus> own = chunks.disks();
        nodes.put(node.id(), node);
        for (DiskStatus disk : own) {
            Member.Place place = new Member.Place(node.id(), disk.disk());
            try {
                list(place, chunks);
                disks.put(place, disk);
            } catch (ChunkException e) {
                trouble.accept("The disk at " + disk.path() + " can't be looked at: " + e.getMessage());
            }
        }
    }

    private void list(Member.Place place, ChunkStore chunks) throws ChunkException {
        List<ChunkDescriptor> page = chunks.list(place.disk(), null, Long.MAX_VALUE, PAGE);
        while (!page.isEmpty()) {
            Transaction tx = found.begin();
            for (ChunkDescriptor chunk : page) {
                if (metadata.knows(chunk.address().extent())) {
                    note(tx, place, chunk.address());
                } else {
                    unknown = unknown.with(chunk);
                }
            }
            found.commit(tx, new AppliedIndex(1, 1));
            page = chunks.list(place.disk(), page.getLast().address().extent(), Long.MAX_VALUE, PAGE);
        }
    }

    private void note(Transaction tx, Member.Place place, ChunkAddress chunk) {
        Holder holder = new Holder(chunk.index(), place);
        holders.computeIfAbsent(chunk.volume(), volume -> new LinkedHashMap<>()).merge(holder, 1L, Long::sum);
        tx.put(Tables.NUMBERS, row(chunk.extent(), holder), 1L);
        byte[] extent = ContentRows.extent(chunk.extent());
        if (tx.get(Tables.NUMBERS, extent) == null) {
            tx.put(Tables.NUMBERS, extent, 1L);
            extents.merge(chunk.volume(), 1L, Long::sum);
        }
    }

    private static byte[] row(ExtentId extent, Holder holder) {
        UUID disk = holder.place().disk().value();
        return ByteBuffer.allocate(4 * Long.BYTES + Integer.BYTES)
                .putLong(extent.high())
                .putLong(extent.low())
                .putLong(disk.getMostSignificantBits())
                .putLong(disk.getLeastSignificantBits())
                .putInt(holder.slot())
                .array();
    }

    public Unknown unknown() {
        return unknown;
    }

    /** The nodes that answered. */
    Collection<Node> nodes() {
        return nodes.values();
    }

    /** The disks that were listed to their ends. */
    Map<Member.Place, DiskStatus> disks() {
        return disks;
    }

    /** The volume with the members that have its chunks now. */
    Volume relocate(Volume volume) {
        return new VolumeRelocation(
                        volume,
                        holders.getOrDefault(volume.id(), Map.of()),
                        extents.getOrDefault(volume.id(), 0L),
                        disks.keySet())
                .result();
    }

    /** Whether the volume's members have enough chunks of an extent to read it. */
    boolean canRead(Volume volume, ExtentId extent) {
        int needed = volume.scheme() instanceof ProtectionScheme.ErasureCoded coded ? coded.data() : 1;
        for (int slot = 0; slot < volume.members().size() && needed > 0; slot++) {
            Member member = volume.members().get(slot);
            if (has(extent, slot, member.place()) || has(extent, slot, member.previous())) {
                needed--;
            }
        }
        return needed == 0;
    }

    private boolean has(ExtentId extent, int slot, Member.@Nullable Place place) {
        return place != null && found.begin().get(Tables.NUMBERS, row(extent, new Holder(slot, place))) != null;
    }
}
