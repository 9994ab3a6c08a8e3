package io.coffer.common.backup.log;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.backup.RepositoryKey;
import io.coffer.proto.backup.LogMessages.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Appends sealed records to new segments. Used by one thread at a time.
 *
 * <p>Invariant: nothing is appended after a failed write. That write may have left a partial record, and a reader stops there, so it would
 * never find the later ones.
 */
public final class LogWriter implements LogRun.Sink {
    /** A segment ends with the record that reaches this length. */
    public static final int SEGMENT_BYTES = 32 << 20;

    private final Target target;
    private final RepositoryKey key;
    private final Supplier<String> names;
    private final LogRecord.Builder pending = LogRecord.newBuilder();
    private long pendingBytes;
    private @Nullable String segment;
    private long offset;
    private long writtenBytes;
    private boolean hasFailed;

    /** Stores the bytes of segments. */
    @FunctionalInterface
    public interface Target {
        /**
         * @param offset the end of the bytes before; 0 creates the segment
         * @param sync whether the segment must be durable on return
         */
        void append(String segment, long offset, byte[] bytes, boolean sync) throws IOException;
    }

    /** @param names supplies the name of each further segment */
    public LogWriter(Target target, RepositoryKey key, Supplier<String> names) {
        this.target = target;
        this.key = key;
        this.names = names;
    }

    @Override
    public void add(LogRun run) throws IOException {
        if (pendingBytes >= LogRun.BYTES) {
            write();
        }
        pending.addRuns(run.toMessage());
        pendingBytes += run.bytes();
    }

    /** Makes the runs so far and their end durable. */
    public void finish(LogEnd end) throws IOException {
        pending.setEnd(end.toMessage());
        write();
    }

    private void write() throws IOException {
        checkState(!hasFailed, "an earlier write to this segment has failed");
        if (segment == null) {
            segment = names.get();
            offset = 0;
        }
        byte[] sealed =
                key.seal(BackupLog.placeOf(segment, offset), pending.build().toByteArray());
        byte[] record = ByteBuffer.allocate(Integer.BYTES + sealed.length)
                .putInt(sealed.length)
                .put(sealed)
                .array();
        boolean isFull = offset + record.length >= SEGMENT_BYTES;
        hasFailed = true;
        target.append(segment, offset, record, isFull || pending.hasEnd());
        hasFailed = false;
        offset += record.length;
        writtenBytes += record.length;
        pending.clear();
        pendingBytes = 0;
        if (isFull) {
            segment = null;
        }
    }

    public long writtenBytes() {
        return writtenBytes;
    }
}
