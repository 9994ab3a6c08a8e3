package io.coffer.common.backup;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.StorageFile;
import io.coffer.proto.backup.BackupMessages;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one backup, and keeps other writers out of the repository until it is closed. Only {@link #finish} makes the backup exist. The
 * next backup reuses the pieces of an unfinished one. Several threads may add files at once.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A finished backup has every file that was offered to it, each under its own path.
 *   <li>Its closing record is written last and under the lease, and stays only if none of its pieces was withdrawn or deleted meanwhile.
 * </ol>
 */
public final class BackupWriter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);
    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd't'HHmmss").withZone(ZoneOffset.UTC);
    private static final int ID_RANDOM_BYTES = 4;

    private final SealedTarget target;
    private final BackupOwner owner;
    private final Environment environment;
    private final Lease lease;
    private final Sweep sweep;
    private final PieceStore pieces;
    private final List<BackupMessages.StoredFile> files = new ArrayList<>();
    private final Set<String> paths = new HashSet<>();

    /** The paths that were offered and are not stored yet. */
    private final Set<String> pending = new HashSet<>();

    private final AtomicLong bytes = new AtomicLong();
    private final KnownFiles known;
    private volatile boolean diskFull;
    private boolean finished;

    /** Takes ownership of the lease, unless it throws. */
    BackupWriter(SealedTarget target, BackupOwner owner, Environment environment, Lease lease) throws IOException {
        this.target = target;
        this.owner = owner;
        this.environment = environment;
        this.lease = lease;
        this.sweep = new Sweep(target, environment, lease);
        this.pieces = new PieceStore(target, new Withdrawals(target, environment), environment);
        this.known = new KnownFiles(target, environment);
        known.load(pieces);
    }

    /**
     * Adds a file.
     *
     * @param path relative, with {@code /}; each only once
     * @param length the exact length of {@code content}
     */
    public void add(String path, long length, InputStream content) throws IOException {
        add(path, "", length, content);
    }

    /**
     * Adds a file with a mark by which {@link #addKnown} finds it later. No file with other bytes may have the same mark. An empty mark is
     * not remembered.
     */
    public void add(String path, String mark, long length, InputStream content) throws IOException {
        beginFile(path);
        try {
            BackupMessages.StoredFile file = pieces.store(path, length, content);
            added(file);
            if (!mark.isEmpty()) {
                known.add(owner.history() + mark, file);
            }
        } catch (IOException e) {
            if (NoSpaceException.isBehind(e)) {
                diskFull = true;
            }
            throw e;
        }
    }

    /** Adds the content of an open file, which must not change meanwhile. */
    public void add(String path, StorageFile file) throws IOException {
        add(path, file.size(), new StorageInput(file));
    }

    /**
     * Adds a file that an earlier backup has stored with this mark, without reading it again.
     *
     * @return false if it has to be added with its bytes
     */
    public boolean addKnown(String path, String mark, long length) throws IOException {
        beginFile(path);
        BackupMessages.StoredFile same = known.reuse(owner.history() + mark, length);
        if (same == null) {
            return false;
        }
        pieces.reuse(same);
        added(same.toBuilder().setPath(path).build());
        return true;
    }

    private synchronized void beginFile(String path) {
        checkState(!finished, "the backup is finished");
        checkArgument(!paths.contains(path), "'%s' is in the backup already", path);
        pending.add(path);
    }

    private synchronized void checkComplete() {
        checkState(!finished, "the backup is finished");
        checkState(pending.isEmpty(), "the backup would lack the files %s", pending);
    }

    private synchronized void added(BackupMessages.StoredFile file) {
        checkState(paths.add(file.getPath()), "'%s' was added by two threads", file.getPath());
        pending.remove(file.getPath());
        files.add(file);
        bytes.addAndGet(file.getLength());
    }

    /**
     * Writes the closing record, which makes the backup exist durably. After a failure, the backup is either complete or absent.
     *
     * @param point the state of the cluster that the files contain
     */
    public BackupSummary finish(ClusterPoint point) throws IOException {
        checkComplete();
        try {
            long stored = pieces.newBytes();
            BackupMessages.StoredFile table = ClosingRecords.storeTable(pieces, files);
            Instant now = Instant.ofEpochMilli(environment.clock().millis());
            String id = ID_TIME.format(now) + '-' + environment.randomHex(ID_RANDOM_BYTES);
            BackupSummary summary =
                    new BackupSummary(id, now, owner.cluster(), point, files.size(), bytes.get(), stored);
            lease.require();
            known.compact();
            lease.require();
            pieces.requireUsable();
            target.put(
                    ClosingRecords.name(id),
                    ClosingRecords.encode(summary, table).toByteArray());
            requireStillUsable(id);
            finished = true;
            return summary;
        } catch (IOException e) {
            if (NoSpaceException.isBehind(e)) {
                diskFull = true;
            }
            throw e;
        }
    }

    /** Deletes the closing record again if a piece was withdrawn while it was written. See {@link Withdrawals}. */
    private void requireStillUsable(String id) throws IOException {
        boolean usable = false;
        try {
            pieces.requireUsable();
            usable = true;
        } finally {
            if (!usable) {
                target.delete(List.of(ClosingRecords.name(id)));
            }
        }
    }

    /** Releases the lease. An unfinished backup is not listed, and if it has filled the disk, its pieces are deleted. */
    @Override
    public void close() {
        try {
            if (diskFull && !finished) {
                sweep.removeUnused();
            }
        } catch (IOException e) {
            LOG.warn("cannot delete the data of an unfinished backup in {}: {}", target, e.getMessage());
        } finally {
            lease.close();
        }
    }
}
