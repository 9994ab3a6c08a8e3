package io.coffer.deploy.mount;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.Arrays;

/** One request of the kernel, with the layouts of the C structures in it and in its reply. Used by one thread. */
final class Request implements AutoCloseable {
    private static final boolean ARM = System.getProperty("os.arch").equals("aarch64");

    // struct stat
    private static final int STAT_BYTES = ARM ? 128 : 144;
    private static final int INODE = 8;
    private static final int MODE = ARM ? 16 : 24;
    private static final int LINKS = ARM ? 20 : 16;
    private static final int USER = MODE + (ARM ? 8 : 4);
    private static final int SIZE = 48;
    private static final int BLOCK_SIZE = 56;
    private static final int BLOCKS = 64;
    private static final int ACCESSED = 72;
    private static final int MODIFIED = 88;
    private static final int CHANGED = 104;

    // struct fuse_entry_param
    private static final int ENTRY_STAT = 16;
    private static final int ENTRY_TIMEOUT = ENTRY_STAT + STAT_BYTES + Double.BYTES;

    // struct fuse_file_info
    private static final int OPTIONS = 4;
    private static final int HANDLE = 16;
    private static final int DIRECT_IO = 2;

    private static final int STATVFS_BYTES = 112;
    private static final int FOLDER_MODE = 0040777;
    private static final int FILE_MODE = 0100666;
    private static final int IO_BYTES = 1 << 20;

    /** The kernel keeps the names of folders for this long. It keeps neither those of files nor any attributes. */
    static final double FOLDER_SECONDS = 1;

    /** A bucket has no size, and clients refuse to copy more than the free space. */
    private static final long CLAIMED_BYTES = 1L << 50;

    /**
     * A file or folder in a reply.
     *
     * @param kept whether the kernel may keep its name
     */
    record Entry(long id, long inode, Attributes attributes, boolean kept) {}

    private final Native c;
    private final long[] arguments;
    private final Arena arena = Arena.ofConfined();

    /** @param arguments the request's address, the id of its node, and those of the operation */
    Request(Native c, long[] arguments) {
        this.c = c;
        this.arguments = arguments;
    }

    long id() {
        return arguments[1];
    }

    long number(int index) {
        return arguments[index];
    }

    String name(int index) throws CharacterCodingException {
        return c.text(arguments[index]);
    }

    ByteBuffer bytes(int index) {
        return Native.at(arguments[index], arguments[index + 1]).asByteBuffer();
    }

    int user() {
        return Native.at(c.call("fuse_req_ctx", arguments[0]), Integer.BYTES).get(JAVA_INT, 0);
    }

    long size(int stat) {
        return Native.at(arguments[stat], STAT_BYTES).get(JAVA_LONG, SIZE);
    }

    Instant modified(int stat) {
        MemorySegment fields = Native.at(arguments[stat], STAT_BYTES);
        return Instant.ofEpochSecond(fields.get(JAVA_LONG, MODIFIED), fields.get(JAVA_LONG, MODIFIED + Long.BYTES));
    }

    int openFlags(int fileInfo) {
        return fileInfo(fileInfo).get(JAVA_INT, 0);
    }

    long handle(int fileInfo) {
        return fileInfo(fileInfo).get(JAVA_LONG, HANDLE);
    }

    private MemorySegment fileInfo(int index) {
        return Native.at(arguments[index], HANDLE + Long.BYTES);
    }

    /** @param errno 0 for success */
    void reply(int errno) {
        c.call("fuse_reply_err", arguments[0], errno);
    }

    void replyAttributes(Entry entry) {
        c.call("fuse_reply_attr", arguments[0], struct(entry).address() + ENTRY_STAT);
    }

    void replyEntry(Entry entry) {
        c.call("fuse_reply_entry", arguments[0], struct(entry).address());
    }

    void replyOpened(int fileInfo, long handle) {
        c.call("fuse_reply_open", arguments[0], opened(fileInfo, handle));
    }

