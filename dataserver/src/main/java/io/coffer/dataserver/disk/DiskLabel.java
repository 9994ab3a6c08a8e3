package io.coffer.dataserver.disk;

import io.coffer.common.id.DiskClass;
import io.coffer.common.io.FileSystem;
import io.coffer.common.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The class of a disk, kept on the disk. The file gives a new disk its class, and afterwards follows the cluster map, so that the class outlives the
 * metadata. See docs/internals/formats/disk-identity.md. Thread-safe.
 */
public final class DiskLabel {
    public static final String FILE_NAME = "class";

    private static final Logger LOG = LoggerFactory.getLogger(DiskLabel.class);
    private static final int MAX_BYTES = 256;

    private final FileSystem files;
    private final String path;

    /** Whether the disk was made just now without the file. */
    private final boolean mayInherit;

    private volatile DiskClass current;

    /** The class that the file gives; null if it is damaged. Guarded by this. */
    private @Nullable DiskClass stored;

    /** @param fallback the class of a disk whose file is missing or damaged */
    DiskLabel(FileSystem files, String path, boolean isNew, DiskClass fallback) {
        this.files = files;
        this.path = path;
        Optional<DiskClass> found = Optional.empty();
        try {
            found = read(files);
            this.stored = found.orElse(DiskClass.DEFAULT);
        } catch (IOException e) {
            LOG.warn("disk {}: {}", path, e.getMessage());
        }
        this.mayInherit = isNew && found.isEmpty();
        this.current = found.orElse(fallback);
    }

    /** The class that the file in a directory names; empty without the file. */
    public static Optional<DiskClass> read(FileSystem files) throws IOException {
        if (!files.exists(FILE_NAME)) {
            return Optional.empty();
        }
        try {
            return Optional.of(DiskClass.parse(SavedText.decodeLeniently(files.readSmall(FILE_NAME, MAX_BYTES))));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the file '" + FILE_NAME + "' must hold one word, such as flash: " + e.getMessage(), e);
        }
    }

    static void write(FileSystem files, DiskClass diskClass) throws IOException {
        files.replace(FILE_NAME, (diskClass + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    public DiskClass diskClass() {
        return current;
    }

    /** Gives a new disk the class of the one that it replaces, unless its file names a class. */
    public void inherit(DiskClass predecessor) {
        if (mayInherit) {
            current = predecessor;
        }
    }

    /** Takes the class that the cluster map has, without waiting for the disk. */
    void follow(DiskClass mapped) {
        if (!mapped.equals(current)) {
            LOG.info(
                    "disk {} follows the cluster map from class {} to {}; 'coffer admin disk class' changes that",
                    path,
                    current,
                    mapped);
            current = mapped;
        }
    }

    /** Writes the file if it is outdated, and returns whether it was. A failed write is repeated at the next call. */
    synchronized boolean store() {
        DiskClass now = current;
        if (now.equals(stored)) {
            return false;
        }
        try {
            write(files, now);
            stored = now;
        } catch (IOException e) {
            LOG.debug("disk {}: can't write '{}': {}", path, FILE_NAME, e.getMessage());
        }
        return true;
    }
}
