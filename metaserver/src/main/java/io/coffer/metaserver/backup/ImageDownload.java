package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupEntry;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.StoragePaths;
import io.coffer.metaserver.restore.RestoreProgress;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Copies the groups' files out of a backup, several at once. The files of an earlier attempt are kept if their digests match. */
public final class ImageDownload {
    private final BackupReader backup;
    private final FileSystem images;
    private final RestoreProgress progress;

    /** The files that still have to be copied, by their paths among the images. */
    private final Map<String, BackupEntry> missing = new ConcurrentHashMap<>();

    private final Set<String> directories = new TreeSet<>();

    public ImageDownload(BackupReader backup, FileSystem images, RestoreProgress progress) {
        this.backup = backup;
        this.images = images;
        this.progress = progress;
        for (BackupEntry file : backup.entries()) {
            if (file.path().startsWith(BackupSource.GROUPS)) {
                String path = file.path().substring(BackupSource.GROUPS.length());
                missing.put(path, file);
                directories.add(StoragePaths.parent(path));
            }
        }
    }

    /** Deletes every file that differs from the backup, and returns the bytes of the others. */
    public long keepIntactFiles() throws IOException {
        List<String> found = new ArrayList<>();
        for (String directory : directories) {
            images.createDirectories(directory);
            images.list(directory).forEach(name -> found.add(StoragePaths.join(directory, name)));
        }
        found.removeAll(directories);
        long total = missingBytes();
        progress.expect(RestoreProgress.Stage.DOWNLOAD, total);
        Parallel.forEach("restore", RestoredMetadata.THREADS, found, path -> {
            BackupEntry file = missing.get(path);
            if (file != null && syncedDigest(path).equals(file.sha256())) {
                missing.remove(path);
                progress.advance(file.length());
            } else {
                images.deleteRecursively(path);
            }
        });
        return total - missingBytes();
    }

    private long missingBytes() {
        return missing.values().stream().mapToLong(BackupEntry::length).sum();
    }

    /** Syncs a file and returns its SHA-256. The attempt that wrote it may have ended before its own sync. */
    private String syncedDigest(String path) throws IOException {
        try (StorageFile file = images.open(path, OpenMode.READ_WRITE)) {
            file.sync();
            Checksummer digest = ChecksumAlgorithm.SHA256.newChecksummer();
            ByteBuffer buffer = ByteBuffer.allocate(256 << 10);
            long size = file.size();
            for (long at = 0; at < size; at += buffer.limit()) {
                file.readFully(buffer.clear().limit((int) Math.min(buffer.capacity(), size - at)), at);
                digest.update(buffer.array(), 0, buffer.limit());
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }

    public void copyMissingFiles() throws IOException {
        Parallel.forEach("restore", BackupPace.threads(), missing.entrySet(), file -> {
            try (StorageFile copy = images.open(file.getKey(), OpenMode.CREATE_NEW)) {
                backup.copy(file.getValue().path(), copy);
            }
            progress.advance(file.getValue().length());
        });
        for (String directory : directories) {
            images.syncDirectory(directory);
        }
    }
}
