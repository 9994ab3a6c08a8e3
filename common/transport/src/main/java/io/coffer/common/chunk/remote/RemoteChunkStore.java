package io.coffer.common.chunk.remote;

import com.google.protobuf.MessageLite;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.OutboundFrame;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.concurrent.CoarseWait;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.trace.Work;
import io.coffer.proto.rpc.ChunkMessages;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Accesses the chunks of another node. Calls block their virtual thread for at most their timeout. Thread-safe. */
final class RemoteChunkStore implements ChunkStore, AutoCloseable {
    private final ChunkClient client;
    private final DataserverAddress peer;
    final PeerLink shared;

    /** Carries the long requests that find no lane. */
    final PeerLink bulk;

    private final LocalReads local;

    RemoteChunkStore(ChunkClient client, DataserverAddress peer) {
        this.client = client;
        this.peer = peer;
        this.shared = new PeerLink(client, peer, false);
        this.bulk = new PeerLink(client, peer, true);
        this.local = new LocalReads(peer);
    }

    /** Bytes read so far out of the files of a dataserver on this host. */
    long fileBytes() {
        return local.bytes();
    }

    DataserverAddress peer() {
        return peer;
    }

    private static @Nullable LaneLease lane(PeerConnection connection, long bytes) {
        return bytes <= ChunkTransport.MAX_SMALL_BYTES
                ? null
                : connection.lanes().tryLease();
    }

    /** The connection for a body that travels in frames. */
    private PeerConnection forFrames(long bytes) throws ChunkException {
        return bytes <= ChunkTransport.MAX_SMALL_BYTES ? shared.get() : bulk.get();
    }

    @Override
    public ChunkWriter create(ChunkDescriptor descriptor) throws ChunkException {
        PeerConnection first = shared.get();
        LaneLease lane = lane(first, descriptor.length());
        PeerConnection connection = lane != null ? first : forFrames(descriptor.length());
        CallTag tag = CallTag.of("write chunk", peer, descriptor.address(), descriptor.length());
        RemoteChunkWriter writer = new RemoteChunkWriter(connection, lane, client.options(), descriptor.length(), tag);
        try {
            writer.create(descriptor);
        } catch (ChunkException e) {
            writer.fail(e);
            throw e;
        }
        return writer;
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        read(chunk, offset, target, ReadHint.NONE);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint) throws ChunkException {
        if (offset < 0 || offset + target.remaining() > ChunkDescriptor.MAX_LENGTH) {
            throw new IllegalArgumentException("%d bytes at %d".formatted(target.remaining(), offset));
        }
        PeerConnection connection = shared.get();
        CallTag tag = CallTag.of("read chunk", peer, chunk, target.remaining());
        try {
            int fromStart = offset == 0 && hint.ahead() > 0 ? target.remaining() + hint.ahead() : 0;
            boolean here = readsFiles(connection) && local.read(chunk, offset, target, _ -> locate(chunk, fromStart));
            tag.span().put("coffer.from", here ? "file" : "network");
            if (!here) {
                read(connection, tag, chunk, offset, target, hint);
            }
        } catch (ChunkException e) {
            tag.span().fail(e.error().name());
            throw e;
        } finally {
            tag.span().end();
        }
    }

    @Override
    public boolean readCached(ChunkAddress chunk, long offset, ByteBuffer target) {
        // The files of a dataserver that has ended are left alone, so that they are closed and its disks can be taken
        // away.
        if (!client.options().readsFiles() || shared.ifConnected() == null) {
            return false;
        }
        CallTag tag = CallTag.of("read chunk", peer, chunk, target.remaining());
        if (!local.readKnown(chunk, offset, target)) {
            return false; // A span that never ends is not exported; the read that follows has its own.
        }
        tag.span().put("coffer.from", "file");
        tag.span().end();
        return true;
    }

