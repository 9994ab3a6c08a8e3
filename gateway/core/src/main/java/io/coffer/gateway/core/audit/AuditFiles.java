package io.coffer.gateway.core.audit;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the files of a {@link FileSink} backwards, while it writes and rotates them. Thread-safe. */
public final class AuditFiles {
    /** One scan reads about this much. */
    static final int SCAN_BYTES = 8 << 20;

    /** One scan returns about this much. */
    private static final int HIT_BYTES = 128 << 10;

    /** Larger than any record. */
    private static final int BLOCK_BYTES = 128 << 10;

    /** After so many consecutive records from long before the wanted time, the rest is older too. */
    private static final int OLD_RUN = 1000;

    private final FileSystem directory;
    private final int scanBytes;

    /**
     * A place in a series, before which the unread records lie.
     *
     * @param file the number that the file has or will get when it is full, or a negative stamp of one version of the kept file
     * @param offset beyond the file's size for its end
     */
    public record Position(long file, long offset) {
        public static final Position NEWEST = new Position(0, Long.MAX_VALUE);
        public static final Position DONE = new Position(0, 0);
    }

    /** @param at a scan from here finds this record first */
    public record Hit(Position at, AuditRecord found) {}

    /**
     * @param hits the last written first
     * @param reached the time of the last record that was read
     * @param overtaken whether the scan is done only because the rotation has removed or rewritten its file
     */
    public record Scan(List<Hit> hits, Position next, String reached, boolean overtaken) {}

    public AuditFiles(FileSystem directory, int scanBytes) {
        this.directory = directory;
        this.scanBytes = scanBytes;
    }

    public Scan scan(Series series, Position from, AuditFilter filter, int limit) throws IOException {
        return new Scanner(series, filter, limit).run(from);
    }

    /** The logs that other directories of a single-node deployment have written, by their ids. */
    public Map<UUID, AuditFiles> copies() throws IOException {
        Map<UUID, AuditFiles> copies = new TreeMap<>();
        AuditMirror.copiesIn(directory).forEach((id, copy) -> copies.put(id, new AuditFiles(copy, scanBytes)));
        return copies;
    }

    /** The end of the current file, whose first and last lines may be incomplete; empty if it cannot be read. */
    List<String> lastLines(Series series) {
        try (StorageFile file = directory.open(FileSink.current(series), OpenMode.READ)) {
            long size = file.size();
            byte[] block = new byte[(int) Math.min(size, BLOCK_BYTES)];
            file.readFully(ByteBuffer.wrap(block), size - block.length);
            return new String(block, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private final class Scanner {
        private final Series series;
        private final Function<String, Optional<AuditRecord>> selector;
        private final String longAgo;
        private final int limit;
        private final List<Hit> hits = new ArrayList<>();
        private String reached = "";
        private long bytesRead;
        private long bytesFound;
        private int oldRun;

        Scanner(Series series, AuditFilter filter, int limit) {
            this.series = series;
            this.selector = filter.selector();
            this.longAgo = filter.longAgo();
            this.limit = limit;
        }

        Scan run(Position from) throws IOException {
            Position at = from.equals(Position.NEWEST) ? newest() : from;
            while (!at.equals(Position.DONE) && !isFull()) {
                try (StorageFile file = open(at.file())) {
                    if (file == null) {
                        return new Scan(hits, Position.DONE, reached, true);
                    }
                    long end = Math.min(at.offset(), file.size());
                    while (end > 0 && !isFull() && oldRun < OLD_RUN) {
                        end = readBlock(file, at.file(), end);
                    }
                    if (oldRun >= OLD_RUN) {
                        at = Position.DONE;
                    } else {
                        at = end > 0 ? new Position(at.file(), end) : before(at.file());
                    }
                }
            }
            return new Scan(hits, at, reached, false);
        }

        private boolean isFull() {
            return hits.size() >= limit || bytesFound >= HIT_BYTES || bytesRead >= scanBytes;
        }

        private Position newest() throws IOException {
            boolean current = directory.exists(FileSink.current(series));
            long number = FileSink.nextNumber(FileSink.fullFiles(directory, series));
            return current ? new Position(number, Long.MAX_VALUE) : before(number);
        }

        /** The end of the next older file. */
        private Position before(long file) throws IOException {
            if (file < 0) {
                return Position.DONE;
            }
            Long older = FileSink.fullFiles(directory, series).lowerKey(file);
            if (older != null) {
                return new Position(older, Long.MAX_VALUE);
            }
            try (StorageFile kept = openIfPresent(KeptRecords.name(series))) {
                return kept == null ? Position.DONE : new Position(stamp(kept), Long.MAX_VALUE);
            }
        }

        /** Each rewrite of the kept file is followed by the deletion of the oldest full file. */
        private long stamp(StorageFile kept) throws IOException {
            NavigableMap<Long, String> full = FileSink.fullFiles(directory, series);
            return Long.MIN_VALUE | (full.isEmpty() ? 0 : full.firstKey() << 40) | kept.size();
        }

        /** Null if that file, or that version of the kept file, is gone. */
        private @Nullable StorageFile open(long file) throws IOException {
            StorageFile opened = openIfPresent(file < 0 ? KeptRecords.name(series) : FileSink.current(series));
            boolean meant = false;
            try {
                // Checked after opening, because the rotation may replace the file at any moment.
                meant = opened != null
                        && file
                                == (file < 0
                                        ? stamp(opened)
                                        : FileSink.nextNumber(FileSink.fullFiles(directory, series)));
            } finally {
                if (opened != null && !meant) {
                    opened.close();
                }
            }
            return meant ? opened : openIfPresent(FileSink.full(series, file));
        }

        private @Nullable StorageFile openIfPresent(String name) throws IOException {
            try {
                return directory.open(name, OpenMode.READ);
            } catch (FileNotFoundException e) {
                return null;
            }
        }

        /** Reads the lines that end before {@code end}, and returns the start of the last one read. */
        private long readBlock(StorageFile file, long number, long end) throws IOException {
            long start = Math.max(0, end - BLOCK_BYTES);
            byte[] block = new byte[(int) (end - start)];
            file.readFully(ByteBuffer.wrap(block), start);
            int lineEnd = block.length;
            while (lineEnd > 0 && !isFull()) {
                int lineStart = lineEnd - 1;
                while (lineStart > 0 && block[lineStart - 1] != '\n') {
                    lineStart--;
                }
                if (lineStart == 0 && start > 0) {
                    // The line begins in the next block. One that fills a whole block is damage, and is skipped.
                    if (lineEnd == block.length) {
                        bytesRead += lineEnd;
                        lineEnd = 0;
                    }
                    break;
                }
                take(
                        new String(block, lineStart, lineEnd - lineStart, StandardCharsets.UTF_8),
                        new Position(number, start + lineEnd),
                        lineEnd - lineStart);
                lineEnd = lineStart;
            }
            return start + lineEnd;
        }

        private void take(String line, Position at, int bytes) {
            bytesRead += bytes;
            String time = AuditLines.timeOf(line);
            if (time.isEmpty()) {
                return;
            }
            reached = time;
            oldRun = time.compareTo(longAgo) < 0 ? oldRun + 1 : 0;
            selector.apply(line).ifPresent(found -> {
                hits.add(new Hit(at, found));
                bytesFound += bytes;
            });
        }
    }
}
