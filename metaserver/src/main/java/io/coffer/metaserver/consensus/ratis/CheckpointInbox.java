package io.coffer.metaserver.consensus.ratis;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/**
 * Where one group receives a checkpoint: {@code tmp/snapshot-TRANSFER}, which Ratis puts in the place of {@code sm} when it is complete. One transfer is taken at a time; what others left is deleted when the next one begins, but for files that it needs.
 *
 * <p>Not thread-safe, but for {@link #awaitedBytes}.
 */
final class CheckpointInbox {
    private static final String RECEIVED = RaftStorageDirectory.TMP_DIR_NAME;
    private static final String TRANSFER_PREFIX = "snapshot-";

    private final FileSystem group;

    /** Bytes that other groups of this server are about to receive on the same disk. */
    private final LongSupplier awaitedByOthers;

    /** The last entry that the group is known to have committed here. */
    private final LongSupplier committed;

    /** The transfer whose parts are taken; empty for none. */
    private String transfer = "";

    private long lastPartNanos;
    private volatile long awaitedBytes;

    CheckpointInbox(FileSystem group, LongSupplier awaitedByOthers, LongSupplier committed) {
        this.group = group;
        this.awaitedByOthers = awaitedByOthers;
        this.committed = committed;
    }

    long awaitedBytes() {
        return awaitedBytes;
    }

    /**
     * Prepares for a checkpoint with the files that are here already: in an older checkpoint, or in what is left of a transfer that broke off.
     *
     * <p>A new leader sends one to each member that isn't taken in yet, also if it has everything; Ratis then drops what it receives.
     *
     * @return the others; at least one, as a transfer ends with a file
     */
    List<FileChunkProto> offered(SnapshotChunkProto offer) throws IOException {
        transfer = "";
        if (committed.getAsLong() >= offer.getTermIndex().getIndex()) {
            FileChunkProto smallest =
                    Collections.min(offer.getFileChunksList(), Comparator.comparingLong(FileChunkProto::getTotalSize));
            begin(offer.getRequestId(), 0);
            return List.of(smallest);
        }
        String directory = RECEIVED + "/" + TRANSFER_PREFIX + offer.getRequestId();
        List<String> sources = sources();
        List<FileChunkProto> missing = new ArrayList<>();
        for (FileChunkProto file : offer.getFileChunksList()) {
            String name = within(file.getFilename());
            String target = directory + "/" + name;
            group.createDirectories(target.substring(0, target.lastIndexOf('/')));
            boolean last =
                    missing.isEmpty() && file.equals(offer.getFileChunksList().getLast());
            if (last || !takeFrom(sources, file, target)) {
                missing.add(file);
            }
        }
        begin(
                offer.getRequestId(),
                missing.stream().mapToLong(FileChunkProto::getTotalSize).sum());
        return List.copyOf(missing);
    }

    /** Ratis names files relative to the group's directory, and stores them relative to that of the checkpoints. */
    private static String within(String name) throws IOException {
        String parent = RaftStorageDirectory.STATE_MACHINE_DIR_NAME + "/";
        if (!name.startsWith(parent)) {
            throw new IOException("not a checkpoint's file: " + name);
        }
        return name.substring(parent.length());
    }

    /** Directories with files of checkpoints. */
    private List<String> sources() throws IOException {
        List<String> found = new ArrayList<>();
        List<String> parents = new ArrayList<>(List.of(RaftStorageDirectory.STATE_MACHINE_DIR_NAME));
        for (String old : list(RECEIVED)) {
            parents.add(RECEIVED + "/" + old);
        }
        for (String parent : parents) {
            for (String checkpoint : list(parent)) {
                if (!checkpoint.endsWith(FileSystem.TEMPORARY_SUFFIX)) {
                    found.add(parent + "/" + checkpoint);
                }
            }
        }
        return found;
    }

    private List<String> list(String directory) throws IOException {
        return group.exists(directory) ? group.list(directory) : List.of();
    }

    private boolean takeFrom(List<String> sources, FileChunkProto file, String target) throws IOException {
        String name = target.substring(target.lastIndexOf('/'));
        for (String source : sources) {
            Path candidate = real(source + name);
            try {
                if (Files.isRegularFile(candidate)
                        && Files.size(candidate) == file.getTotalSize()
                        && CheckpointOffers.markOf(candidate).equals(file.getFileDigest())) {
                    Files.createLink(real(target), candidate);
                    return true;
                }
            } catch (NoSuchFileException e) {
                // An old checkpoint that is deleted at this moment.
            }
        }
        return false;
    }

    private Path real(String path) throws IOException {
        return Path.of(
                group.realPath(path).orElseThrow(() -> new IOException("a group's directory must be on a real disk")));
    }

    /** Deletes what is left of other transfers, and asks for room. */
    private void begin(String next, long bytes) throws IOException {
        for (String old : list(RECEIVED)) {
            if (!old.equals(TRANSFER_PREFIX + next)) {
                group.deleteRecursively(RECEIVED + "/" + old);
            }
        }
        awaitedBytes = 0;
        long usable = group.space().usableBytes() - awaitedByOthers.getAsLong();
        if (usable - bytes < RatisLimits.SPARE_BYTES) {
            throw new NoSpaceException("a checkpoint takes %d bytes, %d are free".formatted(bytes, usable));
        }
        awaitedBytes = bytes;
        transfer = next;
    }

    /** A part from {@link CheckpointFiles}. Returns nothing that is missing. */
    List<FileChunkProto> store(SnapshotChunkProto part) throws IOException {
        expect(part);
        for (FileChunkProto file : part.getFileChunksList()) {
            ByteBuffer data = CheckpointFiles.data(file);
            try (StorageFile target = group.open(received(file), OpenMode.CREATE)) {
                target.write(data, file.getOffset());
            }
        }
        stored(part);
        return List.of();
    }

    private String received(FileChunkProto file) throws IOException {
        return RECEIVED + "/" + TRANSFER_PREFIX + transfer + "/" + within(file.getFilename());
    }

    /** Before Ratis stores a part. Throws if it belongs to a transfer that is given up. */
    void expect(SnapshotChunkProto part) throws IOException {
        if (!part.getRequestId().equals(transfer)) {
            throw new IOException("this transfer of a checkpoint was given up");
        }
        lastPartNanos = System.nanoTime();
    }

    /** Behind Ratis, which stores a part and doesn't sync it: little is left to sync at the end, while the leader waits. */
    void stored(SnapshotChunkProto part) throws IOException {
        if (part.getDone()) {
            clear();
            return;
        }
        for (FileChunkProto file : part.getFileChunksList()) {
            awaitedBytes = Math.max(0, awaitedBytes - file.getData().size());
            if (file.getDone()) {
                sync(received(file));
            }
        }
    }

    /** A file that cannot be synced must not count as stored, either in the next transfer or at the end of this one. */
    private void sync(String path) throws IOException {
        try (StorageFile file = group.open(path, OpenMode.READ_WRITE)) {
            file.sync();
        } catch (FileNotFoundException e) {
            // Ratis dropped it: it has everything already, or has ended this transfer.
        } catch (IOException e) {
            clear();
            throw e;
        }
    }

    /** Deletes what a leader left that went away in the middle. */
    void clearAbandoned() throws IOException {
        if (!transfer.isEmpty() && System.nanoTime() - lastPartNanos > RatisLimits.SILENT_SENDER.toNanos()) {
            clear();
        }
    }

    private void clear() throws IOException {
        transfer = "";
        awaitedBytes = 0;
        group.deleteRecursively(RECEIVED);
    }
}