    @Override
    public @Nullable ChunkRun openRun(ChunkAddress chunk, long offset, int length, boolean isCiphertext) {
        PeerConnection connection = shared.ifConnected();
        if (connection == null || readsFiles(connection) && local.isWorthTrying()) {
            return null;
        }
        LaneLease lane = lane(connection, length);
        if (lane == null) {
            return null;
        }
        CallTag tag = CallTag.of("read chunk", peer, chunk, length);
        tag.span().put("coffer.from", "network");
        return new RemoteChunkRun(
                connection, lane, tag, reading(tag, chunk, offset, length).setCiphertext(isCiphertext));
    }

    @Override
    public Duration distance() {
        PeerConnection connection = shared.ifConnected();
        return connection == null ? Duration.ZERO : connection.distance();
    }

    private boolean readsFiles(PeerConnection connection) {
        return client.options().readsFiles() && connection.reachesFiles();
    }

    private LocatedChunk locate(ChunkAddress chunk, int ahead) throws ChunkException {
        return call(
                FrameType.LOCATE,
                ChunkMessages.Locate.newBuilder()
                        .setAhead(ahead)
                        .setTimeoutMillis(readMillis())
                        .setChunk(ChunkCodec.encode(chunk))
                        .setRequest(Work.current().request())
                        .build(),
                answer -> ChunkCodec.decode(ChunkMessages.Located.parseFrom(answer)),
                client.options().readTimeout());
    }

    private void read(
            PeerConnection connection, CallTag tag, ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint)
            throws ChunkException {
        ChunkMessages.Read.Builder read = reading(tag, chunk, offset, target.remaining())
                .setAhead(hint.ahead())
                .setRepair(hint.repair());
        LaneLease lane = lane(connection, target.remaining());
        if (lane == null) {
            readFrames(forFrames(target.remaining()), read.build(), target);
            return;
        }
        try (ChunkRun run = new RemoteChunkRun(connection, lane, tag, read)) {
            run.read(offset, target, client.options()::readTimeout);
        }
    }

    private ChunkMessages.Read.Builder reading(CallTag tag, ChunkAddress chunk, long offset, int length) {
        return ChunkMessages.Read.newBuilder()
                .setTimeoutMillis(readMillis())
                .setChunk(ChunkCodec.encode(chunk))
                .setOffset(offset)
                .setLength(length)
                .setRequest(tag.request())
                .setTrace(tag.trace());
    }

    private void readFrames(PeerConnection connection, ChunkMessages.Read read, ByteBuffer target)
            throws ChunkException {
        ReadStream stream = new ReadStream(read.getOffset(), target);
        ask(connection, stream, FrameType.READ, read);
        try {
            await(connection, stream, stream.outcome(), client.options().readTimeout());
        } finally {
            stream.abandon();
        }
        stream.verify(target);
        target.position(target.limit());
    }

    private static void ask(PeerConnection connection, ClientStream stream, FrameType type, MessageLite head)
            throws ChunkException {
        connection.open(stream);
        connection.send(OutboundFrame.of(ChunkTransport.ALLOCATOR, type, stream.id(), head), true);
    }

