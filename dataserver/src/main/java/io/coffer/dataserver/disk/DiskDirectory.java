package io.coffer.dataserver.disk;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.MountPoints;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.ReadOnlyException;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.format.FormatException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory that is known to be this node's disk, and locked. See docs/internals/formats/disk-identity.md.
 *
 * <p>Nothing is written into a directory before it is known to be ours, or empty.
 */
public final class DiskDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskDirectory.class);
    private static final String LOCK = "lock";
    private static final int MAX_IDENTITY_BYTES = 4096;
    private static final Set<String> HARMLESS = Set.of(
            LOCK,
            DiskLabel.FILE_NAME,
            DiskLabel.FILE_NAME + FileSystem.TEMPORARY_SUFFIX,
            "lost+found",
            DiskIdentity.FILE_NAME + FileSystem.TEMPORARY_SUFFIX);

    private final FileSystem files;
    private final String path;
    private final DiskIdentity identity;

    /** Null on a disk that is only read, which nobody can harm. */
    private final FileSystem.@Nullable Lock lock;

    private final ObeyedRevision obeyed;
    private final DiskLabel label;
    private final CheckCursors cursors;
    private final HangWatch hangWatch;

    private DiskDirectory(
            FileSystem files,
            String path,
            DiskIdentity identity,
            FileSystem.@Nullable Lock lock,
            ObeyedRevision obeyed,
            DiskLabel label) {
        this.obeyed = obeyed;
        this.label = label;
        this.cursors = new CheckCursors(files, path);
        this.files = files;
        this.path = path;
        this.identity = identity;
        this.lock = lock;
        this.hangWatch = new HangWatch(path);
    }

    /**
     * The node that opens the disk, and the disk that it expects.
     *
     * @param expected the disk that was there last; null if an empty directory may become a new one
     * @param map decides the node of each disk that it knows
     * @param newClass the class of a new disk whose directory names none; null if it is to be inherited
     */
    public record Owner(
            ClusterId cluster,
            NodeId node,
            @Nullable DiskId expected,
            ClusterMap map,
            @Nullable DiskClass newClass) {}

    /**
     * Opens the directory, and makes it a disk if it is empty.
     *
     * @throws DiskRefusedException if it isn't this owner's
     * @throws DiskMissingException if the expected disk isn't there, or the directory is an empty mount point; nothing was written
     * @throws IOException if it can't be read or written
     */
    public static DiskDirectory open(FileSystem files, String path, Owner owner, long nowMillis, RandomGenerator random)
            throws DiskRefusedException, IOException {
        if (!files.exists("")) {
            requireMayBecomeDisk(files, path, owner);
            files.createDirectories("");
        }
        boolean known = files.exists(DiskIdentity.FILE_NAME);
        ObeyedRevision obeyed = ObeyedRevision.read(files, path);
        if (known) {
            // Before the lock file appears in somebody else's directory.
            requireOwn(read(files, path), obeyed, path, owner);
        } else {
            requireEmpty(files, path);
            requireMayBecomeDisk(files, path, owner);
            requireReadableLabel(files, path);
        }
        FileSystem.Lock lock = lock(files, path);
        boolean opened = false;
        try {
            if (!known && !files.exists(DiskIdentity.FILE_NAME)) {
                create(files, owner, nowMillis, random);
            }
            DiskIdentity identity = read(files, path);
            requireOwn(identity, obeyed, path, owner);
            Disk mapped = owner.map().disks().get(identity.disk());
            DiskLabel label =
                    new DiskLabel(files, path, !known, mapped == null ? DiskClass.DEFAULT : mapped.diskClass());
            label.inherit(classOfLostDisks(owner));
            if (!known
                    && !files.exists(DiskLabel.FILE_NAME)
                    && !owner.map().diskClasses().stream().allMatch(DiskClass::isDefault)) {
                LOG.warn(
                        "the new disk at {} has no file '{}', so its class is a guess: check it with 'coffer admin disk list', and change it with 'coffer admin disk class'",
                        path,
                        DiskLabel.FILE_NAME);
            }
            DiskIdentity own =
                    new DiskIdentity(identity.cluster(), owner.node(), identity.disk(), identity.createdMillis());
            DiskDirectory directory = new DiskDirectory(files, path, own, lock, obeyed, label);
            directory.obey(owner.map());
            if (!own.equals(identity)) {
                directory.noteAdoption(identity.node());
            }
            opened = true;
            return directory;
        } finally {
            if (!opened && lock != null) {
                lock.close();
            }
        }
    }

    private static void requireMayBecomeDisk(FileSystem files, String path, Owner owner) throws DiskMissingException {
        if (owner.expected() != null) {
            throw new DiskMissingException(path, owner.expected());
        }
        Optional<String> unmounted = files.realPath("").flatMap(MountPoints::whyUnmounted);
        if (unmounted.isPresent()) {
            throw new DiskMissingException(path, unmounted.get());
        }
    }

    private static void requireReadableLabel(FileSystem files, String path) throws DiskRefusedException {
        try {
            DiskLabel.read(files);
        } catch (IOException e) {
            throw new DiskRefusedException(path, String.valueOf(e.getMessage()));
        }
    }

    /** Disks that were declared lost have no path, so their successor gets their class only if they agree. */
    private static DiskClass classOfLostDisks(Owner owner) {
        List<DiskClass> classes = owner.map().disks().values().stream()
                .filter(disk -> disk.node().equals(owner.node()) && disk.path().isEmpty())
                .map(Disk::diskClass)
                .distinct()
                .toList();
        return classes.size() == 1 ? classes.getFirst() : DiskClass.DEFAULT;
    }

    /** The map has decided already, so a disk that cannot be written is used all the same. */
    private void noteAdoption(NodeId former) {
        LOG.info("disk {} at {} was adopted from node {}", identity.disk(), path, former);
        if (readOnly()) {
            return;
        }
        label.store();
        obeyed.store();
        try {
            files.replace(DiskIdentity.FILE_NAME, identity.encode());
        } catch (IOException e) {
            LOG.warn("disk {} still names its former node: {}", path, e.getMessage());
        }
    }

    /** Returns the identity of the disk in a directory, or nothing if the directory is empty or missing. Writes nothing. */
    public static Optional<DiskIdentity> identify(FileSystem files, String path)
            throws DiskRefusedException, IOException {
        if (!files.exists("")) {
            return Optional.empty();
        }
        if (files.exists(DiskIdentity.FILE_NAME)) {
            return Optional.of(read(files, path));
        }
        requireEmpty(files, path);
        return Optional.empty();
    }

    /** Opens the disk of any node for reading only, unless another process is using it. */
    public static DiskDirectory inspect(FileSystem files, String path) throws DiskRefusedException, IOException {
        DiskIdentity identity = read(files, path);
        FileSystem.Lock lock = lock(files, path);
        if (lock != null) {
            lock.close();
        }
        return new DiskDirectory(
                files,
                path,
                identity,
                null,
                ObeyedRevision.read(files, path),
                new DiskLabel(files, path, false, DiskClass.DEFAULT));
    }

    private static DiskIdentity read(FileSystem files, String path) throws DiskRefusedException, IOException {
        try {
            return DiskIdentity.decode(files.readSmall(DiskIdentity.FILE_NAME, MAX_IDENTITY_BYTES));
        } catch (FormatException e) {
            throw new DiskRefusedException(path, "its identity file " + e.getMessage());
        }
    }

    private static void requireOwn(DiskIdentity identity, ObeyedRevision obeyed, String path, Owner owner)
            throws DiskRefusedException {
        if (!identity.cluster().equals(owner.cluster())) {
            throw new DiskRefusedException(
                    path, "belongs to cluster " + identity.cluster() + ", not to " + owner.cluster());
        }
        Disk known = owner.map().disks().get(identity.disk());
        boolean assigned = known != null && known.node().equals(owner.node());
        if (assigned || identity.node().equals(owner.node()) && !isGivenAway(identity, obeyed, owner.map())) {
            return;
        }
        if (known == null) {
            throw new DiskRefusedException(
                    path,
                    "belongs to node " + identity.node() + ", not to " + owner.node()
                            + ", and is not on the cluster map: empty it to use it as a new disk");
        }
        Node holder = owner.map().nodes().get(known.node());
        String advice = known.isInUse(holder)
                ? "which is using it: this may be a copy"
                : "which is not using it. If this is the disk and not an outdated copy, run 'coffer admin disk adopt "
                        + known.id() + " --node " + owner.node() + "'";
        throw new DiskRefusedException(
                path, "belongs to node " + (holder == null ? known.node() : holder.label()) + ", " + advice, true);
    }

    /** A map that is older than one that the disk has obeyed, as that of a backup is, may not know of an adoption. */
    private static boolean isGivenAway(DiskIdentity identity, ObeyedRevision obeyed, ClusterMap map) {
        Disk known = map.disks().get(identity.disk());
        return known != null && !known.node().equals(identity.node()) && map.revision() >= obeyed.revision();
    }

    /** Whether another node has adopted this disk, or a copy of it, since it was opened. */
    public boolean isGivenAway(ClusterMap map) {
        return isGivenAway(identity, obeyed, map);
    }

    private static void requireEmpty(FileSystem files, String path) throws DiskRefusedException, IOException {
        List<String> names = files.list("");
        for (String name : names) {
            if (!HARMLESS.contains(name)) {
                throw new DiskRefusedException(path, "isn't a disk of Coffer and isn't empty: it has " + name);
            }
        }
    }

    private static FileSystem.@Nullable Lock lock(FileSystem files, String path)
            throws DiskRefusedException, IOException {
        try {
            return files.lock(LOCK);
        } catch (AlreadyLockedException e) {
            throw new DiskRefusedException(path, "is in use by another process");
        } catch (ReadOnlyException e) {
            return null;
        }
    }

    private static void create(FileSystem files, Owner owner, long nowMillis, RandomGenerator random)
            throws IOException {
        if (owner.newClass() != null && !files.exists(DiskLabel.FILE_NAME)) {
            DiskLabel.write(files, owner.newClass());
        }
        DiskId disk = new DiskId(randomUuid(random));
        files.replace(
                DiskIdentity.FILE_NAME, new DiskIdentity(owner.cluster(), owner.node(), disk, nowMillis).encode());
    }

    /** A version 4 UUID out of this generator. */
    private static UUID randomUuid(RandomGenerator random) {
        long high = random.nextLong() & ~0xf000L | 0x4000L;
        long low = random.nextLong() & ~(0b11L << 62) | 0b10L << 62;
        return new UUID(high, low);
    }

    public FileSystem files() {
        return files;
    }

    public String path() {
        return path;
    }

    /** Watches the calls of the disk in this directory, beginning with those that open it. */
    public HangWatch hangWatch() {
        return hangWatch;
    }

    public DiskIdentity identity() {
        return identity;
    }

    /** The highest revision of the cluster map that was obeyed with this disk, as far as it is remembered. */
    public long obeyedRevision() {
        return obeyed.revision();
    }

    public DiskLabel label() {
        return label;
    }

    /** Takes note that a cluster map was obeyed. An older one, as that of a backup is, does not change the class. */
    public void obey(ClusterMap map) {
        Disk mapped = map.disks().get(identity.disk());
        if (mapped != null && map.revision() >= obeyed.revision()) {
            label.follow(mapped.diskClass());
        }
        obeyed.raise(map.revision());
    }

    /** Has the disk remember its class and the highest revision that was obeyed; returns whether either is new. */
    public boolean storeObeyed() {
        if (isRemoved()) {
            return false;
        }
        boolean relabelled = label.store();
        return obeyed.store() || relabelled;
    }

    public CheckCursors cursors() {
        return cursors;
    }

    public void storeCursors() {
        hangWatch.calls().call(PendingCalls.Kind.WRITE, () -> !readOnly() && !isRemoved() && cursors.store());
    }

    /** Whether the disk is known to be gone from its path. Nothing may be written there then: the next start would refuse the directory. */
    public boolean isRemoved() {
        try {
            return !files.exists(DiskIdentity.FILE_NAME);
        } catch (IOException e) {
            LOG.debug("can't tell whether {} is still there", path, e);
            return false;
        }
    }

    /** Gives the lock back, and returns the same directory for reading only. */
    public DiskDirectory forReading() throws IOException {
        if (lock != null) {
            lock.close();
        }
        return new DiskDirectory(files, path, identity, null, obeyed, label);
    }

    /** Whether it is only read, as on a file system that can't be written. */
    public boolean readOnly() {
        return lock == null;
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            storeObeyed();
            storeCursors();
            lock.close();
        }
    }
}