    void replyCreated(Entry entry, int fileInfo, long handle) {
        c.call("fuse_reply_create", arguments[0], struct(entry).address(), opened(fileInfo, handle));
    }

    /** The page cache is bypassed, so that the error of each write reaches its sender. */
    private long opened(int index, long handle) {
        MemorySegment info = fileInfo(index);
        info.set(JAVA_LONG, HANDLE, handle);
        info.set(JAVA_INT, OPTIONS, info.get(JAVA_INT, OPTIONS) | DIRECT_IO);
        return info.address();
    }

    void replyWritten(long count) {
        c.call("fuse_reply_write", arguments[0], count);
    }

    void replyBytes(ByteBuffer bytes) {
        MemorySegment copy =
                arena.allocateFrom(JAVA_BYTE, MemorySegment.ofBuffer(bytes), JAVA_BYTE, 0, bytes.remaining());
        c.call("fuse_reply_buf", arguments[0], copy.address(), copy.byteSize());
    }

    void replySpace() {
        long unit = 4096;
        long count = CLAIMED_BYTES / unit;
        // Two block sizes; all, free and available blocks; the same for files; an id, flags, and the longest name.
        long[] fields = {unit, unit, count, count, count, count, count, count, 0, 0, Listing.MAX_NAME_BYTES};
        c.call(
                "fuse_reply_statfs",
                arguments[0],
                arena.allocateFrom(JAVA_LONG, Arrays.copyOf(fields, STATVFS_BYTES / Long.BYTES))
                        .address());
    }

    private MemorySegment struct(Entry given) {
        Attributes attributes = given.attributes();
        MemorySegment entry = arena.allocate(ENTRY_TIMEOUT + Double.BYTES, Long.BYTES);
        entry.set(JAVA_LONG, 0, given.id());
        entry.set(JAVA_DOUBLE, ENTRY_TIMEOUT, given.kept() ? FOLDER_SECONDS : 0);
        MemorySegment stat = entry.asSlice(ENTRY_STAT);
        identify(stat, given.inode(), attributes.folder());
        stat.set(JAVA_INT, LINKS, 1);
        stat.set(JAVA_INT, USER, Mount.OWNER);
        stat.set(JAVA_INT, USER + Integer.BYTES, Mount.OWNER);
        stat.set(JAVA_LONG, SIZE, attributes.size());
        stat.set(JAVA_INT, BLOCK_SIZE, IO_BYTES);
        stat.set(JAVA_LONG, BLOCKS, Math.ceilDiv(attributes.size(), 512));
        setTime(stat, ACCESSED, attributes.modified());
        setTime(stat, MODIFIED, attributes.modified());
        setTime(stat, CHANGED, attributes.changed());
        return entry;
    }

    private static void identify(MemorySegment stat, long id, boolean folder) {
        stat.set(JAVA_LONG, INODE, id);
        stat.set(JAVA_INT, MODE, folder ? FOLDER_MODE : FILE_MODE);
    }

    private static void setTime(MemorySegment stat, int offset, Instant time) {
        stat.set(JAVA_LONG, offset, time.getEpochSecond());
        stat.set(JAVA_LONG, offset + Long.BYTES, time.getNano());
    }

    Entries entries(long capacity) {
        return new Entries(capacity);
    }

    /** The reply to a listing. */
    final class Entries {
        private final MemorySegment stat = arena.allocate(STAT_BYTES, Long.BYTES);
        private final MemorySegment buffer;
        private long used;

        private Entries(long capacity) {
            buffer = arena.allocate(capacity, Long.BYTES);
        }

        /** Returns false if the reply is full. */
        boolean add(String name, long id, boolean folder, long position) {
            identify(stat, id, folder);
            long free = buffer.byteSize() - used;
            long needed = c.call(
                    "fuse_add_direntry",
                    arguments[0],
                    buffer.address() + used,
                    free,
                    arena.allocateFrom(name).address(),
                    stat.address(),
                    position);
            used += needed <= free ? needed : 0;
            return needed <= free;
        }

        void reply() {
            c.call("fuse_reply_buf", arguments[0], buffer.address(), used);
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
