package io.coffer.metaserver.image;

import io.coffer.common.backup.log.LogRun;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.consensus.CommittedLog;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.consensus.ReplicatedState;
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
import java.util.Optional;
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
    private final ReplicatedState.Opener opener;
    private final BooleanSupplier hasRoom;
    private final Ticker ticker;

    /** Set while there are images. Deleting one may wait for the disk, so it gets its own thread. */
    private final Reminder abandoned = new Reminder(
            () -> Threads.PLATFORM.unstarted("images", this::releaseAbandoned).start());

    /** How the files of each image are verified, by its name. */
    private final Map<String, StateCheck> checks = new ConcurrentHashMap<>();

    /** Keeps the log after each image that may still be advanced, by its name. */
    private final Map<String, CommittedLog.Hold> holds = new ConcurrentHashMap<>();

    /** When each image was last asked for, by its name. */
    private final Map<String, Long> keptNanos = new ConcurrentHashMap<>();

    /**
     * @param metadata the metaserver's directory
     * @param opener opens a state that nothing serves
     * @param hasRoom whether its disk has space to spare
     */
    public LocalImages(
            FileSystem metadata, RaftNode raft, ReplicatedState.Opener opener, BooleanSupplier hasRoom, Ticker ticker) {
        this.location = metadata.realPath("").orElse("its directory");
        this.images = metadata.subdirectory(DIRECTORY);
        this.raft = raft;
        this.opener = opener;
        this.hasRoom = hasRoom;
        this.ticker = ticker;
    }

    /** Deletes the images that an earlier process has left in a metaserver's directory. */
    public static void clear(FileSystem metadata) throws IOException {
        metadata.deleteRecursively(DIRECTORY);
    }

    @Override
    public GroupImage take(GroupId group) throws IOException {
        ConsensusGroup member = currentMember(group);
        String name = group.value() + "-" + UUID.randomUUID();
        long applied = member.appliedIndex();
        images.createDirectories("");
        holds.put(name, member.log().holdAfter(applied));
        return fill(name, () -> {
            member.copyState(realPath(name));
            checks.put(name, member.check());
            return describe(member, name, applied, false);
        });
    }

    /** The image keeps its name, so that its user can go on keeping it meanwhile. */
    @Override
    public GroupImage advance(String image, long through) throws IOException {
        keep(image);
        ConsensusGroup member = currentMember(groupOf(image));
        String work = image + "-advancing";
        return fill(image, () -> {
            images.rename(image, work);
            try (ReplicatedState state = opener.open(member.id(), realPath(work))) {
                applyLog(member, state, through);
                state.checkpoint(realPath(image));
                return describe(member, image, through, state.forking().isPresent());
            } finally {
                endHold(image);
                images.deleteRecursively(work);
            }
        });
    }

    private static void applyLog(ConsensusGroup member, ReplicatedState state, long through) throws IOException {
        for (long after = state.applied().index(); after < through; ) {
            LogRun run = member.log().read(after, through, LogRun.BYTES);
            if (run.through() == after) {
                throw new IOException("the log of group " + member.id().value() + " lacks entry " + (after + 1));
            }
            for (LogRun.Entry entry : run.entries()) {
                var _ = state.apply(new LogPosition(entry.term(), entry.index()), entry.batch());
            }
            after = run.through();
        }
    }

    @FunctionalInterface
    private interface Filling {
        GroupImage run() throws IOException;
    }

    /** Leaves nothing of an image that has failed. */
    private GroupImage fill(String name, Filling filling) throws IOException {
        try {
            GroupImage image = filling.run();
            keptNanos.put(name, ticker.nanos());
            abandoned.within(LOOKS);
            return image;
        } catch (DamagedFileException e) {
            discard(name);
            throw ofGroup(name, e);
        } catch (IOException | RuntimeException e) {
            discard(name);
            throw e;
        }
    }

    private ConsensusGroup currentMember(GroupId group) throws IOException {
        ConsensusGroup member = raft.group(group)
                .orElseThrow(() -> new IOException("this server has no member of group " + group.value()));
        awaitCurrent(member);
        return member;
    }

    private static GroupId groupOf(String image) {
        return new GroupId(Integer.parseInt(image, 0, image.indexOf('-'), 10));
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
    private GroupImage describe(ConsensusGroup member, String name, long applied, boolean isPaused) throws IOException {
        String path = realPath(name);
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
        return new GroupImage(name, applied, format.version(), isPaused, files);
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
        String group = "metadata group " + groupOf(image).value() + " in " + location;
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
        if (keptNanos.containsKey(image)) {
            discard(image);
        }
    }

    private void discard(String image) throws IOException {
        keptNanos.remove(image);
        checks.remove(image);
        endHold(image);
        images.deleteRecursively(image);
    }

    private void endHold(String image) {
        Optional.ofNullable(holds.remove(image)).ifPresent(CommittedLog.Hold::close);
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
