package io.coffer.metaserver.consensus;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.function.CheckedConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a group's log in another directory, in Ratis' own form: opened there, it is a log like any other.
 *
 * <p>Entries are appended in their order, and are on the disk when {@link #sync} has returned. At every moment the disk holds all entries of
 * earlier syncs. Used by one thread at a time.
 */
final class LogCopy implements Closeable {
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final byte[] ZEROS = new byte[1 << 20];

    /** Bytes that are gathered before they are written. */
    private static final int BUFFER_BYTES = 1 << 20;

    private final FileSystem directory;
    private final RaftSettings settings;
    private final ByteArrayOutputStream gathered = new ByteArrayOutputStream();

    /** Closed segments, the oldest first. */
    private final List<Segment> closed = new ArrayList<>();

    /** The open segment; null for none. */
    private @Nullable StorageFile file;

    /** The first entry of the open segment. */
    private long first;

    /** Behind the last byte written to it, and behind the last one that is allocated. */
    private long end;

    private long allocated;

    private @Nullable LogEntryProto last;
    private long next;

    /** A log segment. For an open one, {@code last} is {@link Long#MAX_VALUE}. */
    record Segment(String name, long first, long last) {}

    private LogCopy(FileSystem directory, RaftSettings settings) {
        this.directory = directory;
        this.settings = settings;
    }

    /** Deletes the log in a directory, and begins an empty one. */
    static LogCopy empty(FileSystem directory, RaftSettings settings) throws IOException {
        directory.createDirectories("");
        LogCopy copy = new LogCopy(directory, settings);
        copy.restart(0);
        return copy;
    }

    /** Opens what there is of a log, to go on behind its last good entry. */
    static LogCopy open(FileSystem directory, RaftSettings settings) throws IOException {
        LogCopy copy = new LogCopy(directory, settings);
        directory.createDirectories("");
        copy.closed.addAll(segments(directory));
        while (copy.file == null && !copy.closed.isEmpty()) {
            copy.reopen(copy.closed.removeLast());
        }
        long expected = copy.first;
        for (Segment segment : copy.closed.reversed()) {
            if (segment.last() + 1 != expected) {
                copy.close();
                throw new IOException("its log has a gap before entry " + expected);
            }
            expected = segment.first();
        }
        return copy;
    }

    static List<Segment> segments(FileSystem directory) throws IOException {
        List<Segment> found = new ArrayList<>();
        for (String name : directory.list("")) {
            Matcher matcher = CLOSED.matcher(name);
            if (matcher.matches()) {
                found.add(new Segment(name, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))));
            } else if (name.startsWith(LogTail.OPEN_SEGMENT_PREFIX)) {
                found.add(new Segment(name, LogTail.firstEntry(name), Long.MAX_VALUE));
            }
        }
        found.sort(Comparator.comparingLong(Segment::first));
        return found;
    }

    /** Goes on with a segment behind its last good entry; deletes it if it has none. */
    private void reopen(Segment segment) throws IOException {
        byte[] content = contentOf(directory, segment);
        int good = SegmentedRaftLogFormat.getHeaderLength();
        for (int behind; (behind = LogTail.recordEnd(content, good)) > 0; good = behind) {
            LogEntryProto entry = LogTail.entry(content, good, behind);
            last = entry;
            next = entry.getIndex() + 1;
        }
        if (last == null) {
            directory.delete(segment.name());
            directory.syncDirectory("");
            return;
        }
        String open = LogTail.OPEN_SEGMENT_PREFIX + segment.first();
        if (!segment.name().equals(open)) {
            directory.rename(segment.name(), open);
        }
        first = segment.first();
        StorageFile reopened = directory.open(open, OpenMode.READ_WRITE);
        file = reopened;
        // Written once more: after a failed sync, or the end of a process, only the system's cache may have it.
        reopened.write(ByteBuffer.wrap(content, 0, good), 0);
        reopened.truncate(good);
        reopened.sync();
        directory.syncDirectory("");
        end = good;
        allocated = good;
    }

    static byte[] contentOf(FileSystem directory, Segment segment) throws IOException {
        try (StorageFile read = directory.open(segment.name(), OpenMode.READ)) {
            // A segment is tens of megabytes.
            ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(read.size()));
            read.readFully(buffer, 0);
            return buffer.array();
        }
    }

    /** The entries of a log behind the one with this index. */
    static List<LogEntryProto> entriesBehind(FileSystem directory, long index) throws IOException {
        List<LogEntryProto> found = new ArrayList<>();
        forEachBehind(directory, index, found::add);
        return found;
    }

    /** The same with one segment in memory at a time. */
    static void forEachBehind(FileSystem directory, long index, CheckedConsumer<LogEntryProto, IOException> action)
            throws IOException {
        for (Segment segment : segments(directory)) {
            if (segment.last() <= index) {
                continue;
            }
            byte[] content = contentOf(directory, segment);
            int at = SegmentedRaftLogFormat.getHeaderLength();
            for (int behind; (behind = LogTail.recordEnd(content, at)) > 0; at = behind) {
                LogEntryProto entry = LogTail.entry(content, at, behind);
                if (entry.getIndex() > index) {
                    action.accept(entry);
                }
            }
        }
    }

    /** The index of the first entry; that of the next one if there is none. */
    long firstIndex() {
        return !closed.isEmpty() ? closed.getFirst().first() : file != null ? first : next;
    }

    /** The index of the entry to append. */
    long next() {
        return next;
    }

    /** The last entry; null if there is none. */
    @Nullable
    LogEntryProto last() {
        return last;
    }

    /** Deletes everything; the next entry has this index. */
    void restart(long index) throws IOException {
        close();
        gathered.reset();
        closed.clear();
        for (Segment segment : segments(directory).reversed()) {
            directory.delete(segment.name());
        }
        directory.syncDirectory("");
        last = null;
        next = index;
    }

    /** Takes the next entry; {@link #sync} stores it. */
    void append(LogEntryProto entry) throws IOException {
        if (entry.getIndex() != next) {
            throw new IOException("entry " + entry.getIndex() + " in the place of " + next);
        }
        int length = entry.getSerializedSize();
        int total = CodedOutputStream.computeUInt32SizeNoTag(length) + length;
        boolean sameTerm = last != null && last.getTerm() == entry.getTerm();
        if (file != null && (!sameTerm || end + gathered.size() + total > settings.segmentBytes())) {
            closeSegment();
        }
        if (file == null) {
            begin(entry.getIndex());
        }
        byte[] record = new byte[total + Integer.BYTES];
        CodedOutputStream out = CodedOutputStream.newInstance(record, 0, total);
        out.writeUInt32NoTag(length);
        entry.writeTo(out);
        out.flush();
        CRC32C checksum = new CRC32C();
        checksum.update(record, 0, total);
        ByteBuffer.wrap(record).putInt(total, (int) checksum.getValue());
        gathered.writeBytes(record);
        last = entry;
        next++;
        if (gathered.size() > BUFFER_BYTES) {
            write();
        }
    }

    private void begin(long index) throws IOException {
        first = index;
        StorageFile begun = directory.open(LogTail.OPEN_SEGMENT_PREFIX + index, OpenMode.CREATE_NEW);
        file = begun;
        ByteBuffer header = SegmentedRaftLogFormat.getHeaderBytebuffer();
        ByteBuffer copied = ByteBuffer.allocate(header.remaining()).put(header).flip();
        end = copied.remaining();
        begun.write(copied, 0);
        allocated = end;
        directory.syncDirectory("");
    }

    /** The file grows in large steps, with zeros, because a sync is faster if it needn't store a new length. */
    private void write() throws IOException {
        StorageFile to = file;
        if (to == null || gathered.size() == 0) {
            return;
        }
        long needed = end + gathered.size();
        if (needed > allocated) {
            long until = Math.max(needed, Math.min(settings.segmentBytes(), allocated + settings.preallocatedBytes()));
            for (long at = needed; at < until; at += ZEROS.length) {
                to.write(ByteBuffer.wrap(ZEROS, 0, (int) Math.min(ZEROS.length, until - at)), at);
            }
            allocated = until;
        }
        to.write(ByteBuffer.wrap(gathered.toByteArray()), end);
        end = needed;
        gathered.reset();
    }

    void sync() throws IOException {
        write();
        StorageFile to = file;
        if (to != null) {
            to.sync();
        }
    }

    private void closeSegment() throws IOException {
        write();
        StorageFile full = file;
        if (full == null) {
            return;
        }
        full.truncate(end);
        full.sync();
        close();
        Segment segment = new Segment("log_" + first + "-" + (next - 1), first, next - 1);
        directory.rename(LogTail.OPEN_SEGMENT_PREFIX + first, segment.name());
        directory.syncDirectory("");
        closed.add(segment);
    }

    /** Deletes the segments that hold nothing behind this entry. */
    void purge(long upTo) throws IOException {
        boolean changed = false;
        while (!closed.isEmpty() && closed.getFirst().last() <= upTo) {
            directory.delete(closed.removeFirst().name());
            changed = true;
        }
        if (changed) {
            directory.syncDirectory("");
        }
    }

    /** Leaves what was appended and not synced. */
    @Override
    public void close() throws IOException {
        StorageFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }
}
