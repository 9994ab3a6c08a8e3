package io.coffer.common.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.proto.backup.BackupMessages.FileTable;
import io.coffer.proto.backup.BackupMessages.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that earlier backups have stored, by their marks. The lists are kept in the backup location and grow while a backup runs, so they survive its
 * interruption. They are only a cache: a file that is not found is read again. Thread-safe.
 */
final class KnownFiles {
    private static final Logger LOG = LoggerFactory.getLogger(KnownFiles.class);
    private static final String DIRECTORY = "known";
    private static final int NAME_BYTES = 8;

    /** The most finished files that are read again after a crash. */
    static final int FILES_PER_LIST = 200;

    private final SealedTarget target;
    private final Environment environment;
    private final Map<String, StoredFile> earlier = new HashMap<>();
    private final List<StoredFile> used = new ArrayList<>();
    private final List<StoredFile> unsaved = new ArrayList<>();

    KnownFiles(SealedTarget target, Environment environment) {
        this.target = target;
        this.environment = environment;
    }

    /** Loads the entries whose pieces may be used. */
    synchronized void load(PieceStore pieces) throws IOException {
        for (String name : lists()) {
            try {
                for (StoredFile file : FileTable.parseFrom(target.get(name)).getFilesList()) {
                    if (pieces.has(file)) {
                        earlier.put(file.getPath(), file);
                    }
                }
            } catch (BackupException | InvalidProtocolBufferException e) {
                LOG.warn("some files are read again, because {} in {} is unreadable: {}", name, target, e.getMessage());
            }
        }
    }

    synchronized @Nullable StoredFile reuse(String mark, long length) {
        StoredFile file = earlier.get(mark);
        if (file == null || file.getLength() != length) {
            return null;
        }
        used.add(file);
        return file;
    }

    synchronized void add(String mark, StoredFile file) throws IOException {
        StoredFile marked = file.toBuilder().setPath(mark).build();
        used.add(marked);
        unsaved.add(marked);
        if (unsaved.size() >= FILES_PER_LIST) {
            save(unsaved);
            unsaved.clear();
        }
    }

    /** Replaces all lists by those of a complete backup. */
    synchronized void compact() throws IOException {
        List<String> obsolete = lists();
        for (int from = 0; from < used.size(); from += FILES_PER_LIST) {
            save(used.subList(from, Math.min(used.size(), from + FILES_PER_LIST)));
        }
        target.delete(obsolete);
        target.target().removeLeftovers(DIRECTORY);
    }

    private void save(List<StoredFile> files) throws IOException {
        target.put(
                DIRECTORY + '/' + environment.randomHex(NAME_BYTES),
                FileTable.newBuilder().addAllFiles(files).build().toByteArray());
    }

    private List<String> lists() throws IOException {
        return target.list(DIRECTORY).stream()
                .map(name -> DIRECTORY + '/' + name)
                .toList();
    }
}
