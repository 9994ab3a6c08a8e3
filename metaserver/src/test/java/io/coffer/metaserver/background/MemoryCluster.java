package io.coffer.metaserver.background;

import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster for background work: the metadata in memory, and disks that only remember which chunks they have. */
public final class MemoryCluster implements ChunkStores, AutoCloseable {
    public final MemoryMetadata metadata;
    public final Groups groups;
    public final Map<DiskId, Map<ExtentId, ChunkDescriptor>> chunks = new HashMap<>();

    /** The bytes of the few chunks that may be read. */
    public final Map<ChunkAddress, ByteBuffer> contents = new HashMap<>();

    public final Map<DiskId, ChunkError> broken = new HashMap<>();

    /** The disk of each call that deletes chunks. */
    public final List<DiskId> deletions = Collections.synchronizedList(new ArrayList<>());

    /** Called with each disk on which chunks are deleted or listed; one that hangs doesn't return. */
    public Consumer<DiskId> hang = disk -> {};

    /** Whether the next call to a disk gets no answer. */
    public BooleanSupplier diskCallFails = () -> false;

    /** The revision of the cluster map that the disks remember. */
    public long obeyedRevision;

    public Predicate<GroupId> leads = group -> true;

    private final WallClock clock;
    private final Random random = new Random(1);

    /** Its groups are at the newest cluster version. */
    public MemoryCluster(WallClock clock, int bucketGroups) {
        this(clock, bucketGroups, new MemoryMetadata(clock).upgraded());
    }

    private MemoryCluster(WallClock clock, int bucketGroups, MemoryMetadata metadata) {
        this.clock = clock;
        this.metadata = metadata;
        groups = new LedGroups(
                IntStream.rangeClosed(1, bucketGroups).mapToObj(GroupId::new).toList(), group -> leads.test(group));
    }

    /** A cluster that is not founded yet, or that stores the rows of an earlier version. */
    public static MemoryCluster atFirstVersion(WallClock clock, int bucketGroups) {
        return new MemoryCluster(clock, bucketGroups, new MemoryMetadata(clock));
    }

    public Calls calls() {
        return new Calls(metadata, clock, random);
    }

    /** Makes the root account, as the first start does. */
    public void found() {
        metadata.execute(
                new AccountCommand.CreateAccount(new AccountId("000000000001"), "0".repeat(64), "root", "", true));
    }

    /** Lists the bucket groups in the map, as a cluster of metaservers does. */
    public void listGroups() {
        for (GroupId group : groups.all()) {
            metadata.given().group(new MetadataGroup(group, List.of(new NodeId(new UUID(9, 9)))));
        }
    }

    public BackupJobs backups() {
        return new BackupJobs(metadata, new Sealer(new byte[ClusterKey.BYTES], new SecureRandom()), clock::now, random);
    }

    /** Changes the state and the free bytes of a disk in the map. It has 1,000 bytes. */
    public void report(DiskId disk, Disk.State state, long freeBytes) {
        metadata.given().disk(metadata.map().disks().get(disk).withReport(state, 1000, freeBytes));
    }

    /** All groups are empty from now on. */
    public void loseMetadata() {
        metadata.lose(GroupId.SYSTEM);
        groups.all().forEach(metadata::lose);
    }

    /** The caller's process crashes in one call, before or after that is carried out. Each number is another such point. */
    public void crashAt(int point) {
        metadata.intercept(
                (point % 2 == 0 ? Interceptor.losingAnswers() : Interceptor.unavailable()).onceAfter(point / 2));
    }

    public List<Bucket> buckets() {
        return metadata.ask(new BucketQuery.ListBuckets(null, "", "", "", 1000)).buckets();
    }

    public boolean isOpen(Partition partition) {
        return metadata.partition(partition).filter(stored -> !stored.closed()).isPresent();
    }

    /** The extents of a group that wait to be reclaimed, now or later. */
    public List<ExtentId> released(GroupId group) {
        return metadata.ask(group, new ReclaimQuery.DueExtents(Long.MAX_VALUE, 10_000)).extents().stream()
                .map(ExtentSlice::extent)
                .toList();
    }

    public long postponed(GroupId group) {
        return metadata.ask(group, new ReclaimQuery.GetReclaimBacklog()).postponedExtents();
    }

    public HeldOrphans heldOrphans() {
        return metadata.document(ValueNames.HELD_ORPHANS)
                .map(document -> HeldOrphans.decode(document.value()))
                .orElse(HeldOrphans.NONE);
    }

    /** An operator's word for every disk. */
    public void allowOrphans() {
        HeldOrphans held = heldOrphans();
        for (DiskId disk : chunks.keySet()) {
            held = held.allow(disk);
        }
        metadata.given().document(ValueNames.HELD_ORPHANS, held.encode());
    }

    public void addDisk(NodeId node, DiskId disk) {
        metadata.given().node(new Node(node, "here/1/" + node, ""));
        metadata.given().disk(new Disk(disk, node, "/disk/" + disk, Disk.State.HEALTHY, 1000, 1000));
        chunks.put(disk, new TreeMap<>());
    }

