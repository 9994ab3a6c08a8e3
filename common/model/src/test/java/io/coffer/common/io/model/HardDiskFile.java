package io.coffer.common.io.model;

import static io.coffer.common.io.model.Drive.PAGE;

import io.coffer.common.io.ReadOnlyException;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** An open file of a {@link HardDisk}. */
final class HardDiskFile implements StorageFile {
    private final HardDisk disk;
    private final HardDiskFiles mount;
    private final Inode inode;
    private final FilePages pages;
    private final KernelReadAhead readAhead;
    private final boolean writable;
    private boolean closed;

    HardDiskFile(HardDisk disk, HardDiskFiles mount, Inode inode, boolean writable) {
        this.disk = disk;
        this.mount = mount;
        this.inode = inode;
        this.pages = inode.pages;
        this.readAhead = new KernelReadAhead(pages, disk.readAheadPages);
        this.writable = writable;
    }

    private static int floor(long position) {
        return Math.toIntExact(position / PAGE);
    }

    private static int ceiling(long position) {
        return floor(position + PAGE - 1);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requireOpen();
        int count = Math.clamp(inode.size - position, 0, target.remaining());
        if (count == 0) {
            return target.hasRemaining() ? -1 : 0;
        }
        readAhead.read(floor(position), ceiling(position + count), ceiling(inode.size));
        disk.cache.touched(pages, floor(position), ceiling(position + count));
        inode.bytes.read(target, position, count);
        return count;
    }

    @Override
    public void prepareCachedReads() {
        readAhead.turnOff();
    }

    @Override
    public boolean readCached(ByteBuffer target, long position) throws IOException {
        requireOpen();
        long end = position + target.remaining();
        return target.isDirect()
                && end <= inode.size
                && IntStream.range(floor(position), ceiling(end))
                        .allMatch(page -> pages.isCached(page) && pages.arrival(page) == null)
                && read(target, position) >= 0;
    }

    @Override
    public void dropCache() throws IOException {
        requireOpen();
        pages.writeBack();
        pages.drop(0, Integer.MAX_VALUE);
    }

    @Override
    public void prefetch(long position, long length) throws IOException {
        requireOpen();
        pages.fetch(floor(position), ceiling(Math.min(position + length, inode.size)), -1);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        requireWritable();
        long end = position + source.remaining();
        if (end > position) {
            readPartialPage(position);
            readPartialPage(end);
            inode.bytes.write(source, position);
            grow(end);
            pages.writeCached(floor(position), ceiling(end));
        }
    }

    private void readPartialPage(long edge) {
        if (edge % PAGE != 0) {
            pages.fetch(floor(edge), ceiling(edge), -1);
            Optional.ofNullable(pages.arrival(floor(edge))).ifPresent(CompletableFuture::join);
        }
    }

    @Override
    public void writeUncached(ByteBuffer source, long position) throws IOException {
        long end = position + source.remaining();
        if (!source.isDirect()
                || end == position
                || (source.alignmentOffset(source.position(), PAGE) | position | end) % PAGE != 0) {
            write(source, position);
            return;
        }
        requireWritable();
        pages.writeDirect(floor(position), floor(end));
        requireWritable();
        inode.bytes.write(source, position);
        grow(end);
    }

    private void grow(long size) {
        if (size > inode.size) {
            inode.size = size;
            pages.metadataChanged();
        }
    }

    @Override
    public void sync() throws IOException {
        requireOpen();
        pages.sync();
        mount.requireMounted();
    }

    @Override
    public long size() throws IOException {
        requireOpen();
        return inode.size;
    }

    @Override
    public void truncate(long size) throws IOException {
        requireWritable();
        inode.bytes.clear(size, Math.max(size, inode.size));
        pages.free(ceiling(size), Integer.MAX_VALUE);
        inode.size = size;
    }

    @Override
    public void allocate(long position, long length) throws IOException {
        requireWritable();
        if (length > 0) {
            pages.allocate(floor(position), ceiling(position + length));
            grow(position + length);
        }
    }

    @Override
    public void punchHole(long position, long length) throws IOException {
        requireWritable();
        inode.bytes.clear(position, position + length);
        pages.free(ceiling(position), floor(position + length));
    }

    @Override
    public boolean supportsPunchHole() {
        return true;
    }

    @Override
    public void close() {
        closed = true;
    }

    private void requireWritable() throws IOException {
        requireOpen();
        if (!writable) {
            throw new ReadOnlyException("the file is open for reading only");
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        mount.requireMounted();
    }
}