    private <T> T await(PeerConnection connection, ClientStream stream, CompletableFuture<T> outcome, Duration timeout)
            throws ChunkException {
        try {
            return CoarseWait.get(outcome, timeout.toNanos());
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case ChunkException known ->
                    throw new ChunkException(known.error(), String.valueOf(known.getMessage()), known);
                case IllegalArgumentException bug -> throw new IllegalArgumentException(bug.getMessage(), bug);
                case null, default ->
                    throw new ChunkException(ChunkError.UNAVAILABLE, "a request to node " + peer + " failed", e);
            }
        } catch (TimeoutException e) {
            connection.cancel(stream);
            throw new ChunkException(
                    ChunkError.UNAVAILABLE, "no answer from node " + peer + " in " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            connection.cancel(stream);
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    private <T> T call(FrameType type, MessageLite head, CallStream.Answer<T> answer, Duration timeout)
            throws ChunkException {
        return call(shared.get(), type, head, answer, timeout);
    }

    private <T> T call(
            PeerConnection connection, FrameType type, MessageLite head, CallStream.Answer<T> answer, Duration timeout)
            throws ChunkException {
        CallStream<T> stream = new CallStream<>(answer);
        ask(connection, stream, type, head);
        return await(connection, stream, stream.outcome(), timeout);
    }

    private int readMillis() {
        return (int) client.options().readTimeout().toMillis();
    }

    private int syncMillis() {
        return (int) client.options().commitTimeout().toMillis();
    }

    @Override
    public boolean delete(ChunkAddress chunk) throws ChunkException {
        Deletion deletion = delete(List.of(chunk)).getFirst();
        if (deletion.failure() != null) {
            throw deletion.failure();
        }
        return deletion.existed();
    }

    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        if (chunks.size() > MAX_DELETES) {
            throw new IllegalArgumentException("%d deletes at once".formatted(chunks.size()));
        }
        if (chunks.isEmpty()) {
            return List.of();
        }
        try {
            return delete(chunks);
        } catch (ChunkException e) {
            return chunks.stream().map(chunk -> Deletion.failed(e)).toList();
        }
    }

    private List<Deletion> delete(List<ChunkAddress> chunks) throws ChunkException {
        ChunkMessages.Delete.Builder head = ChunkMessages.Delete.newBuilder()
                .setTimeoutMillis(syncMillis())
                .setRequest(Work.current().request());
        chunks.forEach(chunk -> head.addChunks(ChunkCodec.encode(chunk)));
        List<Deletion> deletions = call(
                FrameType.DELETE,
                head.build(),
                answer -> ChunkCodec.decode(ChunkMessages.Deleted.parseFrom(answer)),
                client.options().commitTimeout());
        if (deletions.size() != chunks.size()) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "an answer to another question from node " + peer);
        }
        return deletions;
    }

    @Override
    public boolean has(ChunkAddress chunk) throws ChunkException {
        return call(
                FrameType.HAS,
                ChunkMessages.Has.newBuilder()
                        .setTimeoutMillis(readMillis())
                        .setChunk(ChunkCodec.encode(chunk))
                        .setRequest(Work.current().request())
                        .build(),
                answer -> ChunkMessages.HasAnswer.parseFrom(answer).getPresent(),
                client.options().readTimeout());
    }

    @Override
    public List<ChunkAddress> absent(List<ChunkAddress> chunks) throws ChunkException {
        if (chunks.isEmpty() || chunks.size() > MAX_LOOKUPS) {
            throw new IllegalArgumentException("a call looks up 1 to " + MAX_LOOKUPS + " chunks: " + chunks.size());
        }
        ChunkMessages.Has.Builder head = ChunkMessages.Has.newBuilder()
                .setTimeoutMillis(syncMillis())
                .setChunk(ChunkCodec.encode(chunks.getFirst()));
        chunks.stream().skip(1).map(ChunkCodec::encode).forEach(head::addMore);
        ChunkMessages.HasAnswer answer;
        try {
            answer = call(
                    FrameType.HAS,
                    head.build(),
                    ChunkMessages.HasAnswer::parseFrom,
                    Duration.ofMillis(head.getTimeoutMillis()));
        } catch (ChunkException e) {
            // A call for one chunk is answered like has(), which reports damage.
            if (e.error() == ChunkError.CORRUPT && chunks.size() == 1) {
                return List.of();
            }
            throw e;
        }
        if (answer.getMoreCount() != head.getMoreCount()) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "an answer to another question from node " + peer);
        }
        return IntStream.range(0, chunks.size())
                .filter(i -> !(i == 0 ? answer.getPresent() : answer.getMore(i - 1)))
                .mapToObj(chunks::get)
                .toList();
    }

    @Override
    public void reportMissing(ChunkAddress chunk) throws ChunkException {
        call(
                FrameType.REPAIR,
                ChunkMessages.Repair.newBuilder()
                        .setTimeoutMillis(readMillis())
                        .setChunk(ChunkCodec.encode(chunk))
                        .setRequest(Work.current().request())
                        .build(),
                answer -> true,
                client.options().readTimeout());
    }

    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
            throws ChunkException {
        return list(listing(disk, after, limit)
                        .setBornBeforeMillis(bornBeforeMillis)
                        .build())
                .chunks();
    }

    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit)
            throws ChunkException {
        return list(listing(disk, after, limit).setVolume(volume.value()).build());
    }

    private ChunkMessages.List.Builder listing(DiskId disk, @Nullable ExtentId after, int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new IllegalArgumentException("limit must be 1 to " + MAX_PAGE + ": " + limit);
        }
        ChunkMessages.List.Builder head = ChunkMessages.List.newBuilder()
                .setTimeoutMillis(syncMillis())
                .setDisk(IdCodec.encode(disk.value()))
                .setLimit(limit)
                .setRequest(Work.current().request());
        if (after != null) {
            head.setAfter(IdCodec.encode(after));
        }
        return head;
    }

    private ChunkPage list(ChunkMessages.List head) throws ChunkException {
        return call(
                FrameType.LIST,
                head,
                answer -> ChunkCodec.decode(ChunkMessages.Listed.parseFrom(answer)),
                client.options().commitTimeout());
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) throws ChunkException {
        call(
                FrameType.FENCE,
                ChunkMessages.Fence.newBuilder()
                        .setTimeoutMillis(syncMillis())
                        .setDisk(IdCodec.encode(disk.value()))
                        .setVolume(volume.value())
                        .setEpoch(epoch)
                        .setRequest(Work.current().request())
                        .build(),
                answer -> true,
                client.options().commitTimeout());
    }

    @Override
    public List<DiskStatus> disks() throws ChunkException {
        return askDisks(ChunkCodec::decode);
    }

    @Override
    public long clientBytes() throws ChunkException {
        return askDisks(ChunkMessages.DiskList::getClientBytes);
    }

    @Override
    public Set<DiskId> crowdedDisks() throws ChunkException {
        return askDisks(disks -> disks.getCrowdedList().stream()
                .map(id -> new DiskId(IdCodec.uuid(id)))
                .collect(Collectors.toSet()));
    }

    @Override
    public HardwareReport hardware() throws ChunkException {
        return HardwareReport.fromMessage(
                askHardware(ChunkMessages.Disks.newBuilder()).getHardware());
    }

    @Override
    public void setLocateLed(String serial, boolean on) throws ChunkException {
        askHardware(ChunkMessages.Disks.newBuilder()
                .setLocateLed(ChunkMessages.Disks.LocateLed.newBuilder()
                        .setSerial(serial)
                        .setOn(on)));
    }

    private ChunkMessages.DiskList askHardware(ChunkMessages.Disks.Builder head) throws ChunkException {
        return call(
                FrameType.DISKS,
                head.setHardware(true).setTimeoutMillis(syncMillis()).build(),
                ChunkMessages.DiskList::parseFrom,
                client.options().commitTimeout());
    }

    private <T> T askDisks(Function<ChunkMessages.DiskList, T> wanted) throws ChunkException {
        return call(
                FrameType.DISKS,
                ChunkMessages.Disks.newBuilder()
                        .setTimeoutMillis(readMillis())
                        .setRequest(Work.current().request())
                        .build(),
                answer -> wanted.apply(ChunkMessages.DiskList.parseFrom(answer)),
                client.options().readTimeout());
    }

    ChunkMessages.BackupAnswer backup(ChunkMessages.Backup.Builder request) throws ChunkException {
        return call(
                bulk.get(),
                FrameType.BACKUP,
                request.setTimeoutMillis(syncMillis()).build(),
                ChunkMessages.BackupAnswer::parseFrom,
                client.options().commitTimeout());
    }

    /** Fails the running requests. */
    @Override
    public void close() {
        local.close();
        shared.close();
        bulk.close();
    }
}
