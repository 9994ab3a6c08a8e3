package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.UploadRoom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, reads, writes and stores files. A write changes the file's {@link Draft}, and a commit returns only when the bucket has that. A draft that
 * outlasts its writers waits in the {@link Backlog}. It is dropped only if its file is deleted, or together with its node, which fails every later
 * commit. Thread-safe; blocks.
 */
final class Contents {
    private static final Logger LOG = LoggerFactory.getLogger(Contents.class);

    /** An open file. */
    record Handle(Inode file, boolean writes) {}

    private final Tree tree;
    private final NodeTable table;
    private final Path spool;
    private final Blocks blocks;
    private final Backlog backlog;
    final ShareMetrics metrics;
    final Writers writers = new Writers();

    Contents(Tree tree, NodeTable table, Path spool) throws IOException {
        this.tree = tree;
        this.table = table;
        this.spool = spool;
        this.blocks = new Blocks(tree.ticker);
        this.metrics = new ShareMetrics(tree.shareNames(), spool);
        this.backlog = new Backlog(table, spool, metrics);
        for (Map.Entry<Long, NodeTable.Changes> left : backlog.recover().entrySet()) {
            resume(left.getKey(), left.getValue());
        }
    }

    private void resume(long id, NodeTable.Changes changes) throws IOException {
        Inode file = tree.load(id).orElse(null);
        if (file == null) {
            backlog.setAside(
                    "'" + table.get(id).map(NodeTable.Row::name).orElse("") + "', whose share or folder is gone,",
                    changes);
            table.removeWaiting(id);
            return;
        }
        Draft draft = new Draft(
                file, table, blocks, Spool.open(spool.resolve(changes.spool())), new UploadRoom(file.export.folders()));
        draft.resume(changes);
        writers.resume(file, draft);
        if (!file.isStored()) {
            tree.publish(file);
        }
        backlog.add(file, draft);
    }

    /** Tries once to store each file of the backlog. */
    void retry() {
        for (Inode file : backlog.files()) {
            try (Held _ = Held.node(file)) {
                if (file.draft == null) {
                    backlog.remove(file);
                } else {
                    storeWaiting(file);
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("share {}: the next attempt for '{}' has failed", file.export.name(), file.path(), e);
            }
        }
    }

    /** A waiting draft is stored before its locked file changes again, so that no later failure can drop it. */
    private void storeWaiting(Inode file) throws IOException {
        Draft draft = file.draft;
        if (draft != null && draft.isWaiting()) {
            file.requireWritable();
            commit(file);
            LOG.info("share {}: the changes of '{}' are stored now", file.export.name(), file.path());
        }
    }

    Handle open(Inode file, boolean writes) throws IOException {
        // No read of an empty file reaches the store, and listings show some of Swift's large objects as empty.
        if (!(file.attributes.size() == 0 ? tree.verify(file, true) : tree.isCurrent(file))) {
            throw Inode.stale();
        }
        if (writes) {
            file.requireWritable();
        }
        return hold(file, writes);
    }

    Handle hold(Inode file, boolean writes) {
        file.handles.incrementAndGet();
        file.writers.addAndGet(writes ? 1 : 0);
        return new Handle(file, writes);
    }

    /** Returns fewer bytes only at the end of the file. */
    ByteBuffer read(Inode file, long offset, int length) throws IOException {
        ByteBuffer bytes = readNewest(file, offset, length);
        metrics.of(file).read().add(bytes.remaining());
        return bytes;
    }

    private ByteBuffer readNewest(Inode file, long offset, int length) throws IOException {
        if (file.draft == null && !file.gone) {
            try {
                return readStored(file, offset, length);
            } catch (FileException e) {
                // The mount itself may just have stored or renamed the file.
                if (!isConflict(e)) {
                    throw e;
                }
            }
        }
        try (Held _ = Held.node(file)) {
            file.requireAlive();
            Draft draft = file.draft;
            if (draft == null) {
                return readStored(file, offset, length);
            }
            ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(draft.size() - offset, 0, length));
            draft.read(offset, bytes);
            return bytes.flip();
        } catch (FileException e) {
            if (!isConflict(e)) {
                throw e;
            }
            tree.verify(file);
            throw Inode.stale();
        }
    }

