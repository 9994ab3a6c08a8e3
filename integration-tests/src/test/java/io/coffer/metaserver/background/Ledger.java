package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of a simulation and the extents that their versions reference, with the bytes that each chunk must have. It watches the
 * commands that reach the metadata, so it also knows of objects whose writer got no answer.
 */
final class Ledger implements Interceptor {
    private final MemoryMetadata metadata;
    private final Bucket bucket;
    private final ProtectionPolicy policy;
    private final Map<String, byte[]> announced = new HashMap<>();
    private final Map<String, List<Extent>> objects = new LinkedHashMap<>();
    private final Set<String> deleted = new HashSet<>();

    /** The stored bytes of the objects by their origin, and the index that each pack must have. */
    private final Map<Long, byte[]> origins = new HashMap<>();

    private final Map<ExtentId, PackIndex> packs = new HashMap<>();
    private int keys;
    private long changes;

    /** @param chunks by the index of the member */
    record Extent(ExtentSlice slice, List<byte[]> chunks) {
        SimulatedChunks.Key key(int index) {
            return new SimulatedChunks.Key(slice.extent(), slice.volume(), index);
        }
    }

    Ledger(MemoryMetadata metadata, Bucket bucket, ProtectionPolicy policy) {
        this.metadata = metadata;
        this.bucket = bucket;
        this.policy = policy;
    }

    /** Returns the key for a new object with these bytes. */
    String announce(byte[] bytes) {
        String key = "object-" + ++keys;
        announced.put(key, bytes);
        return key;
    }

    byte[] bytes(String key) {
        return announced.get(key);
    }

    /** Rises whenever an object gets extents. */
    long changes() {
        return changes;
    }

    List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    List<Extent> extents(String key) {
        return objects.getOrDefault(key, List.of());
    }

    List<Extent> extents() {
        List<Extent> all = new ArrayList<>();
        objects.values().forEach(all::addAll);
        return all;
    }

    List<ExtentSlice> standIns() {
        return metadata.ask(GroupId.ONLY_BUCKETS, new ListStandIns(null, 1000)).extents();
    }

    PartitionRef partition() {
        return MetadataService.ref(bucket, bucket.partitions().getFirst());
    }

    ObjectReply find(String key, long offset, long length) {
        return metadata.ask(
                GroupId.ONLY_BUCKETS,
                new ObjectQuery.GetObject(
                        partition(), key, new VersionSelector.Latest(), new ByteSelection.Range(offset, length)));
    }

