package io.coffer.common.backup;

import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** An open file from its beginning. Closing this doesn't close the file. */
public final class StorageInput extends InputStream {
    private final StorageFile file;
    private long position;

    public StorageInput(StorageFile file) {
        this.file = file;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count = length == 0 ? 0 : file.read(ByteBuffer.wrap(into, offset, length), position);
        position += Math.max(0, count);
        return count;
    }
}
