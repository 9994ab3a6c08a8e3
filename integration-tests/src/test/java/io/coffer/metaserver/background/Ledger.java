package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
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
                        partition(), key, new VersionSelector.Latest(), new Window.Range(offset, length)));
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
                default -> {}
            }
        }
        return answer;
    }

    private void look(String key) {
        byte[] bytes = bytes(key);
        List<Extent> extents = new ArrayList<>();
        int position = 0;
        for (DataRun run : find(key, 0, bytes.length).runs()) {
            ExtentSlice slice = ((DataRun.ExtentRun) run).slice();
            Volume volume = metadata.map().volumes().get(slice.volume());
            if (!VolumeKind.of(volume).equals(policy.kindFor(slice.extentLength()))) {
                assertThat(standIns())
                        .as("what waits to be coded, with an extent in %s", volume)
                        .anyMatch(standIn -> standIn.extent().equals(slice.extent()));
            }
            int end = position + (int) slice.length();
            extents.add(new Extent(slice, chunks(Arrays.copyOfRange(bytes, position, end), volume.scheme())));
            position = end;
        }
        objects.put(key, extents);
        changes++;
    }

    /** Lays an extent out as the format says, without the gateway's encoder. */
    private static List<byte[]> chunks(byte[] bytes, ProtectionScheme scheme) {
        if (!(scheme instanceof ProtectionScheme.ErasureCoded coded)) {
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
        return chunks;
    }
}