    @Override
    public CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed) {
        CompletableFuture<Reply> answer = proceed.get();
        if (!answer.isCompletedExceptionally()) {
            switch (call.message()) {
                case ObjectCommand.PutObject put when !deleted.contains(put.key()) -> look(put.key());
                case ObjectCommand.DeleteObject delete -> {
                    objects.remove(delete.target().key());
                    deleted.add(delete.target().key());
                }
                case ReplaceStandIn replace ->
                    keys().stream()
                            .filter(key -> extents(key).stream()
                                    .anyMatch(extent -> extent.slice().extent().equals(replace.standIn())))
                            .forEach(this::look);
                case RewriteCommand.ReplaceRuns replace -> moved(replace);
                default -> {}
            }
        }
        return answer;
    }

    /** A move lowers no protection: its new volume tolerates as many lost disks, and that of a pack also as many lost racks as copies do. */
    private void moved(RewriteCommand.ReplaceRuns replace) {
        List<ExtentSlice> successors = replace.replacements().stream()
                .map(RunReplacement::successor)
                .distinct()
                .toList();
        for (ExtentSlice successor : successors) {
            Volume volume = metadata.map().volumes().get(successor.volume());
            assertThat(volume.scheme().losses()).isEqualTo(policy.large().losses());
            if (replace.isNew() && successor.packing() != null) {
                packs.put(
                        successor.extent(),
                        new PackIndex(successors.stream()
                                .map(slice -> new PackIndex.Entry(
                                        slice.origin(), slice.packStart(), (int) slice.extentLength()))
                                .toList()));
                // The packer may have chosen the volume just before one of its members began to move.
                assertThat(Math.max(tolerableRacks(volume), tolerableRacks(volume, Ledger::nodeBeforeMove)))
                        .as("lost racks that %s tolerates", volume)
                        .isGreaterThanOrEqualTo(metadata.map().volumes().values().stream()
                                .filter(other -> other.scheme().equals(policy.small()))
                                .mapToInt(this::tolerableRacks)
                                .min()
                                .orElseThrow());
            }
        }
        keys().forEach(this::look);
    }

    private static NodeId nodeBeforeMove(Member member) {
        return member.previous() == null ? member.node() : member.previous().node();
    }

    private int tolerableRacks(Volume volume) {
        return tolerableRacks(volume, Member::node);
    }

    private int tolerableRacks(Volume volume, Function<Member, NodeId> place) {
        List<Long> racks = volume.members().stream()
                .collect(Collectors.groupingBy(
                        member -> FailureDomains.name(
                                FailureDomain.RACK, metadata.map().nodes().get(place.apply(member))),
                        Collectors.counting()))
                .values()
                .stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        int lost = 0;
        for (long members = racks.getFirst(); members <= volume.scheme().losses(); members += racks.get(lost)) {
            lost++;
        }
        return lost;
    }

    private byte[] pack(ExtentSlice slice) {
        PackIndex index = packs.get(slice.extent());
        ByteBuffer pack = ByteBuffer.allocate((int) slice.lengthOnDisks()).put(index.encode());
        index.entries().forEach(entry -> pack.put(entry.start(), origins.get(entry.origin())));
        return pack.array();
    }

    private void look(String key) {
        byte[] bytes = bytes(key);
        List<Extent> extents = new ArrayList<>();
        int position = 0;
        for (DataRun run : find(key, 0, bytes.length).runs()) {
            ExtentSlice slice = ((DataRun.ExtentRun) run).slice();
            Volume volume = metadata.map().volumes().get(slice.volume());
            // Rewriting checks the layout once the bucket was converted.
            boolean isConverted = !metadata.bucket(bucket.name()).policyChange().equals(PolicyChange.NONE);
            long length = slice.packing() == null ? slice.extentLength() : Long.MAX_VALUE;
            if (!isConverted
                    && !List.of(policy.kindFor(length), policy.lastingKindFor(length))
                            .contains(VolumeKind.of(volume))) {
                assertThat(standIns())
                        .as("what waits to be coded, with an extent in %s", volume)
                        .anyMatch(standIn -> standIn.extent().equals(slice.extent()));
            }
            int end = position + (int) slice.length();
            byte[] stored = Arrays.copyOfRange(bytes, position, end);
            origins.put(slice.origin(), stored);
            extents.add(new Extent(slice, chunks(slice.packing() == null ? stored : pack(slice), volume.scheme())));
            position = end;
        }
        objects.put(key, extents);
        changes++;
    }

    /** Lays an extent out as the format says, without the gateway's encoder. */
    private static List<byte[]> chunks(byte[] bytes, ProtectionScheme scheme) {
        if (!(scheme.layout() instanceof ProtectionScheme.ErasureCoded coded)) {
            return Collections.nCopies(scheme.width(), bytes);
        }
        int length = Math.ceilDiv(bytes.length, coded.data());
        ByteBuffer padded = ByteBuffer.wrap(Arrays.copyOf(bytes, length * coded.data()));
        List<byte[]> chunks =
                Stream.generate(() -> new byte[length]).limit(coded.width()).toList();
        for (int row = 0; row < length; row += Striping.CELL_BYTES) {
            for (int index = 0; index < coded.data(); index++) {
                padded.get(chunks.get(index), row, Math.min(Striping.CELL_BYTES, length - row));
            }
        }
        ByteBuffer[] cells = chunks.stream().map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        ErasureCode.of(coded)
                .encode(Arrays.copyOf(cells, coded.data()), Arrays.copyOfRange(cells, coded.data(), coded.width()));
        return Collections.nCopies(scheme.width() / coded.width(), chunks).stream()
                .flatMap(List::stream)
                .toList();
    }
}
