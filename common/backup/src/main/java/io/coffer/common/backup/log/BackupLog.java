package io.coffer.common.backup.log;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.RepositoryKey;
import io.coffer.proto.backup.LogMessages;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The segments in one backup location. See docs/internals/formats/disk-backup.md. Thread-safe. */
public record BackupLog(BackupTarget target, RepositoryKey key) {
    /** The directory of the log. Each {@link LogEnd} in it is a cut of the whole cluster. */
    public static final String LOG = "log";

    /** The directory of the entries that metaservers have added when they stopped. */
    public static final String STOPS = "stops";

    public static BackupLog of(BackupRepository repository) {
        return new BackupLog(repository.target(), repository.key());
    }

    /** Names sort by their numbers. The random part keeps two writers apart. */
    public static String segmentName(String directory, long number, RandomGenerator random) {
        return String.format(Locale.ROOT, "%s/%016d-%08x", directory, number, random.nextInt());
    }

    public static long numberOf(String segment) {
        return Long.parseLong(segment, segment.indexOf('/') + 1, segment.indexOf('-'), 10);
    }

    /** The name to which the seal of a record is bound. */
    static String placeOf(String segment, long offset) {
        return segment + "@" + offset;
    }

    /** The segments of a directory, ascending. */
    public List<String> segments(String directory) throws IOException {
        return target.list(directory).stream()
                .filter(name -> name.matches("[0-9]{16}-[0-9a-f]{8}"))
                .map(name -> directory + "/" + name)
                .sorted()
                .toList();
    }

    /** Reads a segment up to its first record that is incomplete or damaged. */
    public void read(String segment, LogRun.Sink runs, Consumer<LogEnd> ends) throws IOException {
        try (InputStream in = open(segment)) {
            long offset = 0;
            for (Sealed next = next(in, segment, offset); next != null; next = next(in, segment, offset)) {
                for (LogMessages.LogRun run : next.record.getRunsList()) {
                    runs.add(LogRun.fromMessage(run));
                }
                if (next.record.hasEnd()) {
                    ends.accept(LogEnd.fromMessage(next.record.getEnd()));
                }
                offset += next.length;
            }
        }
    }

    private InputStream open(String segment) throws IOException {
        try {
            return target.open(segment);
        } catch (FileNotFoundException | BackupException e) {
            return InputStream.nullInputStream();
        }
    }

    private record Sealed(LogMessages.LogRecord record, int length) {}

    private @Nullable Sealed next(InputStream in, String segment, long offset) throws IOException {
        try {
            byte[] head = in.readNBytes(Integer.BYTES);
            int length = head.length < Integer.BYTES ? 0 : ByteBuffer.wrap(head).getInt();
            if (length <= 0 || length > BackupTarget.MAX_BYTES) {
                return null;
            }
            byte[] content = key.open(placeOf(segment, offset), in.readNBytes(length));
            return new Sealed(LogMessages.LogRecord.parseFrom(content), Integer.BYTES + length);
        } catch (BackupException | InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** The last end in some ascending segments. It reads only the last segment that has one. */
    public Optional<LogEnd> lastEnd(List<String> segments) throws IOException {
        List<LogEnd> last = new ArrayList<>();
        for (int i = segments.size() - 1; i >= 0 && last.isEmpty(); i--) {
            read(segments.get(i), _ -> {}, end -> {
                last.clear();
                last.add(end);
            });
        }
        return last.stream().findFirst();
    }

    /** Deletes the segments that images at these positions have replaced: those of the log below a number, and the stops that end no later. */
    public void expire(long below, LogPositions images) throws IOException {
        List<String> replaced = new ArrayList<>(segments(LOG).stream()
                .filter(segment -> numberOf(segment) < below)
                .toList());
        for (String stop : segments(STOPS)) {
            Stops own = new Stops(new LogCut(0, 0, images));
            List<LogEnd> ends = new ArrayList<>();
            read(stop, own::note, ends::add);
            boolean isLater = own.haveCommandsAfter(images)
                    || ends.stream()
                            .anyMatch(end -> images.groups().stream()
                                    .anyMatch(group -> end.positions().get(group) > images.get(group)));
            if (!isLater) {
                replaced.add(stop);
            }
        }
        target.delete(replaced);
    }
}