    private ByteBuffer readStored(Inode file, long offset, int length) throws FileException {
        Version version = file.version();
        ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(version.size() - offset, 0, length));
        blocks.read(version, offset, bytes);
        return bytes.flip();
    }

    private static boolean isConflict(FileException failure) {
        return failure.reason() == Reason.CHANGED || failure.reason() == Reason.NOT_FOUND;
    }

    /**
     * Windows announces the length of a copy, and ignores the result of a close. So the last missing write stores the file, and reports a failure.
     *
     * @param checked whether the write must get the refusal that the commit would get, because the client may ignore that one
     */
    void write(Inode file, long offset, ByteBuffer data, boolean checked) throws IOException {
        try (Held _ = Held.node(file)) {
            storeWaiting(file);
            boolean wasClean = file.draft == null;
            requireNoLostTruncation(file);
            if (checked) {
                requireNoLostChanges(file);
            }
            Draft draft = draft(file);
            int length = data.remaining();
            if (checked) {
                requireRoom(file, draft, wasClean, offset, offset + length);
                recordChanges(file);
            }
            draft.write(offset, data);
            metrics.of(file).written().add(length);
            file.attributes = file.attributes.withTimes(tree.now(), tree.now());
            if (draft.hasBecomeComplete()) {
                commit(file);
            }
        } catch (FileException e) {
            throw isConflict(e) ? Inode.stale() : e;
        }
    }

    /** @param atOnce whether the new length must be in the bucket when this returns */
    void truncate(Inode file, long length, boolean atOnce) throws IOException {
        try (Held _ = Held.node(file)) {
            file.requireWritable();
            storeWaiting(file);
            boolean wasClean = file.draft == null;
            Attributes before = file.attributes;
            if (wasClean && length == 0 && before.size() == 0) {
                table.removeChanges(file.id);
            }
            if (wasClean && length == before.size()) {
                return;
            }
            if (length > 0) {
                requireNoLostTruncation(file);
                if (!atOnce) {
                    requireNoLostChanges(file);
                }
            }
            Draft draft = draft(file);
            boolean done = false;
            try {
                draft.truncate(length);
                if (!atOnce) {
                    requireRoom(file, draft, wasClean, length, length);
                    recordChanges(file);
                    if (length == 0 && before.size() > 0) {
                        table.addTruncation(file.parentId(), file.place.name(), before.etag());
                    }
                }
                file.attributes = before.withTimes(tree.now(), tree.now());
                if (atOnce) {
                    commit(file);
                }
                done = true;
            } finally {
                // A truncation that has failed must not take effect with a later commit.
                if (wasClean && file.draft != null && !done) {
                    file.attributes = before;
                    file.draft = null;
                    draft.close();
                }
            }
        }
    }

    /**
     * Checks that the store would accept a write. A refusal drops the earlier changes too, because the close would
     * otherwise replace the old file with a partial file.
     */
    private void requireRoom(Inode file, Draft draft, boolean wasClean, long start, long end) throws IOException {
        try {
            draft.requireRoom(start, end);
        } catch (FileException e) {
            countFailure(file, e);
            if (wasClean) {
                file.draft = null;
                draft.close();
            } else {
                lose(file);
            }
            throw isConflict(e) ? Inode.stale() : e;
        }
    }

    /**
     * Refuses a write to a file whose truncation was lost. The client that emptied the file would otherwise add its
     * bytes to the old content.
     */
    private void requireNoLostTruncation(Inode file) throws IOException {
        if (file.draft == null && table.hasTruncation(file.parentId(), file.place.name(), file.attributes.etag())) {
            throw new FileException(
                    Reason.FAILED,
                    "The replacement of '" + file.path()
                            + "' broke off. Write the whole file again, or rename it to change its old content.");
        }
    }

    /** A new file needs no record, because it vanishes with its changes. */
    private void recordChanges(Inode file) throws IOException {
        if (file.isStored()) {
            table.addChanges(file.id);
        }
    }

    /**
     * Linux's SMB client opens its files again after a crash of the gateway, and continues as if its earlier writes
     * were there. Retiring the node fails every handle that is open now, but no later open.
     */
    void requireNoLostChanges(Inode file) throws IOException {
        try (Held _ = Held.node(file)) {
            if (file.draft == null && table.hasChanges(file.id)) {
                lose(file);
                throw Inode.stale();
            }
        }
    }

    /** Lets a file's name be changed in place again, after its object was replaced, renamed or deleted. */
    void forgetLosses(Inode file) throws IOException {
        table.removeTruncation(file.parentId(), file.place.name());
        table.removeChanges(file.id);
    }

    void setModified(Inode node, Instant time) throws IOException {
        node.requireWritable();
        tree.touch(node, time);
    }

    /** The draft of a locked file. */
    private Draft draft(Inode file) throws IOException {
        if (file.draft == null && tree.inodes.isOutdated(file) && !tree.verify(file)) {
            throw Inode.stale();
        }
        file.requireWritable();
        Draft draft = file.draft;
        return draft != null ? draft : newDraft(file, new UploadRoom(file.export.folders()));
    }

    /** Gives a locked file its draft. */
    Draft newDraft(Inode file, UploadRoom room) throws IOException {
        Draft draft = new Draft(file, table, blocks, Spool.create(spool), room);
        try {
            writers.begin(file, draft);
        } catch (FileException e) {
            draft.close();
            throw e;
        }
        return draft;
    }

    /** When this returns, the bucket has every write that was acknowledged before, unless a client has deleted the file. */
    void commit(Inode file) throws IOException {
        try (Held _ = Held.node(file)) {
            if (file.lost) {
                throw Inode.stale();
            }
            Draft draft = file.draft;
            if (draft != null) {
                file.attributes = file.attributes.withContent(store(file, draft), draft.size());
                file.draft = null;
                draft.close();
                forgetLosses(file);
                tree.publish(file);
                backlog.remove(file);
            }
        }
    }

    private String store(Inode file, Draft draft) throws IOException {
        try {
            String etag = draft.store();
            metrics.of(file).stored().increment();
            return etag;
        } catch (IOException | RuntimeException e) {
            countFailure(file, e);
            if (!(e instanceof FileException refused && isConflict(refused))) {
                throw e;
            }
            FileEntry present = file.export.folders().findName(file.path()).orElse(null);
            if (file.isStored() ? file.matches(present) : present == null) {
                throw new FileException(
                        Reason.FAILED,
                        "Another client has changed the attributes of the file, or has aborted its upload.");
            }
            if (draft.isWaiting() || table.hasChanges(file.id)) {
                backlog.setAside(
                        "'" + file.path() + "' in the share " + file.export.name()
                                + ", which another client has replaced or deleted,",
                        draft.record());
            }
            lose(file);
            backlog.remove(file);
            throw Inode.stale();
        }
    }

    private void countFailure(Inode file, Exception failure) {
        metrics.of(file).failed().increment();
        LOG.warn("share {}: '{}' cannot be stored: {}", file.export.name(), file.path(), failure.getMessage());
    }

    /** Commits for a close. If that fails for the last writer, its changes are durable in the backlog before the client can go on. */
    void flush(Handle handle) throws IOException {
        if (handle.writes()) {
            try {
                commit(handle.file());
            } catch (IOException | RuntimeException e) {
                if (e instanceof FileException refused
                        && (refused.reason() == Reason.DENIED || refused.reason() == Reason.QUOTA)) {
                    dropChangesByNfs(handle.file());
                }
                keepChanges(handle.file(), 1);
                throw e;
            }
        }
    }

    /**
     * Drops the changes of an NFS client if the store has refused them at the last close. The client reports the
     * refusal to its program, so those changes must not take effect later. Changes by SMB are kept; they are recorded
     * in the node table, or belong to a new file.
     */
    private void dropChangesByNfs(Inode file) throws IOException {
        try (Held _ = Held.node(file)) {
            Draft draft = file.draft;
            boolean isLastClose = file.writers.get() == 1 && draft != null && !draft.isWaiting();
            if (isLastClose && file.isStored() && !table.hasChanges(file.id)) {
                lose(file);
            }
        }
    }

    /**
     * Closes a handle. The kernel has already asked for a commit, so changes that remain after the last writer could
     * not be stored, and go to the backlog.
     */
    void release(Handle handle) throws IOException {
        Inode file = handle.file();
        file.handles.decrementAndGet();
        if (handle.writes() && file.writers.decrementAndGet() == 0) {
            keepChanges(file, 0);
        }
    }

    private void keepChanges(Inode file, int writers) throws IOException {
        try (Held _ = Held.node(file)) {
            Draft draft = file.draft;
            if (file.writers.get() == writers && draft != null && !draft.isWaiting()) {
                backlog.add(file, draft);
            }
        }
    }

    private void lose(Inode file) throws IOException {
        LOG.error(
                "share {}: the changes of '{}' could not be stored, and are dropped", file.export.name(), file.path());
        metrics.of(file).dropped().increment();
        file.lost = true;
        tree.retire(file, null);
        tree.forgetListing(file.place.parent());
    }
}
