package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.fail;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery.GetMemberMarks;
import io.coffer.common.metadata.cluster.MarksReply;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Extents that are written to volumes as the gateway does it, and a model of what was acknowledged: an extent counts once a write quorum has
 * it durably and the metadata know which members missed it.
 */
final class CheckedVolumes {
    /** How long a writer waits for each member. */
    private static final long PATIENCE_SECONDS = 5;

    private final MemoryMetadata metadata;
    private final Function<NodeId, SimulatedNode> nodes;
    private final WallClock clock;
    private final Random random;

    /** Those that were acknowledged and not deleted, by number. */
    private final TreeMap<Long, Extent> acknowledged = new TreeMap<>();

    /** Written in vain, or deleted: nobody needs them, and any member may have them. */
    private final TreeMap<Long, Extent> orphans = new TreeMap<>();

    private long made;

    private record Extent(long number, VolumeId volume, ExtentId id, int length) {
        /** The chunk that a member must have. No extent here is longer than one row of cells. */
        ByteBuffer chunk(ProtectionScheme scheme, int index) {
            ByteBuffer content = CheckedDisk.content(number, length);
            if (!(scheme instanceof ProtectionScheme.ErasureCoded coded)) {
                return content;
            }
            int cell = Math.ceilDiv(length, coded.data());
            ByteBuffer row = ByteBuffer.allocate(cell * coded.width()).put(content);
            ByteBuffer[] cells = new ByteBuffer[coded.width()];
            Arrays.setAll(cells, i -> row.slice(i * cell, cell));
            ErasureCode.of(coded)
                    .encode(Arrays.copyOf(cells, coded.data()), Arrays.copyOfRange(cells, coded.data(), cells.length));
            return row.slice(index * cell, cell);
        }

        ChunkAddress at(Volume now, int index) {
            return new ChunkAddress(now.members().get(index).disk(), volume, now.epoch(), id, index);
        }
    }

    CheckedVolumes(MemoryMetadata metadata, Function<NodeId, SimulatedNode> nodes, WallClock clock, Random random) {
        this.nodes = nodes;
        this.metadata = metadata;
        this.clock = clock;
        this.random = random;
    }

    private ChunkStore store(Member member) throws ChunkException {
        return nodes.apply(member.node())
                .reached()
                .orElseThrow(() -> new ChunkException(ChunkError.UNAVAILABLE, "node " + member.node() + " is away"));
    }

    /** Writes an extent to any volume of a map, which may be an old one; returns whether it was acknowledged. */
    boolean write(ClusterMap map, int length) throws InterruptedException {
        List<VolumeId> volumes = map.volumes().keySet().stream().sorted().toList();
        Volume volume = map.volumes().get(volumes.get(random.nextInt(volumes.size())));
        Extent extent = new Extent(++made, volume.id(), ExtentId.create(clock.millis(), random), length);
        List<MissedWrite> missed = new ArrayList<>();
        List<@Nullable ChunkWriter> writers = new ArrayList<>();
        try {
            List<CompletableFuture<Void>> commits = new ArrayList<>();
            for (int index = 0; index < volume.members().size(); index++) {
                commits.add(begin(volume, extent, index, writers));
            }
            for (int index = 0; index < commits.size(); index++) {
                if (!isDurable(commits.get(index))) {
                    missed.add(new MissedWrite(
                            volume.id(), volume.epoch(), index, extent.id().birthMillis()));
                }
            }
        } finally {
            writers.forEach(ChunkWriter::close);
        }
        if (volume.members().size() - missed.size() < volume.scheme().writeQuorum()
                || !isNoted(missed)
                || !isConfirmed(volume, extent, missed)) {
            orphans.put(extent.number(), extent);
            return false;
        }
        acknowledged.put(extent.number(), extent);
        return true;
    }

