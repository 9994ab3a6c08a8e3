package io.coffer.gateway.core.audit;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Appends records to one file for each series, such as {@code changes.log}. A full file is renamed to {@code changes-000001.log}, with a
 * number that only rises, and the oldest ones are deleted, except for the {@link KeptRecords}. The file is opened by its name for each
 * batch, so other programs may move it away at any time. Records of changes are synced to the disk.
 */
public final class FileSink implements AuditSink {
    /** Only changes are written to a disk with less free space than this, or than a twentieth of its size if that is less. */
    private static final long RESERVE_BYTES = 256 << 20;

    private static final int RESERVE_PARTS = 20;
    private static final Pattern FULL_FILE = Pattern.compile("([a-z]+)-([0-9]{6,18})\\.log");

    private final FileSystem directory;
    private final long maxFileBytes;
    private final int keep;
    private final KeptRecords kept;
    private volatile Consumer<Series> mirror = _ -> {};

    /**
     * @param directory which exists; it is not created again if it goes away, because then its disk may have gone
     * @param keep how many full files of each series are kept
     */
    public FileSink(FileSystem directory, long maxFileBytes, int keep) {
        this.directory = directory;
        this.maxFileBytes = maxFileBytes;
        this.keep = keep;
        this.kept = new KeptRecords(directory, maxFileBytes, maxFileBytes * Math.ceilDiv(keep, 2));
    }

    @Override
    public String name() {
        return "file";
    }

    @Override
    public boolean write(Series series, List<byte[]> lines) throws IOException {
        if (series != Series.CHANGES && isNearlyFull(directory)) {
            throw new IOException("the disk is nearly full, so only changes are written");
        }
        byte[] batch = AuditSink.joined(lines);
        if (!append(series, batch)) {
            rotate(series);
            if (!append(series, batch)) {
                throw new IOException("another process writes to " + current(series));
            }
        }
        mirror.accept(series);
        return true;
    }

    /** Sets an action that copies each batch elsewhere. The writer runs it after the batch is in its file. */
    void mirrorWith(Consumer<Series> action) {
        mirror = action;
    }

    static boolean isNearlyFull(FileSystem directory) throws IOException {
        FileSystem.Space space = directory.space();
        return space.usableBytes() < Math.min(RESERVE_BYTES, space.totalBytes() / RESERVE_PARTS);
    }

    /** Returns false, and writes nothing, if the file is too full. */
    private boolean append(Series series, byte[] batch) throws IOException {
        try (StorageFile file = directory.open(current(series), OpenMode.CREATE)) {
            long size = file.size();
            if (size > 0 && size + batch.length > maxFileBytes) {
                return false;
            }
            try {
                file.write(ByteBuffer.wrap(batch), endLastLine(file, size));
                if (series == Series.CHANGES) {
                    file.sync();
                    if (size == 0) {
                        directory.syncDirectory("");
                    }
                }
            } catch (IOException e) {
                // The batch is offered again, and must not follow a part of itself.
                file.truncate(size);
                throw e;
            }
            return true;
        }
    }

    /** Ends a line that a crash has cut off, so that it does not spoil the next one. Returns the new size. */
    private static long endLastLine(StorageFile file, long size) throws IOException {
        if (size == 0) {
            return 0;
        }
        ByteBuffer last = ByteBuffer.allocate(1);
        file.readFully(last, size - 1);
        if (last.get(0) == '\n') {
            return size;
        }
        file.write(ByteBuffer.wrap(new byte[] {'\n'}), size);
        return size + 1;
    }

    private void rotate(Series series) throws IOException {
        NavigableMap<Long, String> full = fullFiles(directory, series);
        directory.rename(current(series), full(series, nextNumber(full)));
        while (full.size() >= keep) {
            String oldest = full.pollFirstEntry().getValue();
            if (series != Series.STRANGERS) {
                kept.takeFrom(series, oldest);
            }
            directory.delete(oldest);
        }
        directory.syncDirectory("");
    }

    /** A reader of the files. */
    public AuditFiles files() {
        return new AuditFiles(directory, AuditFiles.SCAN_BYTES);
    }

    /** The names of the rotated files by their numbers. */
    static NavigableMap<Long, String> fullFiles(FileSystem directory, Series series) throws IOException {
        NavigableMap<Long, String> full = new TreeMap<>();
        for (String name : directory.list("")) {
            Matcher matcher = FULL_FILE.matcher(name);
            if (matcher.matches() && matcher.group(1).equals(series.label())) {
                full.put(Long.parseLong(matcher.group(2)), name);
            }
        }
        return full;
    }

    /** The number that the current file gets when it is full. */
    static long nextNumber(NavigableMap<Long, String> full) {
        return full.isEmpty() ? 1 : full.lastKey() + 1;
    }

    static String full(Series series, long number) {
        return String.format(Locale.ROOT, "%s-%06d.log", series.label(), number);
    }

    static String current(Series series) {
        return series.label() + ".log";
    }
}
