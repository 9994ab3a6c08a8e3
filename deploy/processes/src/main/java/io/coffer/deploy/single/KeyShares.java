package io.coffer.deploy.single;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Verify.verify;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the cluster key to its places, whole or in shares, and changes between arrangements. Used by one thread at a time.
 *
 * <p>Invariants, which hold after a crash or a failure at any step:
 *
 * <ol>
 *   <li>Nothing is destroyed before the new arrangement is durable in all its places. So either the former or the new one is complete.
 *   <li>A drive gets at most one share of a generation, and each generation has new random keys.
 *   <li>The whole key is written only where the rule forbids shares, and never to the system place.
 *   <li>Another key is never destroyed: its shares stay, and its file is kept under another name. That includes a later state of this key.
 *   <li>A copy of the store in other directories keeps its share in the system place.
 *   <li>No version of the key that is in use is ever dropped, and new shares are written only after they have opened the key.
 * </ol>
 */
final class KeyShares {
    private static final Logger LOG = LoggerFactory.getLogger(KeyShares.class);
    private static final String PROBE = ClusterKey.FILE + ".probe" + FileSystem.TEMPORARY_SUFFIX;

    private final SecureRandom random;
    private ClusterKey key;

    /** The reasons why places are left out, by path. Such a place must pass a test write before it counts again. */
    private final Map<String, String> failures = new TreeMap<>();

    /** Whether the system place may have a share of this store. Otherwise a share there is that of a copy of the store, such as a trial restore. */
    private boolean usedSystem;

    /** The paths of all directories that have been offered as places. */
    private final Set<String> ownPaths = new HashSet<>();

    private long generation;

    /** The paths of the places that got the last generation, grouped by drive; empty while the key is whole. */
    private List<List<String>> holders = List.of();

    private final Map<String, byte[]> shares = new HashMap<>();

    /** Runs an access to a place, and fails if that hangs. */
    interface Calls {
        void run(PendingCalls.Action<IOException> action) throws IOException;
    }

    /**
     * A directory for keys.
     *
     * @param drives the names of the file system and the drives below it. Places with a name in common fail together
     */
    record Place(String path, FileSystem keys, Set<String> drives, boolean isSystem, Calls calls) {
        /** A directory on a drive is never created, because the drive may have been unmounted. */
        void prepare() throws IOException {
            if (isSystem) {
                keys.createDirectories("");
            }
        }
    }

    interface Rule {
        /** The reason why each of so many drives needs the whole key; empty if it can be shared. */
        Optional<String> whyWhole(int drives, boolean hasSystem);
    }

    /**
     * @param generation 0 if the key is whole
     * @param directories the paths of the store's directories that have the key or a share
     * @param key the state of the key that they have. It is an earlier one while the system place is full, but has all versions in use
     */
    record Arrangement(long generation, String whyWhole, List<String> directories, ClusterKey key) {
        boolean isShared() {
            return generation > 0;
        }
    }

    private static final class PlaceException extends Exception {
        private final transient Place place;

        PlaceException(Place place, IOException cause) {
            super(cause.getMessage(), cause);
            this.place = place;
        }
    }

    /** @param generation the highest one that is known to have been made */
    KeyShares(ClusterKey key, long generation, boolean usedSystem, SecureRandom random) {
        this.key = key;
        this.generation = generation;
        this.usedSystem = usedSystem;
        this.random = random;
    }

    /** Has {@link #arrange} write a later state of the key. It gets a new generation, so no earlier share helps to open it. */
    void follow(ClusterKey next) {
        checkArgument(
                KeyVersions.covers(next, KeyVersions.inUse(key)),
                "a version of the cluster key that is in use would be dropped");
        if (!next.equals(key)) {
            key = next;
            holders = List.of();
        }
    }

    /**
     * Brings the places into the arrangement that the rule asks for, without those that fail. Writes nothing if they are in it already. The first
     * call makes a new generation, because it cannot know which places have left.
     *
     * @param exposing is called with the directories that have the whole key or are about to get it, before any of them changes
     * @throws IOException if none of the directories works
     */
    Arrangement arrange(List<Place> directories, Optional<Place> system, Rule rule, Consumer<List<String>> exposing)
            throws IOException {
        ownPaths.addAll(pathsOf(directories));
        List<Place> working = new ArrayList<>(directories);
        Optional<Place> other = system;
        Map<String, String> failed = new TreeMap<>();
        try {
            while (!working.isEmpty()) {
                try {
                    boolean counts =
                            other.filter(one -> isApart(one, directories)).isPresent();
                    return attempt(working, other, counts, rule, exposing);
                } catch (PlaceException e) {
                    failed.put(e.place.path(), String.valueOf(e.getMessage()));
                    if (!working.remove(e.place)) {
                        // After any other error, a share that can be read may be only in the cache.
                        Optional<Arrangement> former =
                                e.getCause() instanceof NoSpaceException && isApart(e.place, directories)
                                        ? standing(working, e.place, rule)
                                        : Optional.empty();
                        if (former.isPresent()) {
                            return former.get();
                        }
                        other = Optional.empty();
                    }
                }
            }
            throw new IOException("no directory can keep the cluster key: " + failed);
        } finally {
            failed.forEach((path, why) -> {
                if (!failures.containsKey(path)) {
                    LOG.warn("{} cannot keep the cluster key or a share of it: {}", path, why);
                }
            });
            failures.clear();
            failures.putAll(failed);
        }
    }