    private CompletableFuture<Void> begin(Volume volume, Extent extent, int index, List<ChunkWriter> writers) {
        ByteBuffer chunk = extent.chunk(volume.scheme(), index);
        try {
            ChunkWriter writer = store(volume.members().get(index))
                    .create(new ChunkDescriptor(
                            extent.at(volume, index), volume.scheme(), chunk.remaining(), extent.length()));
            writers.add(writer);
            BlockChecksums checksums = new BlockChecksums();
            checksums.update(chunk.duplicate());
            writer.write(chunk);
            return writer.commit(checksums.result());
        } catch (ChunkException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static boolean isDurable(CompletableFuture<Void> commit) throws InterruptedException {
        try {
            commit.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /** After the lease of its commits, a write asks the members whether they still have their chunks. */
    private boolean isConfirmed(Volume volume, Extent extent, List<MissedWrite> missed) {
        if (clock.millis() - extent.id().birthMillis() < ChunkStore.COMMIT_LEASE.toMillis()) {
            return true;
        }
        for (int index = 0; index < volume.members().size(); index++) {
            MissedWrite lost = new MissedWrite(
                    volume.id(), volume.epoch(), index, extent.id().birthMillis());
            if (!missed.contains(lost) && !has(extent, volume, index, false)) {
                missed.add(lost);
                return isNoted(List.of(lost)) && isConfirmed(volume, extent, missed);
            }
        }
        return true;
    }

    /** A write under an epoch that is over doesn't count. */
    private boolean isNoted(List<MissedWrite> missed) {
        try {
            return missed.isEmpty()
                    || metadata.attempt(GroupId.SYSTEM, new MarkBehind(missed))
                            .stale()
                            .isEmpty();
        } catch (RefusedException e) {
            throw new AssertionError(e);
        }
    }

    /** Deletes an extent from all members that answer; what stays elsewhere is an orphan. */
    void deleteAny() {
        if (!acknowledged.isEmpty()) {
            Extent extent = acknowledged.remove(any());
            orphans.put(extent.number(), extent);
            delete(extent);
        }
    }

    /** Orphans that can't be read would keep members from becoming whole until they are collected. */
    void collectOrphans() {
        orphans.values().forEach(this::delete);
    }

    private void delete(Extent extent) {
        Volume volume = metadata.map().volumes().get(extent.volume());
        for (int index = 0; index < volume.members().size(); index++) {
            try {
                store(volume.members().get(index)).delete(extent.at(volume, index));
            } catch (ChunkException e) {
                // Whoever collects orphans comes again.
            }
        }
    }

    private Long any() {
        List<Long> numbers = List.copyOf(acknowledged.keySet());
        return numbers.get(random.nextInt(numbers.size()));
    }

    /** Reads an extent from whichever member has it; afterwards {@code allAnswered} says whether one must. */
    void readAny(BooleanSupplier allAnswered) {
        if (acknowledged.isEmpty()) {
            return;
        }
        Extent extent = acknowledged.get(any());
        Volume volume = metadata.map().volumes().get(extent.volume());
        List<String> failures = new ArrayList<>();
        for (int index = 0; index < volume.members().size(); index++) {
            String failure = read(extent, volume, index);
            if (failure == null) {
                return;
            }
            failures.add(failure);
        }
        if (allAnswered.getAsBoolean() && acknowledged.containsKey(extent.number())) {
            fail("no member has %s of %s: %s", extent, volume, failures);
        }
    }

    /** Returns what went wrong, or null. */
    private @Nullable String read(Extent extent, Volume volume, int index) {
        ByteBuffer expected = extent.chunk(volume.scheme(), index);
        ByteBuffer target = ByteBuffer.allocate(expected.remaining());
        try {
            store(volume.members().get(index)).read(extent.at(volume, index), 0, target);
        } catch (ChunkException e) {
            return e.error() + ": " + e.getMessage();
        }
        if (!target.flip().equals(expected)) {
            fail("%s has other bytes on member %d of %s", extent, index, volume);
        }
        return null;
    }

    /**
     * Each member that counts as current has every acknowledged extent: it says so, unless it can't answer, and the record is in a file on its
     * disk. So while all members are current, the volume tolerates as many losses as its scheme promises.
     */
    void checkCurrentMembers() throws RefusedException {
        for (Volume volume : metadata.map().volumes().values()) {
            for (int index = 0; index < volume.members().size(); index++) {
                checkIfCurrent(volume.id(), index);
            }
        }
    }

    private void checkIfCurrent(VolumeId id, int index) throws RefusedException {
        List<Extent> owed = acknowledged.values().stream()
                .filter(extent -> extent.volume().equals(id))
                .toList();
        MarksReply before = marks(id, index);
        Volume volume = before.volume();
        Member member = volume.members().get(index);
        SimulatedNode node = nodes.apply(member.node());
        if (!member.isCurrent()) {
            return;
        }
        boolean isAccountable = node.isAccountable()
                && node.statuses().stream().anyMatch(status -> status.disk().equals(member.disk()));
        Set<ChunkKey> records = isAccountable ? node.disk().records() : Set.of();
        for (Extent extent : owed) {
            boolean lacks = isAccountable && !records.contains(ChunkKey.of(extent.at(volume, index)))
                    || !has(extent, volume, index, true);
            if (lacks
                    && node.isRegistered()
                    && !node.mayBeUnaware()
                    && acknowledged.containsKey(extent.number())
                    && marks(id, index).equals(before)) {
                fail("member %d counts as complete and lacks %s of %s", index, extent, volume);
            }
        }
    }

    private MarksReply marks(VolumeId volume, int index) throws RefusedException {
        return metadata.ask(new GetMemberMarks(volume, index));
    }

    private boolean has(Extent extent, Volume volume, int index, boolean withoutAnswer) {
        try {
            return store(volume.members().get(index)).has(extent.at(volume, index));
        } catch (ChunkException e) {
            return withoutAnswer;
        }
    }

    /** Returns what is wrong with any copy of any extent outside the excused volumes, or null once each member has each of them whole. */
    @Nullable
    String firstFlaw(Set<VolumeId> excused) {
        Map<NodeId, Set<ChunkKey>> records = new HashMap<>();
        for (Extent extent : List.copyOf(acknowledged.values())) {
            if (excused.contains(extent.volume())) {
                continue;
            }
            Volume volume = metadata.map().volumes().get(extent.volume());
            for (int index = 0; index < volume.members().size(); index++) {
                // A deleted file can still be read while it is open.
                boolean isInAFile = records.computeIfAbsent(
                                volume.members().get(index).node(),
                                node -> nodes.apply(node).disk().records())
                        .contains(ChunkKey.of(extent.at(volume, index)));
                String failure = isInAFile ? read(extent, volume, index) : "it is in no file";
                if (failure != null) {
                    return "%s on member %d of %s: %s".formatted(extent, index, volume, failure);
                }
            }
        }
        return null;
    }
}