    public void write(Volume volume, ExtentId extent) {
        for (int i = 0; i < volume.members().size(); i++) {
            DiskId disk = volume.members().get(i).disk();
            chunks.get(disk)
                    .put(
                            extent,
                            new ChunkDescriptor(
                                    new ChunkAddress(disk, volume.id(), volume.epoch(), extent, i),
                                    volume.scheme(),
                                    1,
                                    1));
        }
    }

    /** Puts one chunk on its disk. */
    public void write(ChunkDescriptor chunk) {
        chunks.get(chunk.address().disk()).put(chunk.address().extent(), chunk);
    }

    public boolean isComplete(Volume volume, ExtentId extent) {
        return volume.members().stream()
                .allMatch(member -> chunks.get(member.disk()).containsKey(extent));
    }

    @Override
    public void close() {
        metadata.close();
    }

    /** For {@link #hang}: a disk doesn't care who interrupts. */
    public static void hangUntil(CountDownLatch end) {
        boolean interrupted = false;
        while (end.getCount() > 0) {
            try {
                end.await();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    // Chunks

    @Override
    public Optional<ChunkStore> of(NodeId node) {
        return metadata.map().nodes().containsKey(node) ? Optional.of(new Store(node)) : Optional.empty();
    }

    private final class Store implements ChunkStore {
        private final NodeId node;

        Store(NodeId node) {
            this.node = node;
        }

        private void check(DiskId disk) throws ChunkException {
            if (broken.containsKey(disk)) {
                throw new ChunkException(broken.get(disk), "broken");
            }
            if (diskCallFails.getAsBoolean()) {
                throw new ChunkException(ChunkError.UNAVAILABLE, "no answer");
            }
        }

        @Override
        public ChunkWriter create(ChunkDescriptor descriptor) {
            throw new AssertionError("background work doesn't write");
        }

        @Override
        public void read(ChunkAddress chunk, long offset, ByteBuffer target) {
            ByteBuffer bytes = contents.get(chunk);
            if (bytes == null) {
                throw new AssertionError("background work doesn't read");
            }
            target.put(bytes.slice((int) offset, target.remaining()));
        }

        @Override
        public boolean delete(ChunkAddress chunk) throws ChunkException {
            deletions.add(chunk.disk());
            hang.accept(chunk.disk());
            return remove(chunk);
        }

        private boolean remove(ChunkAddress chunk) throws ChunkException {
            synchronized (MemoryCluster.this) {
                check(chunk.disk());
                Volume volume = metadata.map().volumes().get(chunk.volume());
                if (volume != null && chunk.volumeEpoch() < volume.epoch()) {
                    throw new ChunkException(ChunkError.STALE_EPOCH, "stale");
                }
                return chunks.get(chunk.disk()).remove(chunk.extent()) != null;
            }
        }

        @Override
        public List<Deletion> deleteAll(List<ChunkAddress> deleted) {
            Set<DiskId> disks = deleted.stream().map(ChunkAddress::disk).collect(Collectors.toSet());
            deletions.addAll(disks);
            disks.forEach(hang);
            List<Deletion> outcomes = new ArrayList<>();
            for (ChunkAddress chunk : deleted) {
                try {
                    outcomes.add(remove(chunk) ? Deletion.DELETED : Deletion.ABSENT);
                } catch (ChunkException e) {
                    outcomes.add(Deletion.failed(e));
                }
            }
            return outcomes;
        }

        @Override
        public boolean has(ChunkAddress chunk) throws ChunkException {
            check(chunk.disk());
            return chunks.get(chunk.disk()).containsKey(chunk.extent());
        }

        @Override
        public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit) {
            throw new AssertionError("background work compares whole disks");
        }

        @Override
        public void fence(DiskId disk, VolumeId volume, long epoch) {
            throw new AssertionError("background work doesn't fence");
        }

        @Override
        public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
                throws ChunkException {
            hang.accept(disk);
            check(disk);
            return chunks.get(disk).values().stream()
                    .filter(chunk -> after == null || chunk.address().extent().compareTo(after) > 0)
                    .filter(chunk -> chunk.address().extent().birthMillis() < bornBeforeMillis)
                    .sorted(Comparator.comparing(chunk -> chunk.address().extent()))
                    .limit(limit)
                    .toList();
        }

        @Override
        public List<DiskStatus> disks() {
            return metadata.map().disks().values().stream()
                    .filter(disk -> disk.node().equals(node))
                    .map(disk -> new DiskStatus(
                                    disk.id(),
                                    disk.path(),
                                    disk.state(),
                                    disk.totalBytes(),
                                    disk.freeBytes(),
                                    chunks.get(disk.id()).values().stream()
                                            .mapToLong(ChunkDescriptor::length)
                                            .sum(),
                                    7,
                                    "",
                                    obeyedRevision)
                            .withClass(disk.diskClass()))
                    .toList();
        }
    }
}
