package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Damages stored chunks behind the back of their store. */
final class BitRot {
    private BitRot() {}

    /** Changes the byte at {@code offset} of the chunk that has these bytes, which the disk must hold exactly once. */
    static void damage(FileSystem disk, byte[] chunk, int offset) throws IOException {
        String sought = new String(chunk, offset, 32, StandardCharsets.ISO_8859_1);
        int found = 0;
        for (String segment : disk.list("segments")) {
            try (StorageFile file = disk.open("segments/" + segment, OpenMode.READ_WRITE)) {
                ByteBuffer all = ByteBuffer.allocate((int) file.size());
                file.readFully(all, 0);
                int at = new String(all.array(), StandardCharsets.ISO_8859_1).indexOf(sought);
                if (at >= 0) {
                    file.write(ByteBuffer.wrap(new byte[] {(byte) ~chunk[offset]}), at);
                    found++;
                }
            }
        }
        assertThat(found).isEqualTo(1);
    }
}
