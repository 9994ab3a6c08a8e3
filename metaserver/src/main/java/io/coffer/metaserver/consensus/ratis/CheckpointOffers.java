package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.function.CheckedConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers a checkpoint to a member: asks it which files it lacks, and sends them ({@link CheckpointFiles}) but for the smallest, with which
 * Ratis ends the transfer. The question goes to the port of its Raft peer and is Ratis' own description of a checkpoint, with each
 * file's length and mark and without its bytes; the answer holds the files that are to be sent. Thread-safe.
 */
public final class CheckpointOffers {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointOffers.class);

    static final MethodDescriptor<InstallSnapshotRequestProto, SnapshotChunkProto> METHOD =
            MethodDescriptor.<InstallSnapshotRequestProto, SnapshotChunkProto>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName("coffer.Checkpoints", "Offer"))
                    .setRequestMarshaller(ProtoUtils.marshaller(InstallSnapshotRequestProto.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(SnapshotChunkProto.getDefaultInstance()))
                    .build();

    /** Begins the name of a transfer. A member of release 0.5.0 takes any other name for a transfer that needs no offer. */
    private static final String OFFERED = "offered-";

    private static final int MARKED_BYTES = 64 << 10;

    private final @Nullable SslContext tls;

    CheckpointOffers(@Nullable SslContext tls) {
        this.tls = tls;
    }

    /**
     * An accepted offer, with the files that Ratis is to send.
     *
     * @param transfer its name, by which the member tells the parts of one transfer from those of another
     * @param missing the checkpoint with the files that the member lacks
     */
    record Accepted(String transfer, SnapshotInfo missing) {}

    /**
     * Returns when the member has all files but the last. Throws if it can't take the checkpoint.
     *
     * @param check verifies every file that is sent, here or by Ratis
     * @param wanted whether the member is still to have it
     */
    Accepted offer(
            RaftGroupId group,
            RaftPeer member,
            SnapshotInfo checkpoint,
            CheckedConsumer<String, IOException> check,
            BooleanSupplier wanted)
            throws IOException {
        String transfer = OFFERED + UUID.randomUUID();
        InstallSnapshotRequestProto offer = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
                .setSnapshotChunk(describe(transfer, checkpoint))
                .build();
        ManagedChannel channel = connect(member.getAddress());
        try {
            CallOptions options =
                    CallOptions.DEFAULT.withDeadlineAfter(RatisLimits.OFFER.toMillis(), TimeUnit.MILLISECONDS);
            Set<String> missing = new HashSet<>();
            for (FileChunkProto file : ClientCalls.blockingUnaryCall(channel, METHOD, options, offer)
                    .getFileChunksList()) {
                missing.add(file.getFilename());
            }
            List<FileInfo> files = checkpoint.getFiles().stream()
                    .filter(file -> missing.contains(nameOf(file)))
                    .sorted(Comparator.comparingLong(FileInfo::getFileSize).reversed())
                    .toList();
            LOG.info(
                    "sending {} the checkpoint at {}: {} files, {} bytes",
                    member.getId(),
                    checkpoint.getTermIndex(),
                    files.size(),
                    files.stream().mapToLong(FileInfo::getFileSize).sum());
            CheckpointFiles.send(channel, offer, files.subList(0, files.size() - 1), check, wanted);
            check.accept(files.getLast().getPath().toString());
            return new Accepted(
                    transfer, new FileListSnapshotInfo(List.of(files.getLast()), checkpoint.getTermIndex()));
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getStatus().toString(), e);
        } finally {
            channel.shutdownNow();
        }
    }

    private ManagedChannel connect(String address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address)
                .proxyDetector(target -> null)
                .disableRetry();
        return tls == null
                ? builder.usePlaintext().build()
                : builder.sslContext(tls).build();
    }

    private static SnapshotChunkProto describe(String transfer, SnapshotInfo checkpoint) throws IOException {
        SnapshotChunkProto.Builder described = SnapshotChunkProto.newBuilder()
                .setRequestId(transfer)
                .setTermIndex(checkpoint.getTermIndex().toProto());
        for (FileInfo file : checkpoint.getFiles()) {
            described.addFileChunks(FileChunkProto.newBuilder()
                    .setFilename(nameOf(file))
                    .setTotalSize(file.getFileSize())
                    .setFileDigest(markOf(file.getPath())));
        }
        return described.build();
    }

    /** As Ratis names it when it sends it: relative to the group's directory. */
    static String nameOf(FileInfo file) {
        Path path = file.getPath();
        Path checkpoint = path.subpath(path.getNameCount() - 2, path.getNameCount());
        return RaftStorageDirectory.STATE_MACHINE_DIR_NAME + "/" + checkpoint;
    }

    /**
     * Tells files of one name and length apart: a digest of their first and last bytes. {@code ReplicatedState.checkpoint} promises that this is
     * enough, so that nobody has to read a hundred gigabytes to find out what is already there.
     */
    public static ByteString markOf(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            Checksummer digest = ChecksumAlgorithm.SHA256.newChecksummer();
            long size = channel.size();
            int marked = (int) Math.min(size, MARKED_BYTES);
            digest.update(read(channel, 0, marked));
            digest.update(read(channel, size - marked, marked));
            return ByteString.copyFrom(digest.digest());
        }
    }

    static byte[] read(FileChannel channel, long from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) >= 0) {
            // until it is complete
        }
        return bytes.array();
    }
}
