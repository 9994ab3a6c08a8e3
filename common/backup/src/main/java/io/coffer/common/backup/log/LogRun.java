package io.coffer.common.backup.log;

import com.google.protobuf.UnsafeByteOperations;
import io.coffer.common.id.GroupId;
import io.coffer.proto.backup.LogMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A range of one group's committed log.
 *
 * @param after the index before the range
 * @param through its last index
 * @param entries those with commands, ascending
 */
public record LogRun(GroupId group, long after, long through, List<Entry> entries) {
    /** A reader ends a run, or a list of runs, with the entry that reaches this size. */
    public static final int BYTES = 1 << 20;

    /** A batch of commands with its place in the log. */
    public record Entry(long term, long index, ByteBuffer batch) {}

    /** Takes runs one after the other. */
    @FunctionalInterface
    public interface Sink {
        void add(LogRun run) throws IOException;
    }

    public LogRun {
        entries = List.copyOf(entries);
    }

    public long bytes() {
        return entries.stream().mapToLong(entry -> entry.batch.remaining()).sum();
    }

    public LogMessages.LogRun toMessage() {
        LogMessages.LogRun.Builder run = LogMessages.LogRun.newBuilder()
                .setGroup(group.value())
                .setAfter(after)
                .setThrough(through);
        entries.forEach(entry -> run.addEntriesBuilder()
                .setTerm(entry.term)
                .setIndex(entry.index)
                .setBatch(UnsafeByteOperations.unsafeWrap(entry.batch)));
        return run.build();
    }

    public static LogRun fromMessage(LogMessages.LogRun run) {
        return new LogRun(
                new GroupId(run.getGroup()),
                run.getAfter(),
                run.getThrough(),
                run.getEntriesList().stream()
                        .map(entry -> new Entry(
                                entry.getTerm(),
                                entry.getIndex(),
                                entry.getBatch().asReadOnlyByteBuffer()))
                        .toList());
    }
}
