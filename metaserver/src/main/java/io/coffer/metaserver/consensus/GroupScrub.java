package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the files in a group's directory while they are in use. Files come and go meanwhile, so a missing one is damage only if it is still
 * needed. Each method throws a {@link DamagedFileException} at the first damage. Used by one thread.
 */
final class GroupScrub {
    private static final Logger LOG = LoggerFactory.getLogger(GroupScrub.class);

    /** Only files that are verified. Closing the file {@code LOCK} would release the lock of RocksDB. */
    private static final Pattern SMALL_FILES = Pattern.compile("MANIFEST-\\d+|CURRENT|raft-meta.*");

    /** How often the log is read again when its segments change under the reader. */
    private static final int LOG_ATTEMPTS = 5;

    private final FileSystem group;
    private final Checkpoints checkpoints;
    private final StateCheck check;
    private final ScrubPace pace;

    /** The system's keys of the files that were read. A state and its checkpoints share most of theirs. */
    private final Set<Object> read = new HashSet<>();

    private final Set<LogCopy.Segment> intactSegments = new HashSet<>();

    /** The highest term that was seen in the log. */
    private long term = -1;

    /** The files of an open state. */
    @FunctionalInterface
    interface OpenState {
        List<String> files() throws IOException;
    }

    GroupScrub(FileSystem group, StateCheck check, ScrubPace pace) {
        this.group = group;
        this.checkpoints = new Checkpoints(group);
        this.check = check;
        this.pace = pace;
    }

    /** Small files come first, so that a limited pace covers as many as it can. */
    void verifyState(OpenState state) throws IOException {
        record Sized(String path, long bytes) {}
        dropSmallFiles(StateDirectory.NAME);
        List<Sized> files = state.files().stream()
                .map(path -> new Sized(path, new File(path).length()))
                .sorted(Comparator.comparingLong(Sized::bytes))
                .toList();
        for (Sized file : files) {
            if (!verify(file.path()) && state.files().contains(file.path())) {
                throw new DamagedFileException(file.path(), "it is missing");
            }
        }
    }

