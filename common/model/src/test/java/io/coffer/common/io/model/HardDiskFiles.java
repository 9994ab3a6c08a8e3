package io.coffer.common.io.model;

import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.Destruction;
import io.coffer.common.io.FileExistsException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.StoragePaths;
import io.coffer.common.io.fault.SubdirectoryFileSystem;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The directories of a {@link HardDisk}, from one start of its machine until the next crash. */
final class HardDiskFiles implements FileSystem {
    private static final int NAMES_PER_BLOCK = 128;

    private final HardDisk disk;
    private final Inode root;
    private final Set<String> locked = new HashSet<>();
    private boolean mounted = true;

    HardDiskFiles(HardDisk disk, Inode root) {
        this.disk = disk;
        this.root = root;
    }

    HardDiskFiles remount() {
        mounted = false;
        return new HardDiskFiles(disk, root);
    }

    void requireMounted() throws IOException {
        if (!mounted) {
            throw new IOException("the machine has crashed");
        }
    }

    private @Nullable Inode find(String path) throws IOException {
        requireMounted();
        if (path.isEmpty()) {
            return root;
        }
        Inode parent = find(StoragePaths.parent(path));
        Inode.Name name = parent == null ? null : parent.names.get(name(path));
        if (name == null) {
            return null;
        }
        disk.readMetadata(name.address(), 1);
        disk.readMetadata(name.inode().address, HardDisk.INODE_CLUSTER_PAGES);
        return name.inode();
    }

    private Inode require(String path) throws IOException {
        Inode inode = find(path);
        if (inode == null) {
            throw new FileNotFoundException(path);
        }
        return inode;
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private void link(String path, Inode inode) throws IOException {
        Inode parent = require(StoragePaths.parent(path));
        if (parent.names.size() >= parent.nameBlocks.size() * NAMES_PER_BLOCK) {
            parent.nameBlocks.add(disk.allocateMetadata(1));
        }
        Inode.Name replaced = parent.names.put(name(path), new Inode.Name(inode, parent.nameBlocks.getLast()));
        if (replaced != null) {
            replaced.inode().pages.free(0, Integer.MAX_VALUE);
        }
        parent.pages.metadataChanged();
    }

    private Inode unlink(String path) throws IOException {
        Inode inode = require(path);
        Inode parent = require(StoragePaths.parent(path));
        parent.names.remove(name(path));
        parent.pages.metadataChanged();
        return inode;
    }

    @Override
    public StorageFile open(String path, OpenMode mode) throws IOException {
        StoragePaths.requireBelowRoot(path);
        Inode inode = mode == OpenMode.READ || mode == OpenMode.READ_WRITE ? require(path) : find(path);
        if (inode == null) {
            inode = new Inode(disk, false);
            link(path, inode);
        } else if (mode == OpenMode.CREATE_NEW) {
            throw new FileExistsException(path);
        } else if (inode.directory) {
            throw new IOException(path + " is a directory");
        }
        return new HardDiskFile(disk, this, inode, mode.writable());
    }

    @Override
    public boolean exists(String path) throws IOException {
        return find(path) != null;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Inode inode = require(directory);
        List.copyOf(inode.nameBlocks).forEach(block -> disk.readMetadata(block, 1));
        return List.copyOf(inode.names.keySet());
    }

    @Override
    public void createDirectories(String path) throws IOException {
        if (!exists(path)) {
            createDirectories(StoragePaths.parent(path));
            link(path, new Inode(disk, true));
            syncDirectory(StoragePaths.parent(path));
        }
    }

    @Override
    public void delete(String path) throws IOException {
        if (!require(path).names.isEmpty()) {
            throw new IOException(path + " is a directory that isn't empty");
        }
        unlink(path).pages.free(0, Integer.MAX_VALUE);
    }

    @Override
    public void deleteRecursively(String path) throws IOException {
        if (exists(path)) {
            for (String name : list(path)) {
                deleteRecursively(StoragePaths.join(path, name));
            }
            delete(path);
        }
    }

    @Override
    public void destroy(String path) throws IOException {
        Destruction.destroy(this, path, entry -> {
            Inode inode = find(entry);
            if (inode == null) {
                return Destruction.Entry.ABSENT;
            }
            return inode.directory ? Destruction.Entry.DIRECTORY : Destruction.Entry.FILE;
        });
    }

    @Override
    public void rename(String from, String to) throws IOException {
        require(StoragePaths.parent(to));
        link(to, unlink(from));
    }

    @Override
    public void syncDirectory(String path) throws IOException {
        require(path).pages.sync();
    }

    @Override
    public Lock lock(String path) throws IOException {
        open(path, OpenMode.CREATE).close();
        if (!locked.add(path)) {
            throw new AlreadyLockedException(path);
        }
        return () -> locked.remove(path);
    }

    @Override
    public Space space() throws IOException {
        requireMounted();
        return new Space(HardDiskModel.CAPACITY_BYTES, Math.max(0, HardDiskModel.CAPACITY_BYTES - disk.usedBytes()));
    }

    @Override
    public FileSystem subdirectory(String path) {
        return new SubdirectoryFileSystem(this, path);
    }

    @Override
    public Optional<String> realPath(String path) {
        return Optional.empty();
    }
}
