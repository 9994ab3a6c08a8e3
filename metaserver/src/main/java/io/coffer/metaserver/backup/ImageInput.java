package io.coffer.metaserver.backup;

import io.coffer.metaserver.image.ImageSource;
import io.coffer.metaserver.image.MetadataImages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** The bytes of one file of an image, at the pace of a backup. Used by one thread. */
final class ImageInput extends InputStream {
    private final MetadataImages images;
    private final MetadataImages.Entry entry;
    private final BackupPace pace;
    private final LongConsumer progress;
    private long position;

    /** @param progress is told the number of bytes of each read */
    ImageInput(MetadataImages images, MetadataImages.Entry entry, BackupPace pace, LongConsumer progress) {
        this.images = images;
        this.entry = entry;
        this.pace = pace;
        this.progress = progress;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = (int) Math.min(
                Math.min(length, ImageSource.MAX_READ_BYTES), entry.file().length() - position);
        if (count == 0) {
            return length == 0 ? 0 : -1;
        }
        pace.pay(count);
        images.read(entry, position, ByteBuffer.wrap(target, offset, count));
        position += count;
        progress.accept(count);
        return count;
    }
}