    /**
     * The shares that the places have already, if the system place has no room for a new one and the drives would otherwise get the whole key. They are
     * as safe as new ones, except that they also match those of drives that have left.
     */
    private Optional<Arrangement> standing(List<Place> directories, Place system, Rule rule) {
        int drives = byDrive(directories).size();
        if (rule.whyWhole(drives, true).isPresent()
                || rule.whyWhole(drives, false).isEmpty()) {
            return Optional.empty();
        }
        List<Map<String, byte[]>> found = new ArrayList<>();
        try {
            found.add(read(system));
            for (Place place : directories) {
                found.add(read(place));
            }
        } catch (PlaceException e) {
            return Optional.empty();
        }
        return found.getFirst().keySet().stream()
                .filter(name -> found.stream().noneMatch(files -> files.containsKey(ClusterKey.FILE)))
                .flatMap(name -> open(
                        found.stream()
                                .map(files -> files.getOrDefault(name, new byte[0]))
                                .toList(),
                        drives + 1)
                        .filter(opened -> KeyVersions.covers(opened, KeyVersions.inUse(key)))
                        .map(opened -> new Arrangement(KeyShare.generationOf(name), "", pathsOf(directories), opened))
                        .stream())
                .findFirst();
    }

    /** The key, if the contents are the intact shares of so many places, and belong together. */
    private static Optional<ClusterKey> open(List<byte[]> contents, int places) {
        List<KeyShare> decoded = contents.stream()
                .flatMap(content -> KeyShare.decode(content).stream())
                .toList();
        boolean belong = decoded.size() == contents.size()
                && contents.stream().map(ByteBuffer::wrap).distinct().count() == places
                && decoded.stream()
                        .skip(1)
                        .allMatch(share -> share.openWith(decoded.getFirst()).isPresent());
        return belong ? decoded.getLast().openWith(decoded.getFirst()) : Optional.empty();
    }

    static boolean isApart(Place place, List<Place> others) {
        return others.stream().allMatch(other -> Collections.disjoint(place.drives(), other.drives()));
    }

    private Arrangement attempt(
            List<Place> directories,
            Optional<Place> system,
            boolean systemCounts,
            Rule rule,
            Consumer<List<String>> exposing)
            throws PlaceException {
        List<List<String>> drives = byDrive(directories);
        Optional<String> whyWhole = rule.whyWhole(drives.size(), systemCounts);
        boolean whole = whyWhole.isPresent();
        Optional<Place> systemHolder = system.filter(_ -> systemCounts && !whole);
        usedSystem |= systemHolder.isPresent();

        // The system place loses its former share first, because only the shares on the drives record that it has one.
        List<Place> all =
                new ArrayList<>(system.filter(_ -> usedSystem).stream().toList());
        all.addAll(directories);
        Map<Place, Map<String, byte[]>> found = new LinkedHashMap<>();
        for (Place place : all) {
            found.put(place, inspect(place));
        }
        exposing.accept(pathsOf(directories.stream()
                .filter(place -> whole || found.getOrDefault(place, Map.of()).containsKey(ClusterKey.FILE))
                .toList()));

        if (whole) {
            verify(directories.stream().noneMatch(Place::isSystem), "the system place would get the whole key");
            holders = List.of();
            shares.clear();
            directories.forEach(place -> shares.put(place.path(), key.bytes()));
        } else {
            systemHolder.ifPresent(place -> drives.add(List.of(place.path())));
            if (!drives.equals(holders) || !isComplete(found)) {
                split(drives, pathsOf(directories), systemHolder, found);
            }
        }
        if (!isComplete(found)) {
            verify(
                    pathsOf(List.copyOf(found.keySet())).containsAll(shares.keySet()),
                    "the former key files would be destroyed before all places have the new ones");
            for (Map.Entry<Place, Map<String, byte[]>> place : found.entrySet()) {
                write(place.getKey(), place.getValue());
            }
            for (Map.Entry<Place, Map<String, byte[]>> place : found.entrySet()) {
                destroyFormer(place.getKey(), place.getValue());
            }
        }
        usedSystem &= systemHolder.isPresent() || system.isEmpty();
        return new Arrangement(whole ? 0 : generation, whyWhole.orElse(""), pathsOf(directories), key);
    }

    /** Groups the paths of the places that are connected by a common file system or drive. */
    static List<List<String>> byDrive(List<Place> places) {
        List<List<Place>> groups = new ArrayList<>();
        for (Place place : places) {
            List<Place> group = new ArrayList<>();
            groups.removeIf(earlier -> !isApart(place, earlier) && group.addAll(earlier));
            group.add(place);
            groups.add(group);
        }
        return new ArrayList<>(groups.stream().map(KeyShares::pathsOf).toList());
    }

