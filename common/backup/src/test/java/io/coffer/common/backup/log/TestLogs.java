package io.coffer.common.backup.log;

import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.SoleWriterTarget;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.StoragePaths;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.UUID;

/** A backup location in memory, with a log. */
public final class TestLogs {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(1, 2));

    public final CrashableFileSystem files = new CrashableFileSystem();
    public final BackupLog log;
    private final SplittableRandom random = new SplittableRandom(1);
    private long segments;

    public TestLogs() throws IOException {
        log = BackupLog.of(BackupRepository.open(
                new SoleWriterTarget(new DirectoryTarget(files), 1 << 20),
                BackupKey.NONE,
                new BackupOwner(CLUSTER, new UUID(3, 4)),
                () -> 0));
    }

    public static BackupSummary imagesAt(LogPositions positions) {
        return new BackupSummary("id", Instant.EPOCH, CLUSTER, new ClusterPoint("1", 9, positions.indexes()), 0, 0, 0);
    }

    /** A writer that begins a new segment in a directory. */
    public LogWriter writer(String directory) {
        return new LogWriter(this::append, log.key(), () -> BackupLog.segmentName(directory, segments++, random));
    }

    private void append(String segment, long offset, byte[] bytes, boolean sync) throws IOException {
        files.createDirectories(StoragePaths.parent(segment));
        try (StorageFile file = files.open(segment, OpenMode.CREATE)) {
            file.write(ByteBuffer.wrap(bytes), offset);
        }
    }
}