    /** Verifies the newest checkpoint. If a newer one replaces it meanwhile, the files of that one which were not read yet follow. */
    void verifyCheckpoint() throws IOException {
        Optional<LogPosition> newest = checkpoints.newest();
        while (newest.isPresent()) {
            LogPosition at = newest.get();
            try {
                dropSmallFiles(Checkpoints.DIRECTORY + "/" + at);
                check.verifyStructure(checkpoints.realPath(at));
                for (String file : checkpoints.files(at)) {
                    if (!verify(file)) {
                        throw new FileNotFoundException(file);
                    }
                }
                return;
            } catch (DamagedFileException | FileNotFoundException e) {
                newest = checkpoints.newest();
                if (newest.equals(Optional.of(at))) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if the file is not there. */
    private boolean verify(String path) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(Path.of(path), BasicFileAttributes.class);
            // The system gives the key of a deleted file to a new one.
            Object key = List.of(String.valueOf(file.fileKey()), new File(path).getName());
            if (!read.contains(key) && pace.admits(file.size())) {
                dropCache(path);
                check.verifyFile(path);
                read.add(key);
            }
            return true;
        } catch (NoSuchFileException | FileNotFoundException e) {
            return false;
        }
    }

    /**
     * Verifies that the log has every entry behind the newest checkpoint, and no bad record, and then the term and the members. A segment may be closed or purged while it is read, so
     * damage counts when two attempts in a row find the same.
     *
     * @param settled the last entry that was written to the log and will never be taken back
     * @param soleMember the only member of a group that never has others; null for any other group
     */
    void verifyLog(LongSupplier settled, @Nullable RaftPeerId soleMember) throws IOException {
        String before = "";
        for (int attempt = 1; ; attempt++) {
            try {
                verifySegments(settled.getAsLong());
                dropSmallFiles(RaftStorageDirectory.CURRENT_DIR_NAME);
                GroupVotes.verify(group, term, soleMember);
                return;
            } catch (DamagedFileException | FileNotFoundException e) {
                if (before.equals(e.getMessage())) {
                    throw e instanceof DamagedFileException ? e : damaged("", "a file is missing: " + e.getMessage());
                }
                if (attempt == LOG_ATTEMPTS) {
                    throw new IOException("the log changes too fast to be verified", e);
                }
                before = String.valueOf(e.getMessage());
            }
        }
    }

    private void verifySegments(long settled) throws IOException {
        FileSystem log = group.subdirectory(RaftStorageDirectory.CURRENT_DIR_NAME);
        List<LogCopy.Segment> segments = LogCopy.segments(log);
        // Read after the list, because a checkpoint is there before the segments that it replaces go.
        long needed = checkpoints.newest().orElse(LogPosition.NONE).index() + 1;
        for (LogCopy.Segment segment : segments) {
            if (segment.first() > Math.min(needed, settled)) {
                break;
            }
            needed = Math.max(needed, verifySegment(log, segment, settled) + 1);
        }
        if (needed <= settled) {
            throw damaged("", "entry " + needed + " is missing");
        }
    }

    /** Returns the last entry that the segment has. */
    private long verifySegment(FileSystem log, LogCopy.Segment segment, long settled) throws IOException {
        long expected = Math.min(segment.last(), settled);
        if (intactSegments.contains(segment) || !pace.admits(new File(pathOf(segment.name())).length())) {
            return expected;
        }
        byte[] content;
        try {
            dropCache(pathOf(segment.name()));
            content = LogCopy.contentOf(log, segment);
        } catch (IOException e) {
            throw DamagedFileException.isBadSector(e) ? damaged(segment.name(), String.valueOf(e.getMessage())) : e;
        }
        int at = SegmentedRaftLogFormat.getHeaderLength();
        if (content.length < at
                || !SegmentedRaftLogFormat.getHeaderBytebuffer().equals(ByteBuffer.wrap(content, 0, at))) {
            throw damaged(segment.name(), "bad header");
        }
        long last = segment.first() - 1;
        for (int end; last < expected && (end = LogTail.recordEnd(content, at)) > 0; at = end) {
            last++;
            if (last == expected) {
                term = Math.max(term, LogTail.entry(content, at, end).getTerm());
            }
        }
        boolean closed = segment.last() != Long.MAX_VALUE;
        if (last < expected && (closed || !isZeroFrom(content, at))) {
            throw damaged(segment.name(), "bad record at offset " + at);
        }
        if (last == segment.last()) {
            intactSegments.add(segment);
        }
        return last;
    }

    /** Tables and segments are dropped from the page cache when their turn comes. */
    private void dropSmallFiles(String directory) throws IOException {
        try {
            for (String name : group.list(directory)) {
                if (SMALL_FILES.matcher(name).matches()) {
                    group.realPath(directory + "/" + name).ifPresent(GroupScrub::dropCache);
                }
            }
        } catch (FileNotFoundException e) {
            LOG.debug("{} was replaced during the scrub", directory, e);
        }
    }

    /** The page cache may hold an intact copy of a file that has rotted on the disk. */
    private static void dropCache(String path) {
        File file = new File(path).getAbsoluteFile();
        try (StorageFile open = RealFileSystem.at(file.getParent()).open(file.getName(), OpenMode.READ)) {
            open.dropCache();
        } catch (IOException e) {
            // The read that follows tells whether this matters.
            LOG.debug("{} stays in the page cache", path, e);
        }
    }

    private static boolean isZeroFrom(byte[] content, int from) {
        for (int i = from; i < content.length; i++) {
            if (content[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private String pathOf(String segment) {
        String path = RaftStorageDirectory.CURRENT_DIR_NAME + (segment.isEmpty() ? "" : "/" + segment);
        return group.realPath(path).orElse(path);
    }

    private DamagedFileException damaged(String segment, String problem) {
        return new DamagedFileException(pathOf(segment), problem);
    }
}
