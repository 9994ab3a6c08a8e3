package io.coffer.dataserver.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.PendingCalls;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.proto.rpc.ChunkMessages.Backup;
import io.coffer.proto.rpc.ChunkMessages.BackupAnswer;
import java.io.FileNotFoundException;
import java.io.IOException;

/** Answers a request about the metadata backup on a disk. */
record BackupCall(LocalChunkStore store, Backup request) implements CallStream.Question {
    DiskId disk() {
        return new DiskId(IdCodec.uuid(request.getDisk()));
    }

    PendingCalls.Kind kind() {
        return switch (request.getAction()) {
            case GENERATIONS, LIST, GET -> PendingCalls.Kind.READ;
            case PUT, APPEND, DELETE, DROP, UNRECOGNIZED -> PendingCalls.Kind.WRITE;
        };
    }

    @Override
    public MessageLite answer() throws ChunkException {
        try {
            return store.hangWatch(disk())
                    .calls()
                    .call(kind(), () -> answer(store.backups(disk(), kind() == PendingCalls.Kind.WRITE)));
        } catch (ChunkException e) {
            throw e;
        } catch (FileNotFoundException e) {
            throw new ChunkException(ChunkError.NOT_FOUND, request.getNamesList() + " is missing", e);
        } catch (IOException e) {
            throw new ChunkException(
                    NoSpaceException.isBehind(e) ? ChunkError.DISK_FULL : ChunkError.UNAVAILABLE,
                    String.valueOf(e.getMessage()),
                    e);
        }
    }

    private BackupAnswer answer(BackupFiles files) throws IOException {
        BackupAnswer.Builder answer = BackupAnswer.newBuilder();
        long generation = request.getGeneration();
        long offset = Integer.toUnsignedLong(request.getOffset());
        switch (request.getAction()) {
            case GENERATIONS -> answer.addAllGenerations(files.generations());
            case LIST -> {
                String after = name(1);
                files.list(generation, name(0)).stream()
                        .filter(name -> name.compareTo(after) > 0)
                        .limit(ChunkStore.MAX_PAGE)
                        .forEach(answer::addNames);
                answer.setMore(answer.getNamesCount() == ChunkStore.MAX_PAGE);
            }
            case GET -> {
                BackupFiles.Part part =
                        files.read(generation, name(0), offset, FrameType.MAX_BODY_BYTES, request.getUncached());
                answer.setPart(ByteString.copyFrom(part.bytes())).setMore(part.more());
            }
            case PUT ->
                files.write(generation, name(0), offset, request.getPart().asReadOnlyByteBuffer(), request.getLast());
            case APPEND ->
                files.append(generation, name(0), offset, request.getPart().asReadOnlyByteBuffer(), request.getLast());
            case DELETE -> files.delete(generation, request.getNamesList());
            case DROP -> answer.setMore(files.drop(generation, request.getDropped()));
            case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown action");
        }
        return answer.build();
    }

    private String name(int index) {
        return index < request.getNamesCount() ? request.getNames(index) : "";
    }
}
