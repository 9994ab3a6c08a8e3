package io.coffer.gateway.core.audit;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Keeps the audit files of a single-node deployment on all its drives. Each directory writes its own log while it is in use, and has a copy of every
 * other directory's log, so no two logs are ever merged. See {@code docs/internals/formats/store-directory.md}.
 */
public final class AuditMirror {
    private static final String ID = ".id";
    private static final String COPIES = ".copies";
    private static final Pattern ID_FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern LOG_FILE = Pattern.compile("[a-z]+(-[0-9]+)?\\.(log|kept)");
    private static final int MAX_ID_BYTES = 4096;
    private static final int BLOCK_BYTES = 128 << 10;

    /** Enough of a file's end to include the hash of its last record. */
    private static final int TAIL_BYTES = 512;

    private AuditMirror() {}

    /** Gives each of two directories the logs of the other. The copies in the one in use replace those in the other. Both directories exist. */
    public static void exchange(FileSystem inUse, FileSystem other) throws IOException {
        UUID own = idOf(inUse, Optional.empty());
        UUID theirs = idOf(other, Optional.of(own));
        copy(inUse, other, own);
        Map<UUID, FileSystem> known = copiesIn(inUse);
        for (Map.Entry<UUID, FileSystem> log : known.entrySet()) {
            if (!log.getKey().equals(theirs)) {
                copy(log.getValue(), other, log.getKey());
            }
        }
        copy(other, inUse, theirs);
        for (Map.Entry<UUID, FileSystem> log : copiesIn(other).entrySet()) {
            if (!Set.of(own, theirs).contains(log.getKey()) && !known.containsKey(log.getKey())) {
                copy(log.getValue(), inUse, log.getKey());
            }
        }
    }

    /** Brings the records that were just written to a series to the other directory. It reads less than {@link #exchange}, unless files have changed. */
    public static void follow(FileSystem inUse, FileSystem other, Series series) throws IOException {
        String name = FileSink.current(series);
        if (!inUse.exists(name) || !hasRoom(other, name)) {
            return;
        }
        String path = COPIES + "/" + idOf(inUse, Optional.empty()) + "/" + name;
        if (other.exists(path)) {
            try (StorageFile from = inUse.open(name, OpenMode.READ);
                    StorageFile to = other.open(path, OpenMode.READ_WRITE)) {
                // An empty copy begins any file, so it would hide a rotation.
                if (to.size() > 0 && begins(from, to)) {
                    if (appendRest(from, to) && series == Series.CHANGES) {
                        to.sync();
                    }
                    return;
                }
            }
        }
        exchange(inUse, other);
    }

    private static boolean hasRoom(FileSystem copy, String name) throws IOException {
        return name.startsWith(Series.CHANGES.label()) || !FileSink.isNearlyFull(copy);
    }

    /** The copies of other directories' logs, by the ids of these logs. */
    static Map<UUID, FileSystem> copiesIn(FileSystem directory) throws IOException {
        Map<UUID, FileSystem> copies = new TreeMap<>();
        for (String name : directory.exists(COPIES) ? directory.list(COPIES) : List.<String>of()) {
            if (ID_FORM.matcher(name).matches()) {
                copies.put(UUID.fromString(name), directory.subdirectory(COPIES + "/" + name));
            }
        }
        return copies;
    }

    /** @param taken an id that the directory can have only because it was copied from another one */
    private static UUID idOf(FileSystem directory, Optional<UUID> taken) throws IOException {
        String text = directory.exists(ID)
                ? new String(directory.readSmall(ID, MAX_ID_BYTES), StandardCharsets.US_ASCII).strip()
                : "";
        if (ID_FORM.matcher(text).matches() && !taken.equals(Optional.of(UUID.fromString(text)))) {
            return UUID.fromString(text);
        }
        UUID made = UUID.randomUUID();
        directory.replace(ID, (made + "\n").getBytes(StandardCharsets.US_ASCII));
        return made;
    }

    /** A first copy gets its name only when it is complete, so that it never replaces a longer one. */
    private static void copy(FileSystem log, FileSystem holder, UUID id) throws IOException {
        String path = COPIES + "/" + id;
        if (holder.exists(path)) {
            update(log, holder.subdirectory(path));
        } else if (!filesOf(log).isEmpty()) {
            String temporary = path + FileSystem.TEMPORARY_SUFFIX;
            holder.createDirectories(temporary);
            update(log, holder.subdirectory(temporary));
            holder.rename(temporary, path);
            holder.syncDirectory(COPIES);
        }
    }

    private static void update(FileSystem log, FileSystem copy) throws IOException {
        List<String> names = filesOf(log);
        List<String> before = filesOf(copy);
        for (String name : names) {
            if (!hasRoom(copy, name)) {
                continue;
            }
            try (StorageFile from = log.open(name, OpenMode.READ);
                    StorageFile to = copy.open(name, OpenMode.CREATE)) {
                if (!begins(from, to)) {
                    if (!filesOf(log).equals(names)) {
                        return; // the copy of this file still has the records that were just rotated
                    }
                    to.truncate(0);
                }
                if (appendRest(from, to)) {
                    to.sync();
                }
            }
        }
        for (String name : before) {
            if (!names.contains(name)) {
                copy.delete(name);
            }
        }
        if (!before.equals(filesOf(copy))) {
            copy.syncDirectory("");
        }
    }

    /** In this order, a rotated file is copied before the current one loses its records. */
    private static List<String> filesOf(FileSystem log) throws IOException {
        return log.list("").stream()
                .filter(LOG_FILE.asMatchPredicate())
                .sorted()
                .toList();
    }

    private static boolean begins(StorageFile file, StorageFile beginning) throws IOException {
        long end = beginning.size();
        int length = (int) Math.min(end, TAIL_BYTES);
        return end <= file.size() && read(file, end - length, length).equals(read(beginning, end - length, length));
    }

    /** Returns whether the copy lacked anything. */
    private static boolean appendRest(StorageFile from, StorageFile to) throws IOException {
        long start = to.size();
        long end = from.size();
        for (long at = start; at < end; at += BLOCK_BYTES) {
            to.write(read(from, at, (int) Math.min(BLOCK_BYTES, end - at)), at);
        }
        return start < end;
    }

    private static ByteBuffer read(StorageFile file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.readFully(ByteBuffer.wrap(bytes), position);
        return ByteBuffer.wrap(bytes);
    }
}
