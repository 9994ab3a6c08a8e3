package io.coffer.deploy.single;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.MountPoints;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.dataserver.disk.DiskLabel;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.backup.BackupSource;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One directory of {@code coffer server}, as docs/internals/formats/store-directory.md describes it. Inspecting a directory changes nothing;
 * {@link StoreDirectories} decides how it is used.
 */
public final class StoreDirectory {
    static final String DISK = "disk";
    public static final String META = "meta";
    public static final String KEYS = RootCredentials.KEYS;

    static final String STORE = BackupSource.STORE;

    /** The marker file that exists while a store is being founded. It shows that nothing in the directory was ever served. */
    private static final String FOUNDING = "founding";

    static final String LOST_AND_FOUND = "lost+found";
    private static final int MAX_STORE_BYTES = 4096;

    /** The entries that a directory may have: those that {@code mkfs} leaves, and our own. */
    private static final Set<String> EXPECTED =
            Set.of(LOST_AND_FOUND, STORE, STORE + FileSystem.TEMPORARY_SUFFIX, FOUNDING, DISK, META, KEYS);

    private static final Pattern FORM =
            Pattern.compile("coffer-store: 1\ncluster: ([0-9a-f-]{36})\nnode: ([0-9a-f-]{36})\n");

    private static final Pattern OTHER_LAYOUT = Pattern.compile("coffer-store: (?!1\n)\\d+\n");

    private final String path;
    private final FileSystem files;

    private StoreDirectory(String path, FileSystem files) {
        this.path = path;
        this.files = files;
    }

    /** The ids of a store's cluster and node. */
    record Identity(ClusterId cluster, NodeId node) {
        /** @param name the file's name, for messages */
        static Identity of(String name, byte[] content) throws StartException {
            Matcher matcher = FORM.matcher(new String(content, StandardCharsets.UTF_8));
            if (!matcher.matches()) {
                throw new StartException(name + " is damaged or from a newer release");
            }
            return new Identity(ClusterId.parse(matcher.group(1)), NodeId.parse(matcher.group(2)));
        }
    }

    /** The refusal of a directory that contains an entry which does not belong to a single-node deployment. */
    static final class OtherFilesException extends StartException {
        private final String path;

        private OtherFilesException(String path, String entry) {
            super(path + " holds '" + entry + "', which is not Coffer's: give an empty directory");
            this.path = path;
        }

        String path() {
            return path;
        }
    }

    /** Work on files that may fail. */
    @FunctionalInterface
    private interface Access<T> {
        T run() throws IOException, StartException;
    }

