package io.coffer.dataserver.rpc;

import static io.coffer.common.io.PendingCalls.Kind.READ;
import static io.coffer.common.io.PendingCalls.Kind.WRITE;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.chunk.wire.ProtocolException;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.rpc.ChunkMessages;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the requests of one connection that take one frame in each direction. */
record ShortCalls(ServerConnection connection, ChunkService service) {
    private static final Logger LOG = LoggerFactory.getLogger(ShortCalls.class);

    void delete(int stream, ChunkMessages.Delete delete) throws ProtocolException {
        List<ChunkAddress> chunks =
                delete.getChunksList().stream().map(ChunkCodec::decode).toList();
        DiskId disk = onlyDiskOf(chunks);
        ChunkStore store = disk == null ? service.dispatching() : service.store();
        connection.call(
                stream,
                disk,
                WRITE,
                delete.getRequest(),
                delete.getTimeoutMillis(),
                () -> ChunkCodec.encodeDeletions(store.deleteAll(chunks)));
    }

    private static @Nullable DiskId onlyDiskOf(List<ChunkAddress> chunks) {
        DiskId first = chunks.isEmpty() ? null : chunks.getFirst().disk();
        return chunks.stream().allMatch(chunk -> chunk.disk().equals(first)) ? first : null;
    }

    void list(int stream, ChunkMessages.List list) throws ProtocolException {
        DiskId disk = new DiskId(IdCodec.uuid(list.getDisk()));
        ExtentId after = list.hasAfter() ? IdCodec.extent(list.getAfter()) : null;
        VolumeId volume = list.hasVolume() ? new VolumeId(list.getVolume()) : null;
        connection.call(
                stream,
                disk,
                WRITE,
                list.getRequest(),
                list.getTimeoutMillis(),
                () -> ChunkCodec.encode(
                        volume == null
                                ? new ChunkPage(
                                        service.store().list(disk, after, list.getBornBeforeMillis(), list.getLimit()),
                                        null)
                                : service.store().listVolume(disk, volume, after, list.getLimit())));
    }

    void has(int stream, ChunkMessages.Has has) throws ProtocolException {
        ChunkAddress chunk = ChunkCodec.decode(has.getChunk());
        List<ChunkAddress> all = new ArrayList<>(List.of(chunk));
        for (ChunkMessages.Chunk more : has.getMoreList()) {
            all.add(ChunkCodec.decode(more));
        }
        connection.call(stream, chunk.disk(), READ, has.getRequest(), has.getTimeoutMillis(), () -> presence(all));
    }

    private ChunkMessages.HasAnswer presence(List<ChunkAddress> chunks) throws ChunkException {
        ChunkMessages.HasAnswer.Builder answer = ChunkMessages.HasAnswer.newBuilder();
        if (chunks.size() == 1) {
            return answer.setPresent(service.store().has(chunks.getFirst())).build();
        }
        List<ChunkAddress> absent = service.store().absent(chunks);
        chunks.stream().skip(1).forEach(chunk -> answer.addMore(!absent.contains(chunk)));
        return answer.setPresent(!absent.contains(chunks.getFirst())).build();
    }

    void locate(int stream, ChunkMessages.Locate locate) throws ProtocolException {
        ChunkAddress chunk = ChunkCodec.decode(locate.getChunk());
        connection.call(stream, chunk.disk(), READ, locate.getRequest(), locate.getTimeoutMillis(), () -> {
            LocatedChunk located = service.store()
                    .locate(
                            chunk,
                            service.threads().reading(chunk.disk()).fair(new ReadHint(locate.getAhead(), false)));
            LOG.debug("told where extent {} is on disk {}", chunk.extent(), chunk.disk());
            return ChunkCodec.encode(located);
        });
    }

    void repair(int stream, ChunkMessages.Repair repair) throws ProtocolException {
        ChunkAddress chunk = ChunkCodec.decode(repair.getChunk());
        connection.call(stream, chunk.disk(), READ, repair.getRequest(), repair.getTimeoutMillis(), () -> {
            service.store().reportMissing(chunk);
            return ChunkMessages.Repairing.getDefaultInstance();
        });
    }

    void disks(int stream, ChunkMessages.Disks disks) throws ProtocolException {
        connection.call(
                stream,
                null,
                READ,
                disks.getRequest(),
                disks.getTimeoutMillis(),
                () -> disks.getHardware()
                        ? hardware(disks)
                        : ChunkCodec.encodeStatuses(service.store().disks()).toBuilder()
                                .setClientBytes(service.store().clientBytes())
                                .addAllCrowded(service.store().crowdedDisks().stream()
                                        .map(disk -> IdCodec.encode(disk.value()))
                                        .toList())
                                .build());
    }

    private ChunkMessages.DiskList hardware(ChunkMessages.Disks request) throws ChunkException {
        if (request.hasLocateLed()) {
            service.store()
                    .setLocateLed(
                            request.getLocateLed().getSerial(),
                            request.getLocateLed().getOn());
        }
        return ChunkMessages.DiskList.newBuilder()
                .setHardware(service.store().hardware().toMessage())
                .build();
    }

    void fence(int stream, ChunkMessages.Fence fence) throws ProtocolException {
        DiskId disk = new DiskId(IdCodec.uuid(fence.getDisk()));
        VolumeId volume = new VolumeId(fence.getVolume());
        connection.call(stream, disk, WRITE, fence.getRequest(), fence.getTimeoutMillis(), () -> {
            service.store().fence(disk, volume, fence.getEpoch());
            return ChunkMessages.Fenced.getDefaultInstance();
        });
    }
}
