package io.coffer.deploy.single;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.Sysfs;
import io.coffer.deploy.single.KeyShares.Arrangement;
import io.coffer.deploy.single.KeyShares.Place;
import java.io.File;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the cluster key is shared among the drives and the system place, a directory on the system disk. Used by one thread at a time.
 */
final class KeyPlaces {
    private static final Logger LOG = LoggerFactory.getLogger(KeyPlaces.class);
    private static final Duration DISK_PATIENCE = Duration.ofSeconds(10);

    /** The types of file system whose content ends with a reboot or with its container. */
    private static final Set<String> VOLATILE = Set.of("tmpfs", "ramfs", "rootfs", "overlay", "fuse.fuse-overlayfs");

    private static final String ADD_SYSTEM_PLACE =
            "set XDG_STATE_HOME to a writable directory on another drive (in a container, mount a volume at /state)";

    private final StoreKeys keys;
    private final KeyShares shares;
    private final Optional<String> system;

    /** The calls to each place by its path, kept apart so that a hanging place does not hold up the others. */
    private final Map<String, IsolatedCalls> calls = new ConcurrentHashMap<>();

    private boolean wasShared;
    private volatile boolean closed;

    /** @param generation the highest one that is on record */
    KeyPlaces(StoreKeys keys, FoundKeys found, Optional<String> system, long generation, SecureRandom random) {
        // The system place stays where it is, because a command run by hand lacks the variables of the service.
        Optional<String> former = found.formerSystem().filter(path -> new File(path).canWrite());
        this.keys = keys;
        this.system = former.or(() -> system);
        this.wasShared = found.hasShareOf(keys.clusterKey());
        this.shares = new KeyShares(keys.clusterKey(), generation, former.isPresent(), random);
    }

    /** The path of a store's system place: below the state directory of the service, or else that of the user. */
    static Optional<String> systemPlace(Map<String, String> environment, ClusterId cluster) {
        return below(environment, "STATE_DIRECTORY", "key-shares")
                .or(() -> below(environment, "XDG_STATE_HOME", "coffer"))
                .or(() -> below(environment, "HOME", ".local/state/coffer"))
                .map(directory -> new File(directory, cluster.toString()).getPath());
    }

    private static Optional<File> below(Map<String, String> environment, String variable, String name) {
        return Optional.ofNullable(environment.get(variable))
                .filter(path -> path.startsWith("/"))
                .map(path -> new File(path, name));
    }

    /**
     * The key is shared only if two places remain after every loss of drives that the data survive. The metadata, with the small objects, survive the
     * loss of a drive under any policy.
     *
     * @param tolerated the number of drives whose loss the best protected data survive
     */
    static Optional<String> whyWhole(int drives, boolean hasSystem, int tolerated) {
        if (drives < 2) {
            return Optional.of(
                    "all working directories of the store are on one drive: add a directory on another drive");
        }
        if (!hasSystem && drives - Math.max(1, tolerated) < 2) {
            return Optional.of(
                    "shares on " + drives + " drives alone would not survive the failures that the data survive: "
                            + ADD_SYSTEM_PLACE + ", or add drives");
        }
        return Optional.empty();
    }

    /** The number of drives whose loss the best protected volume survives. */
    static int tolerated(ClusterMap map) {
        return map.volumes().values().stream()
                .mapToInt(volume -> volume.scheme().losses())
                .max()
                .orElse(0);
    }

    /** Runs, with a timeout, any access to a directory that decides whether it is a place. */
    IsolatedCalls callsTo(String path) {
        return calls.computeIfAbsent(path, _ -> new IsolatedCalls("key-place", DISK_PATIENCE));
    }

    /** Returns a directory as a place, and creates its {@code keys/}. Its drive must be mounted. */
    Place create(StoreDirectory directory) throws IOException {
        return callsTo(directory.absolutePath()).call(() -> {
            try {
                directory.inside(StoreDirectory.KEYS);
            } catch (StartException e) {
                throw new IOException(e.getMessage(), e);
            }
            return place(directory.absolutePath(), directory.pathOf(StoreDirectory.KEYS));
        });
    }

