package io.coffer.dataserver.disk;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.format.FormatException;
import io.coffer.dataserver.format.SegmentHeader;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the open segment files of one disk, and bounds the number of idle ones. Thread-safe.
 *
 * <p>Eviction gives a recently used file a second chance, so reads need not maintain an order.
 */
final class SegmentFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);

    static final String DIRECTORY = "segments";

    private static final String SUFFIX = ".seg";

    private final FileSystem files;
    private final DiskId disk;
    private final boolean readOnly;
    private final int maxOpen;

    /** The open segments in the order of their opening. Guarded by itself. */
    private final ArrayDeque<Segment> opened = new ArrayDeque<>();

    private final Queue<Segment> newlyLost = new ConcurrentLinkedQueue<>();

    SegmentFiles(FileSystem files, DiskId disk, boolean readOnly, int maxOpen) {
        this.files = files;
        this.disk = disk;
        this.readOnly = readOnly;
        this.maxOpen = maxOpen;
    }

    static String path(long id) {
        return "%s/%016x%s".formatted(DIRECTORY, id, SUFFIX);
    }

    /** Where other processes on this machine find a segment; empty if they can't. */
    String location(long id) {
        return files.location(path(id)).orElse("");
    }

    /** The id in a file's name, if it is one of a segment. */
    static Optional<Long> id(String name) {
        if (!name.endsWith(SUFFIX) || name.length() != 16 + SUFFIX.length()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Long.parseUnsignedLong(name.substring(0, 16), 16));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Opens a segment's file and checks that it is that segment's. Once the file is in use, {@link #opened(Segment)} has to be told.
     *
     * @throws SegmentDamagedException if it isn't there or isn't that segment's
     * @throws SegmentUnreadableException if an I/O error keeps that from being known
     */
    StorageFile open(Segment segment) throws IOException {
        StorageFile file = openUnchecked(segment.id());
        boolean good = false;
        try {
            segment.adopt(header(file, segment.id()));
            good = true;
        } finally {
            if (!good) {
                file.close();
            }
        }
        return file;
    }

    /** The same without reading the header. */
    StorageFile openUnchecked(long id) throws IOException {
        return open(id, readOnly ? OpenMode.READ : OpenMode.READ_WRITE);
    }

    private StorageFile openFile(long id, OpenMode mode) throws IOException {
        StorageFile file = files.open(path(id), mode);
        file.prepareCachedReads();
        return file;
    }

    private StorageFile open(long id, OpenMode mode) throws IOException {
        try {
            return openFile(id, mode);
        } catch (FileNotFoundException e) {
            if (files.exists(DiskIdentity.FILE_NAME)) {
                throw new SegmentDamagedException(path(id) + " is missing");
            }
            throw new SegmentUnreadableException("the whole disk is gone", e);
        } catch (IOException e) {
            throw new SegmentUnreadableException(path(id) + " can't be opened: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that a segment's file is in its directory and has its full length, and reads nothing of it. The file is opened by its name, because
     * an open file goes on working after it was deleted.
     */
    void inspect(Segment segment) {
        if (segment.isLost()) {
            return;
        }
        try (StorageFile file = open(segment.id(), OpenMode.READ)) {
            long size = file.size();
            if (size < segment.size()) {
                segment.lose("%s is cut off after %d of %d bytes".formatted(segment, size, segment.size()));
            }
        } catch (SegmentDamagedException e) {
            segment.lose(e.getMessage());
        } catch (IOException e) {
            LOG.debug("{} cannot be inspected now", segment, e);
        }
    }

    void lost(Segment segment, @Nullable String reason) {
        LOG.error("disk {}: {}; its chunks count as missing", files, reason);
        newlyLost.add(segment);
    }

    /** Returns each lost segment once, and null if there is no further one. */
    @Nullable
    Segment pollLost() {
        return newlyLost.poll();
    }

    /** Opens a segment's file whatever it says of itself, which is overwritten then. */
    StorageFile openToFormat(long id) throws IOException {
        try {
            return openFile(id, OpenMode.READ_WRITE);
        } catch (FileNotFoundException e) {
            throw files.exists(DiskIdentity.FILE_NAME) ? new SegmentDamagedException(path(id) + " is missing") : e;
        }
    }

    /** Counts a segment's file as open, and closes idle ones if there are too many. */
    void opened(Segment segment) {
        synchronized (opened) {
            opened.add(segment);
        }
        evict();
    }

    /**
     * Reads a segment file's header.
     *
     * @throws SegmentDamagedException if no copy of the header is intact, or it belongs to another segment
     * @throws SegmentUnreadableException if each of several attempts ends in an I/O error
     */
    SegmentHeader header(long id) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (StorageFile file = open(id, OpenMode.READ)) {
                return header(file, id);
            } catch (SegmentUnreadableException e) {
                if (attempt == DataserverLimits.HEADER_READ_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    SegmentHeader header(StorageFile file, long id) throws IOException {
        ByteBuffer copies = ByteBuffer.allocate(SegmentHeader.COPIES * SegmentHeader.BYTES);
        IOException unreadable = null;
        for (int copy = 0; copy < SegmentHeader.COPIES; copy++) {
            int start = copy * SegmentHeader.BYTES;
            try {
                file.readFully(copies.slice(start, SegmentHeader.BYTES), start);
            } catch (ClosedChannelException e) {
                throw e;
            } catch (EOFException e) {
                LOG.warn("{} ends within copy {} of its header", path(id), copy);
            } catch (IOException e) {
                LOG.warn("{}: copy {} of the header can't be read: {}", path(id), copy, e.getMessage());
                unreadable = e;
            }
        }
        SegmentHeader header;
        try {
            header = SegmentHeader.decode(copies).orElse(null);
        } catch (FormatException e) {
            throw new IOException(path(id) + ": " + e.getMessage(), e);
        }
        if (header == null) {
            throw unreadable == null
                    ? new SegmentDamagedException(path(id) + " has a damaged header")
                    : new SegmentUnreadableException(path(id) + " has a header that can't be read", unreadable);
        }
        if (header.id() != id || !header.disk().equals(disk)) {
            throw new SegmentDamagedException(
                    "%s is segment %016x of disk %s".formatted(path(id), header.id(), header.disk()));
        }
        return header;
    }

    private void evict() {
        int chances;
        synchronized (opened) {
            chances = opened.size();
        }
        for (; chances > 0; chances--) {
            Segment candidate;
            synchronized (opened) {
                if (opened.size() <= maxOpen) {
                    return;
                }
                candidate = opened.poll();
            }
            if (candidate != null && !candidate.closeIfIdle()) {
                synchronized (opened) {
                    opened.add(candidate);
                }
            }
        }
    }

    /** Forgets a segment whose file is closed for good. */
    void forget(Segment segment) {
        synchronized (opened) {
            opened.remove(segment);
        }
    }
}
