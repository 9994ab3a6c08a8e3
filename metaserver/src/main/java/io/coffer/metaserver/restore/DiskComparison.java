package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Table;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares restored metadata with the disks that survived: objects that can't be read any more, and chunks that the metadata don't know. */
public final class DiskComparison {
    private static final int PAGE = 1000;

    private final RestoredMetadata metadata;
    private final ChunkStore chunks;
    private final Lookup lookup;
    private final Set<DiskId> disks = new HashSet<>();

    /**
     * Whether a disk has a chunk, whatever epoch its volume has. A disk remembers the highest epoch that it is asked with, and refuses lower ones: if the
     * restore doesn't get to its end, the former metadata must still be of use.
     */
    @FunctionalInterface
    public interface Lookup {
        boolean has(DiskId disk, VolumeId volume, ExtentId extent, int index) throws ChunkException;
    }

    /** @param lookup in the same disks */
    public DiskComparison(RestoredMetadata metadata, ChunkStore chunks, Lookup lookup) throws ChunkException {
        this.metadata = metadata;
        this.chunks = chunks;
        this.lookup = lookup;
        for (DiskStatus disk : chunks.disks()) {
            disks.add(disk.disk());
        }
    }

    /**
     * A version whose bytes aren't all on the disks.
     *
     * @param version its id; empty if it is the newest one of its key
     */
    public record Lost(String bucket, String key, String version) {}

    /**
     * Chunks that no metadata name.
     *
     * @param oldestMillis when the oldest was stored; {@link Long#MAX_VALUE} if there are none
     */
    public record Unknown(long chunks, long bytes, long oldestMillis, long newestMillis) {
        private static final Unknown NONE = new Unknown(0, 0, Long.MAX_VALUE, 0);

        private Unknown with(ChunkDescriptor chunk) {
            long born = chunk.address().extent().birthMillis();
            return new Unknown(
                    chunks + 1, bytes + chunk.length(), Math.min(oldestMillis, born), Math.max(newestMillis, born));
        }
    }

    /** Goes through all versions. Returns how many there are, lost ones included. */
    public long findLost(Consumer<Lost> lost) throws ChunkException {
        long versions = 0;
        for (GroupId group : metadata.bucketGroups()) {
            try (Snapshot rows = metadata.store(group).snapshot()) {
                versions += findLost(rows, ObjectRows.OBJECTS, lost) + findLost(rows, ObjectRows.VERSIONS, lost);
            }
        }
        return versions;
    }

    private long findLost(Snapshot rows, Table<StoredVersion> table, Consumer<Lost> lost) throws ChunkException {
        boolean current = table.equals(ObjectRows.OBJECTS);
        long versions = 0;
        try (Rows<StoredVersion> found = rows.scan(table, new byte[0], null)) {
            for (; found.valid(); found.next()) {
                StoredVersion version = found.value();
                versions += version.deleteMarker() ? 0 : 1;
                if (!isThere(rows, version.content())) {
                    byte[] row = found.key();
                    lost.accept(new Lost(
                            metadata.nameOf(Keys.numberOf(row)),
                            Keys.text(current ? ObjectRows.objectKey(row) : Keys.escapedKey(row), 0),
                            current ? "" : version.id().toString()));
                }
            }
        }
        return versions;
    }

    private boolean isThere(Reader rows, Content content) throws ChunkException {
        return switch (content) {
            case Content.Runs(List<StoredRun> runs) -> {
                for (StoredRun run : runs) {
                    if (run instanceof StoredRun.InExtent(ExtentSlice slice) && !isThere(slice)) {
                        yield false;
                    }
                }
                yield true;
            }
            case Content.Assembly assembly -> {
                try (Rows<StoredPart> parts =
                        rows.scanPrefix(ContentRows.PARTS, ContentRows.assembly(assembly.upload()))) {
                    for (; parts.valid(); parts.next()) {
                        if (!isThere(rows, parts.value().content())) {
                            yield false;
                        }
                    }
                }
                yield true;
            }
            case Content.Chain chain -> {
                try (Rows<StoredPiece> pieces = rows.scanPrefix(ContentRows.PIECES, Keys.number(chain.id()))) {
                    for (; pieces.valid() && pieces.value().offset() < chain.length(); pieces.next()) {
                        if (!isThere(rows, pieces.value().content())) {
                            yield false;
                        }
                    }
                }
                yield true;
            }
        };
    }

    private boolean isThere(ExtentSlice slice) throws ChunkException {
        Volume volume = metadata.system().begin().get(ClusterRows.VOLUMES, ClusterRows.volume(slice.volume()));
        if (volume == null) {
            return false;
        }
        int needed = volume.scheme() instanceof ProtectionScheme.ErasureCoded coded ? coded.data() : 1;
        int there = 0;
        for (int index = 0; index < volume.members().size() && there < needed; index++) {
            Member member = volume.members().get(index);
            Member.Place previous = member.previous();
            if (has(volume.id(), member.disk(), slice.extent(), index)
                    || previous != null && has(volume.id(), previous.disk(), slice.extent(), index)) {
                there++;
            }
        }
        return there >= needed;
    }

    private boolean has(VolumeId volume, DiskId disk, ExtentId extent, int index) throws ChunkException {
        return disks.contains(disk) && lookup.has(disk, volume, extent, index);
    }

    /** Goes through all chunks. */
    public Unknown findUnknown() throws ChunkException {
        Unknown unknown = Unknown.NONE;
        for (DiskId disk : disks) {
            @Nullable ExtentId after = null;
            List<ChunkDescriptor> page;
            do {
                page = chunks.list(disk, after, Long.MAX_VALUE, PAGE);
                for (ChunkDescriptor chunk : page) {
                    after = chunk.address().extent();
                    if (!isKnown(chunk.address().extent())) {
                        unknown = unknown.with(chunk);
                    }
                }
            } while (!page.isEmpty());
        }
        return unknown;
    }

    private boolean isKnown(ExtentId extent) {
        return metadata.bucketGroups().stream()
                .anyMatch(group ->
                        metadata.store(group).begin().get(ContentRows.EXTENTS, ContentRows.extent(extent)) != null);
    }
}
