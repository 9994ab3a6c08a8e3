package io.coffer.metaserver.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.image.GroupImage;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.proto.rpc.ImagesGrpc;
import io.coffer.proto.rpc.MetadataMessages.AdvanceImageRequest;
import io.coffer.proto.rpc.MetadataMessages.Image;
import io.coffer.proto.rpc.MetadataMessages.ImageName;
import io.coffer.proto.rpc.MetadataMessages.ReadImageRequest;
import io.coffer.proto.rpc.MetadataMessages.TakeImageRequest;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The images of another metaserver's groups. */
public final class RemoteImages implements ImageSource {
    /** An image is taken after the member has caught up and has written its memory to the disk. */
    private static final Duration TAKING = Duration.ofSeconds(50);

    private static final Duration CALL = Duration.ofSeconds(15);

    private final Supplier<Optional<Channel>> channel;
    private final String label;

    /** @param label the server's name in messages */
    public RemoteImages(Supplier<Optional<Channel>> channel, String label) {
        this.channel = channel;
        this.label = label;
    }

    @Override
    public GroupImage take(GroupId group) throws IOException {
        TakeImageRequest request =
                TakeImageRequest.newBuilder().setGroup(group.value()).build();
        return imageOf(call(TAKING, stub -> stub.take(request)));
    }

    @Override
    public GroupImage advance(String image, long through) throws IOException {
        AdvanceImageRequest request = AdvanceImageRequest.newBuilder()
                .setImage(image)
                .setThrough(through)
                .build();
        return imageOf(call(TAKING, stub -> stub.advance(request)));
    }

    private static GroupImage imageOf(Image image) {
        return new GroupImage(
                image.getName(),
                image.getApplied(),
                image.getVersion(),
                image.getPaused(),
                image.getFilesList().stream()
                        .map(file -> new GroupImage.File(file.getName(), file.getLength(), file.getMark()))
                        .toList());
    }

    @Override
    public void read(String image, String file, long offset, ByteBuffer target) throws IOException {
        ReadImageRequest request = ReadImageRequest.newBuilder()
                .setImage(image)
                .setFile(file)
                .setOffset(offset)
                .setLength(target.remaining())
                .build();
        ByteString bytes = call(CALL, stub -> stub.read(request)).getBytes();
        if (bytes.size() != target.remaining()) {
            throw new IOException(
                    "metaserver " + label + " sent " + bytes.size() + " of " + target.remaining() + " bytes");
        }
        bytes.copyTo(target);
    }

    @Override
    public void keep(String image) throws IOException {
        call(CALL, stub -> stub.keep(named(image)));
    }

    @Override
    public void release(String image) throws IOException {
        call(CALL, stub -> stub.release(named(image)));
    }

    private static ImageName named(String image) {
        return ImageName.newBuilder().setName(image).build();
    }

    private <A> A call(Duration atMost, Function<ImagesGrpc.ImagesBlockingStub, A> call) throws IOException {
        Channel connected =
                channel.get().orElseThrow(() -> new IOException("metaserver " + label + " can't be reached"));
        try {
            return call.apply(
                    ImagesGrpc.newBlockingStub(connected).withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new IOException("metaserver " + label + ": " + e.getMessage(), e);
        }
    }
}
