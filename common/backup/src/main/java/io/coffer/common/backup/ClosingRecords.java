package io.coffer.common.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.proto.backup.BackupMessages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the closing record of a backup, and the table of files that it names. Layout: {@code docs/internals/formats/backup.md}. */
final class ClosingRecords {
    private ClosingRecords() {}

    static String name(String id) {
        return SealedTarget.BACKUPS + '/' + id;
    }

    static BackupMessages.ClosingRecord encode(BackupSummary summary, BackupMessages.StoredFile table) {
        BackupMessages.ClosingRecord.Builder record = BackupMessages.ClosingRecord.newBuilder()
                .setTimeMillis(summary.time().toEpochMilli())
                .setCluster(summary.cluster().toString())
                .setRelease(summary.point().release())
                .setClusterVersion(summary.point().clusterVersion())
                .setFiles(summary.files())
                .setBytes(summary.bytes())
                .setNewBytes(summary.newBytes())
                .setTable(table);
        summary.point()
                .appliedIndexes()
                .forEach((group, applied) -> record.addGroups(BackupMessages.GroupIndex.newBuilder()
                        .setGroup(group.value())
                        .setApplied(applied)));
        return record.build();
    }

    /** @throws BackupException if there is none that can be read */
    static BackupMessages.ClosingRecord read(SealedTarget target, String id) throws IOException {
        try {
            return BackupMessages.ClosingRecord.parseFrom(target.get(name(id)));
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedException(name(id) + " is damaged");
        }
    }

    static BackupSummary summary(String id, BackupMessages.ClosingRecord record) throws BackupException {
        try {
            SortedMap<GroupId, Long> applied = new TreeMap<>();
            record.getGroupsList().forEach(group -> applied.put(new GroupId(group.getGroup()), group.getApplied()));
            return new BackupSummary(
                    id,
                    Instant.ofEpochMilli(record.getTimeMillis()),
                    ClusterId.parse(record.getCluster()),
                    new ClusterPoint(record.getRelease(), record.getClusterVersion(), applied),
                    record.getFiles(),
                    record.getBytes(),
                    record.getNewBytes());
        } catch (IllegalArgumentException e) {
            throw new DamagedException(name(id) + " is damaged");
        }
    }

    static BackupListing list(SealedTarget target) throws IOException {
        List<BackupSummary> backups = new ArrayList<>();
        SortedMap<String, String> unreadable = new TreeMap<>();
        for (String id : target.list(SealedTarget.BACKUPS)) {
            try {
                backups.add(summary(id, read(target, id)));
            } catch (BackupException e) {
                unreadable.put(id, String.valueOf(e.getMessage()));
            }
        }
        backups.sort(Comparator.comparing(BackupSummary::time)
                .thenComparing(BackupSummary::id)
                .reversed());
        return new BackupListing(backups, unreadable);
    }

    /** The files of a backup. */
    static List<BackupMessages.StoredFile> files(SealedTarget target, BackupMessages.ClosingRecord record)
            throws IOException {
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        try (PieceInput in = new PieceInput(target, record.getTable())) {
            in.transferTo(table);
            return BackupMessages.FileTable.parseFrom(table.toByteArray()).getFilesList();
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedException("the table of files of a backup in " + target + " is damaged");
        }
    }

    static BackupMessages.StoredFile storeTable(PieceStore pieces, List<BackupMessages.StoredFile> files)
            throws IOException {
        byte[] table =
                BackupMessages.FileTable.newBuilder().addAllFiles(files).build().toByteArray();
        return pieces.store("", table.length, new ByteArrayInputStream(table));
    }
}
