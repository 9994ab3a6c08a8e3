package io.coffer.dataserver.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Damages stored chunks behind the back of their store. */
final class BitRot {
    private BitRot() {}

    /** Changes the byte at {@code offset} of the chunk that has these bytes, which the disk must hold exactly once. */
    static void damage(FileSystem disk, byte[] chunk, int offset) throws IOException {
        Place location = find(disk, chunk, offset);
        try (StorageFile file = disk.open(location.path(), OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) ~chunk[offset]}), location.position());
        }
    }

    /** Deletes the segment file with the chunk that has these bytes. */
    static void deleteFile(FileSystem disk, byte[] chunk) throws IOException {
        disk.delete(find(disk, chunk, 0).path());
    }

    private record Place(String path, long position) {}

    private static Place find(FileSystem disk, byte[] chunk, int offset) throws IOException {
        String sought = new String(chunk, offset, 32, StandardCharsets.ISO_8859_1);
        List<Place> found = new ArrayList<>();
        for (String segment : disk.list("segments")) {
            try (StorageFile file = disk.open("segments/" + segment, OpenMode.READ_WRITE)) {
                ByteBuffer all = ByteBuffer.allocate((int) file.size());
                file.readFully(all, 0);
                int at = new String(all.array(), StandardCharsets.ISO_8859_1).indexOf(sought);
                if (at >= 0) {
                    found.add(new Place("segments/" + segment, at));
                }
            }
        }
        assertThat(found).hasSize(1);
        return found.getFirst();
    }
}