    private Place place(String path, String keysPath) throws IOException {
        String real = DirectoryNames.canonical(keysPath);
        RealFileSystem files = RealFileSystem.at(keysPath);
        Set<String> drives = new HashSet<>(Sysfs.ofHost().drivesUnder(real));
        drives.add("file system " + files.device().orElse("unknown"));
        return new Place(
                path,
                files,
                drives,
                path.equals(keysPath),
                action -> callsTo(path).run(() -> {
                    // A store that has been closed must not write beside the one that started in its place.
                    if (closed) {
                        throw new IOException("the store is closed");
                    }
                    action.run();
                }));
    }

    /**
     * Gives the directories the key or its shares, and has the other files in {@code keys/} follow from then on.
     *
     * @param mayShare whether the store is at a version that has shares
     * @param exposing see {@link KeyShares#arrange}
     */
    Arrangement arrange(List<Place> directories, boolean mayShare, int tolerated, Consumer<List<String>> exposing)
            throws IOException {
        Optional<Place> other = findSystem();
        Optional<Place> durable = other.filter(place -> !isVolatile(place));
        Optional<Place> forRoot = other.filter(place -> KeyShares.isApart(place, directories));
        // An operator finds a generated pair only in its file, so the key stays whole if that file has no other place.
        // This does not apply once the key is shared: a later failure of the system disk must not expose the key.
        boolean rootStays = !wasShared && forRoot.isEmpty() && keys.hasRootFile();
        KeyShares.Rule rule = (drives, hasSystem) -> !mayShare
                ? Optional.of("the upgrade is not finished")
                : whyWhole(drives, hasSystem, tolerated)
                        .or(() -> Optional.of("keys/root has no place outside the data drives: " + ADD_SYSTEM_PLACE)
                                .filter(_ -> rootStays));
        shares.follow(keys.clusterKey());
        Arrangement now = shares.arrange(directories, durable, rule, exposing);
        if (now.isShared() && !wasShared) {
            LOG.info("the cluster key is shared, so no drive alone has it");
        } else if (!now.isShared() && wasShared) {
            LOG.warn("each drive now has the whole cluster key, because {}", now.whyWhole());
        }
        wasShared = now.isShared();
        keys.follow(now.isShared(), forRoot.map(Place::keys));
        return now;
    }

    /** Whether {@link #arrange} would share the key if all of these directories work. */
    boolean couldShare(List<StoreDirectory> mounted, int tolerated) throws IOException {
        List<Place> directories = new ArrayList<>();
        for (StoreDirectory directory : mounted) {
            directories.add(place(directory.absolutePath(), directory.pathOf(StoreDirectory.KEYS)));
        }
        boolean hasSystem = findSystem()
                .filter(place -> !isVolatile(place) && KeyShares.isApart(place, directories))
                .isPresent();
        return whyWhole(KeyShares.byDrive(directories).size(), hasSystem, tolerated)
                .isEmpty();
    }

    /** Empty if there is no system place, or if it cannot be written. Nothing is created yet. */
    private Optional<Place> findSystem() {
        if (system.isEmpty()) {
            return Optional.empty();
        }
        String path = system.get();
        try {
            return callsTo(path).call(() -> {
                File existing = new File(path);
                while (!existing.exists() && existing.getParentFile() != null) {
                    existing = existing.getParentFile();
                }
                return existing.isDirectory() && existing.canWrite()
                        ? Optional.of(place(path, path))
                        : Optional.<Place>empty();
            });
        } catch (IOException e) {
            LOG.debug("{} cannot be used", path, e);
            return Optional.empty();
        }
    }

    private static boolean isVolatile(Place place) {
        try {
            String real = DirectoryNames.canonical(place.path());
            return VOLATILE.contains(Sysfs.ofHost().typeUnder(real))
                    || Sysfs.ofHost().isInContainerLayer(real);
        } catch (IOException e) {
            return true;
        }
    }

    /** The state of the key that the places are to have. */
    ClusterKey key() {
        return keys.clusterKey();
    }

    /** The places that the last arrangement had to leave out, with the reasons. */
    Map<String, String> failures() {
        return shares.failures();
    }

    void close() {
        closed = true;
    }
}