    /**
     * Examines a directory, which need not exist.
     *
     * @throws StartException if it holds anything that is not Coffer's
     */
    public static StoreDirectory at(String path) throws StartException {
        if (new File(path).isFile()) {
            throw new StartException(path + " is a file: give a directory");
        }
        try {
            FileSystem root = RealFileSystem.at("/");
            String relative = DirectoryNames.canonical(path).substring(1);
            if (relative.isEmpty()) {
                throw new StartException("the root directory can't be a store");
            }
            FileSystem files = root.subdirectory(relative);
            for (String name : root.exists(relative) ? files.list("") : List.<String>of()) {
                if (name.equals(DiskLabel.FILE_NAME)) {
                    throw new StartException(
                            "move the file '" + name + "' from " + path + " into its subdirectory '" + DISK + "'");
                }
                if (!EXPECTED.contains(name)) {
                    throw new OtherFilesException(path, name);
                }
            }
            return new StoreDirectory(path, files);
        } catch (IOException e) {
            throw new StartException("can't use " + path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Whether the directory holds nothing of a store. Empty subdirectories do not count, because they may be mount
     * points for other disks.
     */
    boolean isNew() throws StartException {
        return reading(() -> !files.exists("")
                || !files.exists(STORE)
                        && isEmpty(META)
                        && isEmpty(KEYS)
                        && !files.exists(DISK + "/" + DiskIdentity.FILE_NAME));
    }

    private boolean isEmpty(String name) throws IOException {
        return !files.exists(name) || files.list(name).stream().allMatch(LOST_AND_FOUND::equals);
    }

    /** Whether the founding of a store in this directory was interrupted. If so, its content was never served to anybody. */
    boolean isHalfFounded() throws StartException {
        return reading(() -> files.exists(FOUNDING));
    }

    /** Fails unless the disk delivers the files that identify the store, whatever they contain. A file system that has failed may still list them. */
    void requireReadable() throws StartException {
        reading(() -> {
            for (String name : List.of(STORE, META + "/" + MetaServerIdentity.FILE)) {
                if (files.exists(name)) {
                    try (StorageFile file = files.open(name, OpenMode.READ)) {
                        file.read(ByteBuffer.allocate(1), 0);
                    }
                }
            }
            return true;
        });
    }

    /** Whether a directory has files of a store, and its disk delivers them. */
    static boolean isPresent(String path) {
        try {
            StoreDirectory directory = at(path);
            directory.requireReadable();
            return !directory.isNew();
        } catch (StartException e) {
            return false;
        }
    }

    /** Whether the directory has metadata. It fails if they lack the file {@code store}. */
    boolean holdsMetadata() throws StartException {
        return reading(() -> {
            boolean holds = files.exists(META)
                    && MetaServerIdentity.read(files.subdirectory(META)).isPresent();
            if (holds && !files.exists(STORE)) {
                throw new StartException(path + " has metadata but no file '" + STORE + "': it is damaged");
            }
            return holds;
        });
    }

    /** The store's identity; empty if this directory does not hold it. */
    Optional<Identity> identity() throws StartException {
        return reading(() -> {
            if (!files.exists(STORE)) {
                return Optional.empty();
            }
            byte[] content = files.readSmall(STORE, MAX_STORE_BYTES);
            Optional<Identity> checked = identityOfMetadata().filter(known -> isMeant(known, content));
            return checked.isPresent() ? checked : Optional.of(Identity.of(path + "/" + STORE, content));
        });
    }

    /** The identity stored with the metadata, which has a checksum, unlike the file {@code store}. Empty if it is missing or damaged. */
    private Optional<Identity> identityOfMetadata() throws IOException {
        try {
            return MetaServerIdentity.read(files.subdirectory(META))
                    .map(found -> new Identity(found.cluster(), found.node()));
        } catch (DamagedFileException e) {
            return Optional.empty();
        }
    }

    /** Whether a file {@code store}, which may be damaged, belongs neither to another store nor to a newer release. */
    private static boolean isMeant(Identity identity, byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        return FORM.matcher(text).matches()
                ? text.contains(identity.cluster().toString())
                        || text.contains(identity.node().toString())
                : !OTHER_LAYOUT.matcher(text).lookingAt();
    }

    /** The intact content of the file {@code store} in the directory whose metadata are in use. */
    byte[] storeContent() throws IOException {
        Optional<Identity> checked = identityOfMetadata();
        return checked.isPresent()
                ? text(checked.get()).getBytes(StandardCharsets.UTF_8)
                : files.readSmall(STORE, MAX_STORE_BYTES);
    }

    /**
     * The cluster whose chunks are in the directory; empty if there are none, or if the disk is unreadable, which is
     * reported when it is opened.
     */
    Optional<ClusterId> clusterOfChunks() {
        return diskIdentity().map(DiskIdentity::cluster);
    }

    Optional<DiskIdentity> diskIdentity() {
        String identity = DISK + "/" + DiskIdentity.FILE_NAME;
        try {
            return files.exists(identity)
                    ? Optional.of(DiskIdentity.decode(files.readSmall(identity, MAX_STORE_BYTES)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private <T> T reading(Access<T> access) throws StartException {
        try {
            return access.run();
        } catch (IOException e) {
            throw new StartException("can't read " + path + ": " + e.getMessage(), e);
        }
    }

    /** The class that its disk gets in a new store. */
    DiskClass diskClass() throws StartException {
        return reading(() -> DiskLabel.read(existing(DISK)).orElse(DiskClass.DEFAULT));
    }

    /** Refuses to begin a store or its metadata in an empty mount point. */
    void requireMounted() throws StartException {
        for (String name : List.of(DISK, META, KEYS)) {
            Optional<String> unmounted = MountPoints.whyUnmounted(pathOf(name));
            if (unmounted.isPresent()) {
                throw new StartException("can't use " + path + ", because " + unmounted.get());
            }
        }
    }

    /** Whether it is an empty mount point, which gets no disk until its file system is mounted. */
    boolean awaitsMount() {
        return MountPoints.whyUnmounted(pathOf(DISK)).isPresent()
                && clusterOfChunks().isEmpty();
    }

    /** Writes the marker of an unfinished store. It must precede every other write. */
    void beginFounding() throws IOException {
        files.createDirectories("");
        files.replace(FOUNDING, new byte[0]);
    }

    /** Deletes the marker, which makes the directory a part of a finished store. */
    void endFounding() throws IOException {
        files.delete(FOUNDING);
        files.syncDirectory("");
    }

    /**
     * Removes the remains of an interrupted founding. If the disk belongs to the given cluster, the founding had
     * succeeded, and only the marker is deleted.
     */
    void settle(ClusterId cluster) throws IOException {
        if (files.exists(FOUNDING) && clusterOfChunks().equals(Optional.of(cluster))) {
            endFounding();
        } else {
            undoFounding();
        }
    }

    /** Removes the remains of an interrupted founding. */
    void undoFounding() throws IOException {
        if (!files.exists(FOUNDING)) {
            return;
        }
        for (String name : List.of(DISK, META, KEYS)) {
            // The subdirectory itself stays, because it may be a mount point.
            for (String inside : files.exists(name) ? files.list(name) : List.<String>of()) {
                if (!inside.equals(LOST_AND_FOUND) && !inside.equals(DiskLabel.FILE_NAME)) {
                    files.deleteRecursively(name + "/" + inside);
                }
            }
        }
        files.deleteRecursively(STORE);
        files.deleteRecursively(STORE + FileSystem.TEMPORARY_SUFFIX);
        endFounding();
    }

    /**
     * Copies the file {@code store} from a complete directory of the same store. If the holder's own file is damaged,
     * it is rewritten too.
     */
    void takeStoreFileOf(StoreDirectory holder) throws IOException {
        byte[] store = holder.storeContent();
        if (!hasStoreFile(store)) {
            files.replace(STORE, store);
        }
        if (holder.has(STORE) && !holder.hasStoreFile(store)) {
            holder.files.replace(STORE, store);
        }
    }

    boolean hasStoreFileOf(ClusterId cluster) throws IOException {
        return files.exists(STORE)
                && new String(files.readSmall(STORE, MAX_STORE_BYTES), StandardCharsets.UTF_8)
                        .contains(cluster.toString());
    }

    private boolean hasStoreFile(byte[] content) throws IOException {
        return files.exists(STORE) && Arrays.equals(files.readSmall(STORE, MAX_STORE_BYTES), content);
    }

    void write(Identity identity) throws IOException {
        files.replace(STORE, text(identity).getBytes(StandardCharsets.UTF_8));
    }

    boolean has(String name) throws IOException {
        return files.exists(name);
    }

    /** Deletes an empty directory inside. */
    void forget(String name) throws IOException {
        if (files.exists(name) && files.list(name).isEmpty()) {
            files.delete(name);
        }
    }

    /** A directory inside, created if it is missing. */
    public FileSystem inside(String name) throws StartException {
        try {
            files.createDirectories(name);
        } catch (IOException e) {
            throw new StartException("can't create " + path + "/" + name + ": " + e.getMessage(), e);
        }
        return files.subdirectory(name);
    }

    /** A directory inside, as it is. */
    FileSystem existing(String name) {
        return files.subdirectory(name);
    }

    String path() {
        return path;
    }

    String absolutePath() {
        return pathOf("");
    }

    String pathOf(String name) {
        return files.realPath(name).orElseThrow();
    }

    private static String text(Identity identity) {
        return "coffer-store: 1\ncluster: " + identity.cluster() + "\nnode: " + identity.node() + "\n";
    }
}
