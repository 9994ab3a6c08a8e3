package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * A file or folder with an id, which is what NFS handles and open files refer to. A file stands for one content of its object and for the changes
 * that the mount makes to it. When another client replaces the object, the node is gone and the name gets a new one, so no handle sees two versions.
 *
 * <p>Fields are read without a lock. A file's lock guards their changes, and is held during its uploads. A folder's lock guards its listing and the
 * names in it, and is taken last.
 */
final class Inode {
    /** @param parent null for the top folder of a share */
    record Place(@Nullable Inode parent, String name) {}

    final long id;
    final Export export;

    /** Shared by all nodes of a share. Renaming a folder takes it exclusively, because that changes the keys of other nodes. */
    final ReadWriteLock paths;

    final Lock lock = new ReentrantLock();
    final AtomicInteger handles = new AtomicInteger();
    final AtomicInteger writers = new AtomicInteger();

    volatile Place place;
    volatile Attributes attributes;
    volatile @Nullable Draft draft;
    volatile @Nullable Listing listing;

    /** The {@link Ticker}'s time at which the bucket last agreed with this node; null if that is unknown. */
    volatile @Nullable Long confirmedNanos;

    /** The last number that {@link Inodes} has given it. */
    volatile long inode;

    /** Whether the store has accepted a change of it through its export. */
    volatile boolean storedHere;

    volatile boolean gone;

    /** Whether acknowledged writes were dropped, which every later commit must report. */
    volatile boolean lost;

    Inode(long id, Export export, Place place, Attributes attributes) {
        Inode parent = place.parent();
        this.id = id;
        this.inode = id;
        this.export = export;
        this.paths = parent == null ? new ReentrantReadWriteLock() : parent.paths;
        this.place = place;
        this.attributes = attributes;
    }

    boolean isFolder() {
        return attributes.folder();
    }

    boolean isStored() {
        return isFolder() || !attributes.etag().isEmpty();
    }

    long parentId() {
        Inode parent = place.parent();
        return parent == null ? Tree.ROOT : parent.id;
    }

    String path() {
        Place now = place;
        return now.parent() == null ? export.prefix() : now.parent().pathOf(now.name());
    }

    String pathOf(String name) {
        String path = path();
        return path.isEmpty() ? name : path + "/" + name;
    }

    Version version() {
        Attributes now = attributes;
        return new Version(export.folders(), path(), now.etag(), now.size());
    }

    FileEntry entry() {
        Attributes now = attributes;
        return new FileEntry(place.name(), now.folder(), now.size(), now.modified(), now.etag());
    }

    NodeTable.Row row() {
        return new NodeTable.Row(parentId(), place.name(), attributes);
    }

    boolean matches(@Nullable FileEntry entry) {
        return entry != null
                && entry.folder() == isFolder()
                && (isFolder() || entry.etag().equals(attributes.etag()));
    }

    void requireAlive() throws FileException {
        if (gone) {
            throw stale();
        }
    }

    void requireOpenTo(int user) throws FileException {
        if (export.isView() && user != export.user()) {
            throw new FileException(Reason.DENIED, "The folder is that of another user.");
        }
    }

    void requireWritable() throws FileException {
        requireAlive();
        if (export.readOnly()) {
            throw new FileException(Reason.DENIED, "The share is read-only.");
        }
    }

    static FileException stale() {
        return new FileException(
                Reason.CHANGED, "The file was replaced or deleted, or its changes could not be stored.");
    }
}
