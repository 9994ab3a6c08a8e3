package io.coffer.dataserver.index;

import static io.coffer.dataserver.index.ChunkIndex.DIRECTORY;

import io.coffer.common.io.AccessTimer;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.MountPoints;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.WatchedFileSystem;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.IndexKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the index of one disk, and moves it if the setting has changed. See docs/internals/formats/chunk-index.md. Used by one thread. */
final class IndexOpening {
    private static final Logger LOG = LoggerFactory.getLogger(IndexOpening.class);
    private static final String NEW = DIRECTORY + ".new";
    private static final String OLD = DIRECTORY + ".old";

    private final IndexPlaces places;
    private final DiskDirectory disk;
    private final FileSystem own;
    private final String name;
    private final String wanted;
    private final IndexMemory memory;
    private final RandomGenerator random;

    IndexOpening(IndexPlaces places, DiskDirectory disk, IndexMemory memory, RandomGenerator random) {
        this.places = places;
        this.disk = disk;
        this.own = watched(disk.files(), disk);
        this.name = disk.identity().disk().value().toString();
        this.wanted = places.directory().orElse("");
        this.memory = memory;
        this.random = random;
    }

    /** The calls of a long copy show that the opening does not hang. */
    static FileSystem watched(FileSystem files, DiskDirectory disk) {
        return new WatchedFileSystem(files, disk.hangWatch().calls(), new AccessTimer());
    }

    private FileSystem at(String directory) {
        return watched(places.files().apply(directory), disk);
    }

    ChunkIndex open() throws IOException {
        if (!disk.readOnly()) {
            endSwap();
        }
        IndexLink link = IndexLink.read(own);
        IndexLink found = link == null ? null : find(link);
        if (found != null) {
            if (disk.readOnly()) {
                return new ChunkIndex(table(found.directory(), IndexTable.Mode.READ));
            }
            if (places.directory().isEmpty() || wanted.equals(found.directory())) {
                if (!found.equals(link)) {
                    own.replace(IndexLink.PATH, found.encode());
                }
                return linked(found);
            }
            if (!isInUse(found.directory())) {
                moveBack(found.directory());
            }
        }
        ChunkIndex local = local();
        if (wanted.isEmpty() || disk.readOnly() || isInUse(wanted)) {
            return local;
        }
        local.close();
        return moveOut();
    }

    /** Returns the place and the stamp of the linked index, or null if it must be rebuilt. Its drive may have a new mount point. */
    private @Nullable IndexLink find(IndexLink link) throws IOException {
        for (String directory : new LinkedHashSet<>(List.of(wanted, link.directory()))) {
            try {
                IndexLink found = directory.isEmpty() ? null : match(directory, link);
                if (found != null) {
                    return found;
                }
            } catch (IOException e) {
                if (directory.equals(wanted) && wanted.equals(link.directory())) {
                    throw new IndexException(
                            IndexException.Reason.NO_DIRECTORY,
                            "the index directory %s cannot be used: %s. Mount its drive. If the drive is lost, provide an empty directory or remove the setting index-directory; the indexes are then rebuilt"
                                    .formatted(directory, e.getMessage()),
                            e);
                }
                LOG.warn("the index directory {} cannot be used: {}", directory, e.getMessage());
            }
        }
        String lack = "its index in " + link.directory() + " is missing or does not match it";
        if (disk.readOnly() && places.directory().isEmpty()) {
            throw new IOException(lack + ". 'coffer admin disk adopt' takes the disk without its index");
        }
        LOG.error("disk {}: {}, and will be rebuilt", disk.path(), lack);
        return null;
    }

    private @Nullable IndexLink match(String directory, IndexLink link) throws IOException {
        if (!mounted(directory).exists(name)) {
            return null;
        }
        try {
            IndexTable table = table(directory, IndexTable.Mode.READ);
            try (ChunkIndex index = new ChunkIndex(table)) {
                byte[] value = table.get(IndexKeys.stamp());
                if (value == null || index.counters().isEmpty()) {
                    return null;
                }
                long stamp = ByteBuffer.wrap(value).getLong();
                return stamp == link.stamp() || stamp == link.next() ? new IndexLink(directory, stamp, stamp) : null;
            }
        } catch (IndexException e) {
            requireDamage(e);
            return null;
        }
    }

    /** A copy of a disk has the same id and link as the original, whose server may be running on this host. */
    private boolean isInUse(String directory) {
        try {
            if (at(directory).exists(name)) {
                table(directory, IndexTable.Mode.WRITE_ON_FLUSH).close();
            }
        } catch (IOException e) { // The move reports any other failure.
            if (e instanceof IndexException known && known.reason() == IndexException.Reason.IN_USE) {
                LOG.warn("disk {} has its own index, because another server uses {}/{}", disk.path(), directory, name);
                return true;
            }
        }
        return false;
    }

