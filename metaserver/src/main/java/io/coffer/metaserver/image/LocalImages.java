package io.coffer.metaserver.image;

import io.coffer.common.concurrent.Reminder;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.consensus.StateCheck;
import io.coffer.metaserver.store.GroupFormat;
import io.coffer.metaserver.store.StoredFormat;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The images of this server's groups. They share their files with the live state, and so hold space that the groups have given up since. An image is
 * therefore deleted when the disk gets full, and when its user has fallen silent. Thread-safe.
 */
public final class LocalImages implements ImageSource, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalImages.class);
    private static final String DIRECTORY = "images";
    private static final String GIVEN_UP = "the image of a metadata group was given up";

    /** How long a member may take to apply what its leader has committed. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(20);

    private static final Duration ABANDONED = Duration.ofMinutes(2);
    private static final Duration LOOKS = Duration.ofSeconds(5);

    private final String location;
    private final FileSystem images;
    private final RaftNode raft;
    private final BooleanSupplier hasRoom;
    private final Ticker ticker;

    /** Set while there are images. Deleting one may wait for the disk, so it gets its own thread. */
    private final Reminder abandoned = new Reminder(
            () -> Threads.PLATFORM.unstarted("images", this::releaseAbandoned).start());

    /** How the files of each image are verified, by its name. */
    private final Map<String, StateCheck> checks = new ConcurrentHashMap<>();

    /** When each image was last asked for, by its name. */
    private final Map<String, Long> keptNanos = new ConcurrentHashMap<>();

    /**
     * @param metadata the metaserver's directory
     * @param hasRoom whether its disk has space to spare
     */
    public LocalImages(FileSystem metadata, RaftNode raft, BooleanSupplier hasRoom, Ticker ticker) {
        this.location = metadata.realPath("").orElse("its directory");
        this.images = metadata.subdirectory(DIRECTORY);
        this.raft = raft;
        this.hasRoom = hasRoom;
        this.ticker = ticker;
    }

    /** Deletes the images that an earlier process has left in a metaserver's directory. */
    public static void clear(FileSystem metadata) throws IOException {
        metadata.deleteRecursively(DIRECTORY);
    }

    @Override
    public GroupImage take(GroupId group) throws IOException {
        ConsensusGroup member = raft.group(group)
                .orElseThrow(() -> new IOException("this server has no member of group " + group.value()));
        awaitCurrent(member);
        String name = group.value() + "-" + UUID.randomUUID();
        images.createDirectories("");
        try {
            GroupImage image = copy(member, name);
            checks.put(name, member.check());
            keptNanos.put(name, ticker.nanos());
            abandoned.within(LOOKS);
            return image;
        } catch (DamagedFileException e) {
            images.deleteRecursively(name);
            throw ofGroup(name, e);
        } catch (IOException | RuntimeException e) {
            images.deleteRecursively(name);
            throw e;
        }
    }

    /** Without this a follower that is behind, or cut off, would pass an old state off as a new one. */
    private static void awaitCurrent(ConsensusGroup member) throws IOException {
        try {
            member.readable().get(CATCHING_UP.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "group " + member.id().value() + " has no leader, or this member is far behind it", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was given up");
        }
    }

    /**
     * The image is opened once before it counts, which proves that its files belong together. Their contents are verified when they are read, because a
     * backup reads only new files. A member that is known to be damaged verifies them all at once, so that the backup can turn to another member.
     */
    private GroupImage copy(ConsensusGroup member, String name) throws IOException {
        long applied = member.appliedIndex();
        String path = realPath(name);
        member.copyState(path);
        member.check().verifyStructure(path);
        List<GroupImage.File> files = new ArrayList<>();
        for (String file : images.list(name)) {
            if (member.damage().isPresent()) {
                member.check().verifyFile(path + "/" + file);
            }
            try (StorageFile open = images.open(name + "/" + file, OpenMode.READ)) {
                files.add(new GroupImage.File(file, open.size(), GroupImages.markOf(path, file)));
            }
        }
        GroupFormat format = StoredFormat.read(path)
                .orElseThrow(() ->
                        new IOException("the image of group " + member.id().value() + " can't be opened"));
        return new GroupImage(name, applied, format.version(), files);
    }

    private String realPath(String name) throws IOException {
        return images.realPath(name).orElseThrow(() -> new IOException("a group's image must be on a real disk"));
    }

    @Override
    public void read(String image, String file, long offset, ByteBuffer target) throws IOException {
        keep(image);
        try (StorageFile source = images.open(image + "/" + file, OpenMode.READ)) {
            if (offset == 0) {
                StateCheck check = checks.get(image);
                if (check == null) {
                    throw new IOException(GIVEN_UP);
                }
                check.verifyFile(realPath(image + "/" + file));
            }
            source.readFully(target, offset);
        } catch (DamagedFileException e) {
            throw ofGroup(image, e);
        }
    }

    /** An image is gone by the time an operator reads the error, and its files are those of the group. */
    private DamagedFileException ofGroup(String image, DamagedFileException damage) throws IOException {
        String group = "metadata group " + image.substring(0, image.indexOf('-')) + " in " + location;
        return damage.renamed(realPath(image) + "/", group + ": ").renamed(realPath(image), group);
    }

    @Override
    public void keep(String image) throws IOException {
        if (!hasRoom.getAsBoolean()) {
            release(image);
            throw new IOException("the disk of the metadata is nearly full, and a backup holds space there");
        }
        if (keptNanos.replace(image, ticker.nanos()) == null) {
            throw new IOException(GIVEN_UP);
        }
    }

    @Override
    public void release(String image) throws IOException {
        if (keptNanos.remove(image) != null) {
            checks.remove(image);
            images.deleteRecursively(image);
        }
    }

    private void releaseAbandoned() {
        keptNanos.forEach((image, kept) -> {
            try {
                if (ticker.nanos() - kept > ABANDONED.toNanos()) {
                    release(image);
                }
            } catch (IOException e) {
                LOG.warn("an image that no backup needs can't be deleted before the next start", e);
            }
        });
        if (!keptNanos.isEmpty()) {
            abandoned.within(LOOKS);
        }
    }

    @Override
    public void close() throws IOException {
        abandoned.close();
        for (String image : keptNanos.keySet()) {
            release(image);
        }
    }
}
