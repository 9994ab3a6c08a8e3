package io.coffer.common.io.model;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A file or a directory of a {@link HardDisk}. */
final class Inode {
    final boolean directory;

    /** The block that holds this inode. */
    final long address;

    final FilePages pages;
    final SparseBytes bytes = new SparseBytes();
    final TreeMap<String, Name> names = new TreeMap<>();
    final List<Long> nameBlocks = new ArrayList<>();
    long size;

    /** An entry of a directory, and the block that holds it. */
    record Name(Inode inode, long address) {}

    Inode(HardDisk disk, boolean directory) {
        this.directory = directory;
        this.address = disk.allocateInode();
        this.pages = new FilePages(disk);
        pages.metadataChanged();
    }
}