    /** The directory is never created, because an unmounted drive looks the same. */
    private FileSystem mounted(String directory) throws IOException {
        FileSystem files = at(directory);
        Optional<String> unmounted = files.realPath("").flatMap(MountPoints::whyUnmounted);
        if (unmounted.isPresent() || !files.exists("")) {
            throw new IOException(unmounted.orElse("it does not exist"));
        }
        return files;
    }

    private void requireDamage(IndexException e) throws IndexException {
        if (e.reason() != IndexException.Reason.DAMAGED) {
            throw e;
        }
        LOG.error("disk {}: the index is damaged and will be rebuilt", disk.path(), e);
    }

    private IndexTable table(String directory, IndexTable.Mode mode) throws IndexException {
        try {
            return IndexTable.open(places.files().apply(directory), name, memory, mode);
        } catch (IndexException e) {
            throw e.in(directory);
        }
    }

    private ChunkIndex linked(IndexLink link) throws IndexException {
        return new ChunkIndex(
                new StampedTable(table(link.directory(), IndexTable.Mode.WRITE_ON_FLUSH), own, link, memory, random));
    }

    /** An index without counters was never finished, or is only a link, and is deleted. */
    private ChunkIndex local() throws IOException {
        try {
            ChunkIndex index = disk.readOnly()
                    ? ChunkIndex.openReadOnly(disk.files(), memory)
                    : ChunkIndex.open(disk.files(), memory);
            if (index.counters().isPresent()) {
                return index;
            }
            index.close();
        } catch (IndexException e) {
            requireDamage(e);
        }
        if (disk.readOnly()) {
            return ChunkIndex.inMemory();
        }
        own.deleteRecursively(DIRECTORY);
        return ChunkIndex.open(disk.files(), memory);
    }

    private ChunkIndex moveOut() throws IOException {
        long stamp = random.nextLong();
        IndexLink link = new IndexLink(wanted, stamp, stamp);
        try {
            copy(own.subdirectory(DIRECTORY), mounted(wanted), name);
            IndexTable table = table(wanted, IndexTable.Mode.WRITE_ON_FLUSH);
            try {
                StampedTable.flush(table, stamp);
            } finally {
                table.close();
            }
        } catch (IOException e) {
            LOG.error(
                    "disk {} keeps its index until the next start, because the index directory {} cannot be used: {}",
                    disk.path(),
                    wanted,
                    e.getMessage());
            discard(wanted);
            return local();
        }
        own.createDirectories(NEW);
        own.replace(NEW + "/" + IndexLink.NAME, link.encode());
        swap();
        LOG.info("disk {} has its index in {} now", disk.path(), wanted);
        return linked(link);
    }

    private void moveBack(String directory) throws IOException {
        try {
            copy(at(directory).subdirectory(name), own, NEW);
        } catch (IOException e) {
            throw new IOException("the index cannot be copied back from " + directory + ": " + e.getMessage(), e);
        }
        swap();
        discard(directory);
        LOG.info("disk {} has taken its index back from {}", disk.path(), directory);
    }

    private void discard(String directory) {
        try {
            at(directory).deleteRecursively(name);
        } catch (IOException e) {
            LOG.warn("{}/{} is unused, but cannot be deleted: {}", directory, name, e.getMessage());
        }
    }

    private void swap() throws IOException {
        own.rename(DIRECTORY, OLD);
        own.syncDirectory("");
        endSwap();
    }

    /** The new directory is complete once the old one has been renamed. */
    private void endSwap() throws IOException {
        if (own.exists(OLD) || own.exists(NEW)) {
            if (own.exists(OLD) && own.exists(NEW) && !own.exists(DIRECTORY)) {
                own.rename(NEW, DIRECTORY);
            }
            own.syncDirectory("");
            own.deleteRecursively(OLD);
            own.deleteRecursively(NEW);
        }
    }

    private static void copy(FileSystem from, FileSystem to, String directory) throws IOException {
        to.deleteRecursively(directory);
        to.createDirectories(directory);
        ByteBuffer buffer = ByteBuffer.allocate(DataserverLimits.SCAN_BUFFER_BYTES);
        for (String file : from.list("")) {
            try (StorageFile source = from.open(file, OpenMode.READ);
                    StorageFile target = to.open(directory + "/" + file, OpenMode.CREATE_NEW)) {
                for (long at = 0; source.read(buffer.clear(), at) > 0; at += buffer.limit()) {
                    target.write(buffer.flip(), at);
                }
                target.sync();
            }
        }
        to.syncDirectory(directory);
    }
}
