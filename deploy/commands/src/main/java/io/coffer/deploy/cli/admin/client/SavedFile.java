package io.coffer.deploy.cli.admin.client;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.UUID;

/** A new file for a download. It gets its name only when it is whole, is then durable, and never takes the place of another file. */
public record SavedFile(File file) {
    private static final int BUFFER_BYTES = 1 << 20;

    /** In a directory, the file is named by the last segment of the key. */
    public static SavedFile of(File place, String key) {
        return new SavedFile(place.isDirectory() ? new File(place, key.substring(key.lastIndexOf('/') + 1)) : place);
    }

    public void save(InputStream body) throws IOException {
        File target = file.getAbsoluteFile();
        if (target.exists()) {
            throw new IOException("it exists already");
        }
        FileSystem directory = RealFileSystem.at(target.getParent());
        String partial = "." + UUID.randomUUID() + ".part";
        try {
            try (StorageFile out = directory.open(partial, OpenMode.CREATE_NEW)) {
                byte[] buffer = new byte[BUFFER_BYTES];
                long position = 0;
                for (int read; (read = body.readNBytes(buffer, 0, buffer.length)) > 0; position += read) {
                    out.write(ByteBuffer.wrap(buffer, 0, read), position);
                }
                out.sync();
            }
            directory.rename(partial, target.getName());
            directory.syncDirectory("");
        } finally {
            directory.deleteRecursively(partial);
        }
    }
}
