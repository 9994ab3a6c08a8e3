package io.coffer.metaserver.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.image.GroupImage;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.proto.rpc.ImagesGrpc;
import io.coffer.proto.rpc.MetadataMessages.AdvanceImageRequest;
import io.coffer.proto.rpc.MetadataMessages.Done;
import io.coffer.proto.rpc.MetadataMessages.Image;
import io.coffer.proto.rpc.MetadataMessages.ImageBytes;
import io.coffer.proto.rpc.MetadataMessages.ImageName;
import io.coffer.proto.rpc.MetadataMessages.ReadImageRequest;
import io.coffer.proto.rpc.MetadataMessages.TakeImageRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Serves images of this server's groups to the metaserver that writes a backup. */
public final class ImagesRpc extends ImagesGrpc.ImagesImplBase {
    private final ImageSource images;

    public ImagesRpc(ImageSource images) {
        this.images = images;
    }

    @Override
    public void take(TakeImageRequest message, StreamObserver<Image> out) {
        serve(out, () -> messageOf(images.take(new GroupId(message.getGroup()))));
    }

    @Override
    public void advance(AdvanceImageRequest message, StreamObserver<Image> out) {
        serve(out, () -> messageOf(images.advance(message.getImage(), message.getThrough())));
    }

    private static Image messageOf(GroupImage image) {
        Image.Builder reply = Image.newBuilder()
                .setName(image.name())
                .setApplied(image.applied())
                .setVersion(image.version())
                .setPaused(image.isPaused());
        for (GroupImage.File file : image.files()) {
            reply.addFilesBuilder()
                    .setName(file.name())
                    .setLength(file.length())
                    .setMark(file.mark());
        }
        return reply.build();
    }

    @Override
    public void read(ReadImageRequest message, StreamObserver<ImageBytes> out) {
        serve(out, () -> {
            if (message.getLength() > ImageSource.MAX_READ_BYTES) {
                throw new IllegalArgumentException("a read of " + message.getLength() + " bytes");
            }
            ByteBuffer bytes = ByteBuffer.allocate(message.getLength());
            images.read(message.getImage(), message.getFile(), message.getOffset(), bytes);
            return ImageBytes.newBuilder()
                    .setBytes(ByteString.copyFrom(bytes.flip()))
                    .build();
        });
    }

    @Override
    public void keep(ImageName message, StreamObserver<Done> out) {
        serve(out, () -> {
            images.keep(message.getName());
            return Done.getDefaultInstance();
        });
    }

    @Override
    public void release(ImageName message, StreamObserver<Done> out) {
        serve(out, () -> {
            images.release(message.getName());
            return Done.getDefaultInstance();
        });
    }

    @FunctionalInterface
    interface Work<A> {
        A run() throws IOException;
    }

    static <A> void serve(StreamObserver<A> out, Work<A> work) {
        try {
            out.onNext(work.run());
            out.onCompleted();
        } catch (IOException e) {
            out.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
        } catch (IllegalArgumentException e) {
            out.onError(Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
        }
    }
}