    private static List<String> pathsOf(List<Place> places) {
        return places.stream().map(Place::path).toList();
    }

    private Map<String, byte[]> inspect(Place place) throws PlaceException {
        if (failures.containsKey(place.path())) {
            on(place, () -> {
                place.prepare();
                place.keys().replace(PROBE, new byte[1]);
                place.keys().delete(PROBE);
            });
        }
        return read(place);
    }

    /** Reads the files of the key, including those that a crash has left. An unreadable one is empty. */
    private static Map<String, byte[]> read(Place place) throws PlaceException {
        Map<String, byte[]> files = new ConcurrentHashMap<>();
        on(place, () -> {
            FileSystem keys = place.keys();
            for (String name : keys.exists("") ? keys.list("") : List.<String>of()) {
                if (KeyFiles.isOfClusterKey(name)) {
                    files.put(name, KeyFiles.read(keys, name).orElse(new byte[0]));
                }
            }
        });
        return files;
    }

    private void split(
            List<List<String>> drives,
            List<String> directories,
            Optional<Place> system,
            Map<Place, Map<String, byte[]>> found) {
        found.values().stream()
                .flatMap(files -> files.keySet().stream())
                .forEach(name -> generation = Math.max(generation, KeyShare.generationOf(name)));
        generation++;
        List<KeyShare> made = KeyShare.split(
                key,
                generation,
                drives.size(),
                directories,
                system.map(Place::path).orElse(""),
                random);
        List<byte[]> encoded = made.stream().map(KeyShare::encode).toList();
        verify(open(encoded, drives.size()).equals(Optional.of(key)), "the new shares do not open the cluster key");
        holders = drives;
        shares.clear();
        for (int i = 0; i < drives.size(); i++) {
            byte[] share = encoded.get(i);
            drives.get(i).forEach(path -> shares.put(path, share));
        }
    }

    /** The name of the file that has the key or the share in the present arrangement. */
    private String currentFile() {
        return holders.isEmpty() ? ClusterKey.FILE : KeyShare.fileOf(generation);
    }

    private boolean isComplete(Map<Place, Map<String, byte[]>> found) {
        return found.entrySet().stream()
                .allMatch(place -> Arrays.equals(
                                place.getValue().get(currentFile()),
                                shares.get(place.getKey().path()))
                        && former(place.getKey(), place.getValue()).isEmpty());
    }

    private List<String> former(Place place, Map<String, byte[]> files) {
        return files.entrySet().stream()
                .filter(file -> !(file.getKey().equals(currentFile()) && shares.containsKey(place.path())))
                .filter(file -> KeyShare.generationOf(file.getKey()) == 0
                        || KeyShare.decode(file.getValue())
                                .map(share -> isOwn(share, place))
                                .orElse(true))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * Whether a share belongs to this store. A copied or restored store has the same id and key, and therefore the same
     * system place, so only the directories distinguish them.
     */
    private boolean isOwn(KeyShare share, Place place) {
        return KeyVersions.has(key, share.fingerprint())
                && !(place.isSystem() && Collections.disjoint(share.directories(), ownPaths));
    }

    private void write(Place place, Map<String, byte[]> files) throws PlaceException {
        byte[] content = shares.get(place.path());
        if (content == null) {
            return;
        }
        String name = currentFile();
        boolean isShare = !holders.isEmpty();
        byte[] whole = files.getOrDefault(ClusterKey.FILE, new byte[0]);
        boolean isOther = whole.length > 0
                && ClusterKey.parse(whole)
                        .filter(found -> KeyVersions.covers(key, KeyVersions.inUse(found)))
                        .isEmpty();
        Sealer sealer = key.sealer(random);
        on(place, () -> {
            FileSystem keys = place.keys();
            place.prepare();
            if (isOther) {
                new KeyFiles(keys, sealer, _ -> isShare).replace(KeyFiles.REPLACED_KEY, whole);
                LOG.warn("keys/{} in {} was damaged, and is replaced", ClusterKey.FILE, place.path());
            }
            if (Arrays.equals(files.get(name), content)) {
                keys.syncDirectory(""); // a killed process may have left the entry unsynced
            } else {
                keys.replaceSecret(name, content);
            }
        });
    }

    private void destroyFormer(Place place, Map<String, byte[]> files) throws PlaceException {
        for (String name : former(place, files)) {
            on(place, () -> place.keys().destroy(name));
        }
    }

    private static void on(Place place, PendingCalls.Action<IOException> action) throws PlaceException {
        try {
            place.calls().run(action);
        } catch (IOException e) {
            throw new PlaceException(place, e);
        }
    }

    /** The places that the last arrangement had to leave out, with the reasons. */
    Map<String, String> failures() {
        return Map.copyOf(failures);
    }
}
