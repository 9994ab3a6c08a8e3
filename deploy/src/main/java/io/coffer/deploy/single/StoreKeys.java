package io.coffer.deploy.single;

import io.coffer.common.io.Buffers;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files in {@code keys/} of a single-node deployment. A start chooses the intact copy of each among all directories. From then on, damaged files are
 * replaced from memory, and only verified contents reach other directories and backups. Thread-safe.
 */
final class StoreKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StoreKeys.class);

    /** The last content of {@code cluster.key} that was overwritten. It may open secrets that an earlier release sealed with it. */
    private static final String REPLACED_KEY = ClusterKey.FILE + ".replaced";

    /** A chain of certificates is the longest. */
    private static final int MAX_BYTES = 1 << 20;

    /** The directory whose metadata are in use. */
    private final StoreDirectory holder;

    private final FileSystem files;
    private final ClusterKey key;
    private final boolean alone;

    /** The file of the root account's pair as the start found or made it. */
    private volatile byte @Nullable [] root;

    /** The last intact certificate and its key, by their names; they change when the certificate is renewed. */
    private volatile Map<String, byte[]> certificate = Map.of();

    private StoreKeys(StoreDirectory holder, ClusterKey key, boolean alone) {
        this.holder = holder;
        this.files = holder.existing(StoreDirectory.KEYS);
        this.key = key;
        this.alone = alone;
    }

    /**
     * Makes the key of a new store, or finds that of the metadata.
     *
     * @param acceptLoss whether to go on if no directory has that key
     */
    static StoreKeys open(
            StoreDirectories directories, MetadataClient metadata, boolean acceptLoss, SecureRandom random)
            throws StartException, IOException {
        StoreDirectory holder = directories.first();
        List<StoreDirectory> others =
                directories.all().stream().filter(other -> other != holder).toList();
        if (directories.isNew()) {
            ClusterKey made = ClusterKey.make(random);
            made.save(holder.inside(StoreDirectory.KEYS));
            return new StoreKeys(holder, made, others.isEmpty());
        }
        KeyChecks checks = KeyChecks.ofRunning(metadata);
        return acceptLoss ? chooseAcceptingLoss(holder, others, checks, random) : choose(holder, others, checks);
    }

    /** Like {@link #choose}, but without an intact cluster key it takes any that is there, or makes one. */
    static StoreKeys chooseAcceptingLoss(
            StoreDirectory holder, List<StoreDirectory> others, KeyChecks checks, SecureRandom random)
            throws StartException, IOException {
        List<byte[]> found = new ArrayList<>();
        for (StoreDirectory directory :
                Stream.concat(Stream.of(holder), others.stream()).toList()) {
            FileSystem keys = directory.existing(StoreDirectory.KEYS);
            if (keys.exists(ClusterKey.FILE)) {
                // The error may pass, and the file may be the only intact one.
                found.add(read(keys, ClusterKey.FILE)
                        .orElseThrow(() -> new StartException("keys/" + ClusterKey.FILE + " in " + directory.path()
                                + " cannot be read: make it readable, or move it away")));
            }
        }
        if (found.stream().anyMatch(checks::isClusterKey)) {
            return choose(holder, others, checks);
        }
        LOG.warn(
                "keys/{} is lost, which is accepted: access keys and encrypted objects that need it cannot be used",
                ClusterKey.FILE);
        if (found.stream().noneMatch(content -> content.length == ClusterKey.BYTES)) {
            put(
                    holder.inside(StoreDirectory.KEYS),
                    ClusterKey.FILE,
                    ClusterKey.make(random).bytes());
        }
        return choose(holder, others, new KeyChecks(List.of()));
    }

    /**
     * Puts the intact copy of each file into the holder. A file that is missing there stays so, because deleting it asks for a new one, unless the
     * cluster's key is missing too.
     */
    static StoreKeys choose(StoreDirectory holder, List<StoreDirectory> others, KeyChecks checks)
            throws StartException, IOException {
        List<Map<String, byte[]>> copies = new ArrayList<>();
        copies.add(readable(holder));
        others.forEach(other -> copies.add(readable(other)));
        byte[] content = best(
                        copies,
                        ClusterKey.FILE,
                        checks::isClusterKey,
                        candidate -> checks.countOpened(ClusterKey.of(candidate)))
                .orElseThrow(() -> new StartException("keys/" + ClusterKey.FILE
                        + (copies.stream().anyMatch(copy -> copy.containsKey(ClusterKey.FILE))
                                ? " is damaged, and no directory has an intact copy"
                                : " is missing or unreadable")
                        + ": without it no access key works; bring it back, or give --accept-lost-key"
                        + " to go on without the secrets and encrypted objects that need it"));
        StoreKeys keys = new StoreKeys(holder, ClusterKey.of(content), others.isEmpty());
        keys.root = best(
                        copies,
                        RootCredentials.FILE,
                        candidate -> RootCredentials.parse(candidate).isPresent(),
                        candidate -> checks.isCurrent(
                                        RootCredentials.parse(candidate).orElseThrow(), keys.key)
                                ? 1
                                : 0)
                .orElse(null);
        keys.certificate = copies.stream()
                .filter(KeyChecks::hasIntactCertificate)
                .findFirst()
                .map(StoreKeys::certificateIn)
                .orElse(Map.of());
        if (!holder.inside(StoreDirectory.KEYS).exists(ClusterKey.FILE)) {
            keys.takeMissing(copies);
        }
        if (!keys.files.exists(RootCredentials.FILE)) {
            keys.root = null; // the pair in the other directories is revoked, and must not replace the new one
        }
        keys.repair();
        return keys;
    }

    /** The valid content with the highest score; among equals the most frequent one, and then the first. */
    private static Optional<byte[]> best(
            List<Map<String, byte[]>> copies, String name, Predicate<byte[]> isValid, ToLongFunction<byte[]> score) {
        List<ByteBuffer> found = copies.stream()
                .flatMap(copy -> Optional.ofNullable(copy.get(name)).stream())
                .map(ByteBuffer::wrap)
                .toList();
        return found.stream()
                .distinct()
                .map(Buffers::bytes)
                .filter(isValid)
                .min(Comparator.comparingLong(score)
                        .thenComparingInt(content -> Collections.frequency(found, ByteBuffer.wrap(content)))
                        .reversed());
    }

    /** The cluster's key is written last, so that an interrupted start does this again. */
    private void takeMissing(List<Map<String, byte[]>> copies) throws IOException {
        Map<String, byte[]> wanted = new TreeMap<>();
        copies.stream()
                .filter(copy -> Arrays.equals(copy.get(ClusterKey.FILE), key.bytes()))
                .findFirst()
                .ifPresent(wanted::putAll);
        wanted.remove(ClusterKey.FILE);
        for (Map.Entry<String, byte[]> file : wanted.entrySet()) {
            if (!files.exists(file.getKey())) {
                files.replace(file.getKey(), file.getValue());
            }
        }
        key.save(files);
        LOG.warn("the keys in {} were missing, and are taken from another directory", holder.path());
    }

    ClusterKey clusterKey() {
        return key;
    }

    /** The keys beside the metadata that are in use. */
    FileSystem files() {
        return files;
    }

    /** The root account's pair for this start. */
    RootCredentials findRoot(Map<String, String> environment, MetadataClient metadata, SecureRandom random)
            throws IOException, StartException {
        return RootCredentials.find(environment, files, KeyChecks.currentRoot(metadata, key), random);
    }

    /** Makes the file of the root account's pair follow the pair that the metadata have now. */
    void noteRoot(RootCredentials current) {
        try {
            if (current.replaceKept(files)) {
                root = null;
            }
        } catch (IOException e) {
            LOG.warn(
                    "keys/{} in {} cannot be updated: delete it before a start without the root variables ({})",
                    RootCredentials.FILE,
                    holder.path(),
                    e.getMessage());
        }
    }

    /** Replaces the damaged files beside the metadata that are in use. */
    void repair() throws IOException {
        for (Map.Entry<String, byte[]> file : verified().entrySet()) {
            String name = file.getKey();
            // Without a second copy, a well-formed pair cannot be told from one that an operator has put there.
            boolean edited = alone
                    && name.equals(RootCredentials.FILE)
                    && read(files, name).flatMap(RootCredentials::parse).isPresent();
            if (!edited && files.exists(name) && put(files, name, file.getValue())) {
                LOG.warn("keys/{} in {} was damaged, and is replaced with an intact copy", name, holder.path());
            }
        }
    }

    /** Gives another directory the keys and the file {@code store}. Writes only the files that are missing or differ. */
    void copyTo(StoreDirectory directory) throws IOException, StartException {
        Map<String, byte[]> intact = intact();
        FileSystem copy = directory.inside(StoreDirectory.KEYS);
        for (Map.Entry<String, byte[]> file : intact.entrySet()) {
            boolean existed = copy.exists(file.getKey());
            if (put(copy, file.getKey(), file.getValue()) && existed) {
                LOG.warn("keys/{} in {} was damaged or outdated, and is replaced", file.getKey(), directory.path());
            }
        }
        if (!files.exists(RootCredentials.FILE) && copy.exists(RootCredentials.FILE)) {
            // The pair is revoked, and a start from that directory would bring it back.
            copy.delete(RootCredentials.FILE);
        }
        directory.takeStoreFileOf(holder);
    }

    /** The files that a backup has beside the metadata, by their paths. */
    SortedMap<String, byte[]> belongings() throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        found.put(StoreDirectory.STORE, holder.storeContent());
        intact().forEach((name, content) -> found.put(StoreDirectory.KEYS + "/" + name, content));
        return found;
    }

    /** The verified files, and those of an operator, for which there is no check. */
    private Map<String, byte[]> intact() throws IOException {
        Map<String, byte[]> intact = verified();
        for (String name : names(files)) {
            if (!name.equals(ClusterKey.FILE)
                    && !name.equals(RootCredentials.FILE)
                    && !KeyChecks.TLS_FILES.contains(name)) {
                intact.put(name, files.readSmall(name, MAX_BYTES));
            }
        }
        return intact;
    }

    /** The right contents of the holder's files. One that is damaged and has no intact copy is left out. */
    private Map<String, byte[]> verified() throws IOException {
        Map<String, byte[]> verified = new LinkedHashMap<>();
        verified.put(ClusterKey.FILE, key.bytes());
        if (files.exists(RootCredentials.FILE)) {
            if (root == null) {
                root = read(files, RootCredentials.FILE)
                        .filter(content -> RootCredentials.parse(content).isPresent())
                        .orElse(null);
            }
            Optional.ofNullable(root).ifPresent(content -> verified.put(RootCredentials.FILE, content));
        }
        if (names(files).containsAll(KeyChecks.TLS_FILES)) {
            Map<String, byte[]> found = read(files, KeyChecks.TLS_FILES);
            Map<String, byte[]> known = certificate;
            if (!KeyChecks.TLS_FILES.stream().allMatch(name -> Arrays.equals(found.get(name), known.get(name)))
                    && KeyChecks.hasIntactCertificate(found)) {
                certificate = found;
            }
            verified.putAll(certificate);
        }
        return verified;
    }

    private static Map<String, byte[]> certificateIn(Map<String, byte[]> copy) {
        Map<String, byte[]> pair = new TreeMap<>(copy);
        pair.keySet().retainAll(KeyChecks.TLS_FILES);
        return pair;
    }

    /** Returns whether the file had to be written. */
    private static boolean put(FileSystem keys, String name, byte[] content) throws IOException {
        Optional<byte[]> before = read(keys, name);
        if (before.isPresent() && Arrays.equals(before.get(), content)) {
            return false;
        }
        if (before.isPresent() && name.equals(ClusterKey.FILE)) {
            keys.replace(REPLACED_KEY, before.get());
        }
        keys.replace(name, content);
        return true;
    }

    private static List<String> names(FileSystem keys) throws IOException {
        return keys.list("").stream()
                .filter(name -> !name.endsWith(FileSystem.TEMPORARY_SUFFIX)
                        && !name.equals(StoreDirectory.LOST_AND_FOUND)
                        && !name.equals(REPLACED_KEY))
                .toList();
    }

    private static Map<String, byte[]> readable(StoreDirectory directory) {
        FileSystem keys = directory.existing(StoreDirectory.KEYS);
        try {
            return read(keys, names(keys));
        } catch (IOException e) {
            LOG.debug("{} has no readable keys", directory.path(), e);
            return Map.of();
        }
    }

    private static Map<String, byte[]> read(FileSystem keys, List<String> names) {
        Map<String, byte[]> found = new TreeMap<>();
        names.forEach(name -> read(keys, name).ifPresent(content -> found.put(name, content)));
        return found;
    }

    /** Empty if the file is missing or unreadable. */
    private static Optional<byte[]> read(FileSystem keys, String name) {
        try {
            return Optional.of(keys.readSmall(name, MAX_BYTES));
        } catch (IOException e) {
            LOG.debug("can't read keys/{}", name, e);
            return Optional.empty();
        }
    }
}
