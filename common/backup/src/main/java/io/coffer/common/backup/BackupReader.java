package io.coffer.common.backup;

import io.coffer.common.checksum.Digests;
import io.coffer.common.io.StorageFile;
import io.coffer.proto.backup.BackupMessages;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Reads one backup. Thread-safe. */
public final class BackupReader {
    private final SealedTarget target;
    private final Withdrawals withdrawals;
    private final boolean writable;
    private final BackupSummary summary;
    private final BackupMessages.StoredFile table;
    private final Map<String, BackupMessages.StoredFile> files = new LinkedHashMap<>();

    BackupReader(SealedTarget target, Environment environment, boolean writable, String id) throws IOException {
        this.target = target;
        this.withdrawals = new Withdrawals(target, environment);
        this.writable = writable;
        BackupMessages.ClosingRecord record = ClosingRecords.read(target, id);
        this.summary = ClosingRecords.summary(id, record);
        this.table = record.getTable();
        ClosingRecords.files(target, record).forEach(file -> files.put(file.getPath(), file));
    }

    public BackupSummary summary() {
        return summary;
    }

    /** The files, in the order in which they were added. */
    public List<BackupEntry> entries() {
        return files.values().stream()
                .map(file -> new BackupEntry(
                        file.getPath(),
                        file.getLength(),
                        HexFormat.of().formatHex(file.getSha256().toByteArray())))
                .toList();
    }

    /**
     * The bytes of a file. They are verified only at the end of the stream, which fails there if anything was wrong.
     */
    public InputStream open(String path) throws IOException {
        BackupMessages.StoredFile file = files.get(path);
        if (file == null) {
            throw new FileNotFoundException("there is no '" + path + "' in the backup " + summary.id());
        }
        return new PieceInput(target, file);
    }

    /** Writes the bytes of a file into an empty one, and makes them durable. */
    public void copy(String path, StorageFile into) throws IOException {
        byte[] buffer = new byte[1 << 20];
        long position = 0;
        try (InputStream bytes = open(path)) {
            for (int count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
                into.write(ByteBuffer.wrap(buffer, 0, count), position);
                position += count;
            }
        }
        into.sync();
    }

    /**
     * Reads everything back. A damaged piece is stored again by the next backup that needs it.
     *
     * @param progress receives the total of the bytes read so far
     * @throws DamagedException if a file can't be restored
     */
    public void verify(LongConsumer progress) throws IOException {
        Set<String> damagedFiles = new TreeSet<>();
        Set<String> damagedPieces = new TreeSet<>();
        long read = 0;
        for (BackupMessages.StoredFile file : files.values()) {
            MessageDigest digest = Digests.SHA_256.create();
            boolean whole = true;
            for (String piece : PieceNames.unpack(file.getPieces())) {
                try {
                    byte[] content = target.get(SealedTarget.PIECES + '/' + piece);
                    digest.update(content);
                    read += content.length;
                    progress.accept(read);
                } catch (DamagedException e) {
                    whole = false;
                    damagedPieces.add(piece);
                }
            }
            if (!whole || !Arrays.equals(digest.digest(), file.getSha256().toByteArray())) {
                damagedFiles.add(file.getPath());
            }
        }
        if (!damagedFiles.isEmpty()) {
            String unmarked = writable && !damagedPieces.isEmpty() ? withdraw(damagedPieces) : "";
            throw new DamagedException(
                    "the backup " + summary.id() + " in " + target + " is damaged: " + damagedFiles.size()
                            + " of its " + files.size() + " files can't be restored, the first is '"
                            + damagedFiles.iterator().next() + "'" + unmarked);
        }
    }

    /**
     * Marks a file that was damaged before it was backed up, so that no backup with it counts as a good one.
     *
     * @return the report to throw
     */
    public DamagedException reject(String path, String problem) throws IOException {
        return reject(files.getOrDefault(path, table), problem);
    }

    /**
     * Marks a backup in which a file is missing, or whose files do not fit together. Only its list of files is marked, because each file
     * may be right in another backup.
     */
    public DamagedException reject(String problem) throws IOException {
        return reject(table, problem);
    }

    private DamagedException reject(BackupMessages.StoredFile file, String problem) throws IOException {
        List<String> pieces = PieceNames.unpack((file.getLength() == 0 ? table : file).getPieces());
        // The name of the last piece depends on the whole file. Earlier ones may belong to the intact file too.
        String unmarked = writable && !pieces.isEmpty() ? withdraw(Set.of(pieces.getLast())) : "";
        return new DamagedException(
                "the backup " + summary.id() + " in " + target + " does not restore: " + problem + unmarked);
    }

    /** Withdraws damaged pieces. Returns an addition to the error message if the location cannot be written, and otherwise an empty text. */
    private String withdraw(Set<String> pieces) {
        try {
            withdrawals.add(pieces);
            return "";
        } catch (IOException e) {
            return "; later backups will have the same damage, because it can't be marked there: " + e.getMessage();
        }
    }
}
