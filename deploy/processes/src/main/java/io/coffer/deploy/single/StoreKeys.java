package io.coffer.deploy.single;

import io.coffer.common.io.Buffers;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.metaserver.backup.BackupSource;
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
import java.util.Set;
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
 * replaced from memory, and only verified contents reach other directories and backups. {@link KeyShares} writes the cluster key itself, and while
 * that is shared the secrets among the other files are sealed. Thread-safe.
 */
final class StoreKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StoreKeys.class);

    /**
     * The files that are sealed. An operator's files stay plain, because other programs may read them, and only the
     * store can open a sealed file.
     */
    private static final Set<String> SECRETS =
            Set.of(RootCredentials.FILE, TlsIdentity.KEY_FILE, KeyFiles.REPLACED_KEY);

    /** The directory whose metadata are in use. */
    private final StoreDirectory holder;

    private final KeyFiles files;
    private final LiveClusterKey live;
    private final Sealer sealer;
    private final boolean alone;

    /** Selects the files that a start reads by their paths, and that must therefore stay plain. */
    private final Predicate<String> isConfigured;

    /** The state of the cluster key that its places are to have. It is ahead of the live one during a renewal. */
    private volatile ClusterKey key;

    private volatile boolean sealing;

    /** The directory outside the data drives for the plain file of the root account's pair. */
    private volatile Optional<FileSystem> rootPlace = Optional.empty();

    /** The file of the root account's pair as the start found or made it. */
    private volatile byte @Nullable [] root;

    /** The last intact certificate and its key, by their names; they change when the certificate is renewed. */
    private volatile Map<String, byte[]> certificate = Map.of();

    /**
     * The inputs of a start.
     *
     * @param holder the directory whose metadata are in use
     * @param isConfigured whether the configuration names the file of this name in {@code keys/}
     * @param neededVersion see {@link CustodyRecord#neededVersion}
     */
    record Start(
            StoreDirectory holder,
            List<StoreDirectory> others,
            FoundKeys found,
            Predicate<String> isConfigured,
            String neededVersion) {
        /** Whether the content is a key that has the needed version. An earlier state opens only some of the secrets. */
        private boolean accepts(byte[] content) {
            return ClusterKey.parse(content)
                    .filter(key -> neededVersion.isEmpty() || KeyVersions.has(key, neededVersion))
                    .isPresent();
        }

        /** A drive that failed during a renewal may have the needed version only as a prepared one. */
        private ClusterKey promoteNeeded(ClusterKey key) {
            return key.versions().stream()
                    .filter(version -> KeyVersions.has(version, neededVersion))
                    .reduce(key, KeyVersions::sealingWith);
        }

        private Start withAnyVersion() {
            return new Start(holder, others, found, isConfigured, "");
        }
    }

    private StoreKeys(Start start, ClusterKey key, boolean sealing) {
        this.holder = start.holder();
        this.key = key;
        this.live = new LiveClusterKey(KeyVersions.inUse(key));
        this.sealer = live.sealer(new SecureRandom());
        this.alone = start.others().isEmpty();
        this.isConfigured = start.isConfigured();
        this.sealing = sealing;
        this.files = filesOf(holder);
    }

    private KeyFiles filesOf(StoreDirectory directory) {
        return new KeyFiles(directory.existing(StoreDirectory.KEYS), sealer, this::seals);
    }

    private boolean seals(String name) {
        return sealing && SECRETS.contains(name) && (name.equals(RootCredentials.FILE) || !isConfigured.test(name));
    }

    /** Begins with a key that is not stored yet. No secret is written plain before it is known whether the key is shared. */
    static StoreKeys withNewKey(Start start, ClusterKey key) throws StartException {
        start.holder().inside(StoreDirectory.KEYS);
        return new StoreKeys(start, key, true);
    }

    /** Like {@link #choose}, but without an intact cluster key it takes any that is there, or makes one. */
    static StoreKeys chooseAcceptingLoss(Start start, KeyChecks checks, SecureRandom random)
            throws StartException, IOException {
        List<byte[]> found = start.found().candidates();
        if (!start.found().unreadable().isEmpty()) {
            // The error may pass, and the file may be the only intact one.
            throw new StartException(
                    start.found().unreadable().getFirst() + " cannot be read: make it readable, or move it away");
        }
        if (found.stream().anyMatch(checks::isClusterKey)) {
            if (found.stream().noneMatch(start::accepts)) {
                LOG.warn(
                        "the newest version of the cluster key is lost, which is accepted: all objects and secrets that it encrypts are lost");
                return choose(start.withAnyVersion(), Optional.empty(), checks);
            }
            return choose(start, Optional.empty(), checks);
        }
        LOG.warn("the cluster key is lost, which is accepted: all objects and secrets that it encrypts are lost");
        boolean hasAny =
                found.stream().anyMatch(content -> ClusterKey.parse(content).isPresent());
        return choose(
                start.withAnyVersion(),
                hasAny ? Optional.empty() : Optional.of(ClusterKey.make(random)),
                new KeyChecks(List.of()));
    }

    /**
     * Finds the cluster key with all its versions, and puts the intact copy of each other file into the holder. A file that is missing there stays so, because deleting it
     * asks for a new one, unless the cluster key or its share is missing too.
     *
     * @param known a key that this process has in memory
     */
    static StoreKeys choose(Start start, Optional<ClusterKey> known, KeyChecks checks)
            throws StartException, IOException {
        List<byte[]> candidates = new ArrayList<>(start.found().candidates());
        known.ifPresent(key -> candidates.add(key.bytes()));
        ClusterKey key = best(
                        candidates,
                        one -> start.accepts(one) && checks.isClusterKey(one),
                        one -> checks.countOpened(ClusterKey.of(one)))
                .map(chosen -> start.promoteNeeded(KeyVersions.complete(ClusterKey.of(chosen), candidates)))
                .orElseThrow(() -> new StartException(start.found().whyLost()
                        + ". Without the key, all objects and access keys are lost;"
                        + " --accept-lost-key starts the store without them"));
        FileSystem stored = start.holder().inside(StoreDirectory.KEYS);
        StoreKeys keys = new StoreKeys(start, key, start.found().hasShares() && !stored.exists(ClusterKey.FILE));
        List<Map<String, byte[]>> copies = Stream.concat(Stream.of(start.holder()), start.others().stream())
                .map(keys::readable)
                .toList();
        keys.root = best(
                        copies.stream()
                                .flatMap(copy -> Optional.ofNullable(copy.get(RootCredentials.FILE)).stream())
                                .toList(),
                        candidate -> RootCredentials.parse(candidate).isPresent(),
                        candidate -> checks.isCurrent(
                                        RootCredentials.parse(candidate).orElseThrow(), key)
                                ? 1
                                : 0)
                .orElse(null);
        keys.certificate = copies.stream()
                .filter(KeyChecks::hasIntactCertificate)
                .findFirst()
                .map(StoreKeys::certificateIn)
                .orElse(Map.of());
        keys.takeMissing(copies, stored.list("").stream().noneMatch(KeyFiles::isOfClusterKey));
        if (!keys.files.exists(RootCredentials.FILE)) {
            keys.root = null; // the pair in the other directories is revoked, and must not replace the new one
        }
        keys.repair();
        return keys;
    }

    /** The valid content with the highest score; among equals the most frequent one, and then the first. */
    private static Optional<byte[]> best(
            List<byte[]> contents, Predicate<byte[]> isValid, ToLongFunction<byte[]> score) {
        List<ByteBuffer> found = contents.stream().map(ByteBuffer::wrap).toList();
        return found.stream()
                .distinct()
                .map(Buffers::bytes)
                .filter(isValid)
                .min(Comparator.comparingLong(score)
                        .thenComparingInt(content -> Collections.frequency(found, ByteBuffer.wrap(content)))
                        .reversed());
    }

    /**
     * Replaces the sealed files that do not open. One that a start can make again is deleted if it has no intact copy.
     *
     * @param all whether to take the missing files too. The cluster key is written later, so an interrupted start does this again
     */
    private void takeMissing(List<Map<String, byte[]>> copies, boolean all) throws IOException {
        for (Map<String, byte[]> copy : copies) {
            for (Map.Entry<String, byte[]> file : copy.entrySet()) {
                if (files.isUnopenable(file.getKey()) || all && !files.exists(file.getKey())) {
                    files.replace(file.getKey(), file.getValue());
                    LOG.warn(
                            "keys/{} in {} was missing or damaged, and is taken from another directory",
                            file.getKey(),
                            holder.path());
                }
            }
        }
        for (String name : List.of(RootCredentials.FILE, TlsIdentity.KEY_FILE)) {
            if (files.isUnopenable(name)) {
                LOG.warn("keys/{} in {} is lost, because no directory has an intact copy", name, holder.path());
                files.delete(name);
            }
        }
    }

    /** Puts back the files of a backup, by their names. Those that are there may be newer, and stay. */
    void restore(Map<String, byte[]> backup) throws IOException {
        for (Map.Entry<String, byte[]> file : backup.entrySet()) {
            if (!files.exists(file.getKey()) || files.isUnopenable(file.getKey())) {
                files.replace(file.getKey(), file.getValue());
            }
        }
    }

    /** Sets the form in which {@link #repair} and {@link #copyTo} store the files from now on. */
    void follow(boolean isShared, Optional<FileSystem> placeForRoot) {
        sealing = isShared;
        rootPlace = placeForRoot;
    }

    boolean hasRootFile() {
        return root != null || KeyFiles.read(files, RootCredentials.FILE).isPresent();
    }

    /** Warns of the secrets that cannot be sealed. */
    void warnOfPlainFiles() throws IOException {
        for (String name : sealing ? names(files) : List.<String>of()) {
            if (!seals(name) && !name.equals(TlsIdentity.CERTIFICATE_FILE)) {
                LOG.warn(
                        "keys/{} stays readable on every drive, because it is your own or the configuration names it: move it to the system disk",
                        name);
            }
        }
    }

    /** The state of the cluster key that its places are to have. */
    ClusterKey clusterKey() {
        return key;
    }

    /** The key with which the store seals and opens. */
    LiveClusterKey live() {
        return live;
    }

    /** Adds a version that seals nothing yet, and that no backup gets. It replaces those of abandoned renewals, which would fill the key. */
    void prepare(ClusterKey version) throws IOException {
        ClusterKey used = KeyVersions.inUse(key);
        if (used.versions().size() >= ClusterKey.MAX_VERSIONS) {
            throw new IOException(
                    "the cluster key already has its maximum of " + ClusterKey.MAX_VERSIONS + " versions");
        }
        key = used.with(version);
    }

    /**
     * Makes every later start seal with a prepared version, which must be durable in all places. The live key can open
     * that version's secrets from now on, because backups need it too.
     */
    void promote(ClusterKey version) {
        live.set(live.get().with(version));
        key = KeyVersions.sealingWith(key, version);
    }

    /** Begins to seal with the promoted version. The promotion must be durable first. */
    void usePromoted() {
        live.set(KeyVersions.inUse(key));
    }

    /** Replaces the file of the root account's pair, or creates it. */
    void replaceRoot(RootCredentials pair) throws IOException {
        pair.save(files);
        root = files.readSmall(RootCredentials.FILE, KeyFiles.MAX_BYTES);
    }

    /** The keys beside the metadata that are in use. */
    SmallFiles files() {
        return files;
    }

    /** The root account's pair for this start. */
    RootCredentials findRoot(Map<String, String> environment, MetadataClient metadata, SecureRandom random)
            throws IOException, StartException {
        return RootCredentials.find(environment, files, KeyChecks.currentRoot(metadata, key), random);
    }

    /** Updates the file of the root account's pair to the pair that the metadata have now. */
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

    /** Replaces the damaged files beside the metadata that are in use, and brings all into their present form. */
    void repair() throws IOException {
        Map<String, byte[]> verified = verified();
        for (Map.Entry<String, byte[]> file : verified.entrySet()) {
            String name = file.getKey();
            // Without a second copy, a well-formed pair cannot be told from one that an operator has put there.
            boolean edited = alone
                    && name.equals(RootCredentials.FILE)
                    && KeyFiles.read(files, name)
                            .flatMap(RootCredentials::parse)
                            .isPresent();
            if (!edited && files.exists(name) && put(files, name, file.getValue())) {
                LOG.warn("keys/{} in {} was damaged, and is replaced with an intact copy", name, holder.path());
            }
        }
        boolean wasLinked =
                rootFile().isPresent() && files.linkTarget(RootCredentials.FILE).equals(rootFile());
        files.conform(rootFile());
        Optional<FileSystem> place = rootPlace;
        byte[] pair = verified.get(RootCredentials.FILE);
        if (place.isPresent() && sealing && pair != null) {
            place.get().createDirectories("");
            put(place.get(), RootCredentials.FILE, pair);
        } else if (place.isPresent() && (sealing || wasLinked)) {
            place.get().destroy(RootCredentials.FILE);
        }
    }

    private Optional<String> rootFile() {
        return rootPlace.flatMap(place -> place.realPath(RootCredentials.FILE));
    }

    /** Gives another directory these files and the file {@code store}. Writes only the files that are missing or differ. */
    void copyTo(StoreDirectory directory) throws IOException, StartException {
        Map<String, byte[]> intact = intact();
        directory.inside(StoreDirectory.KEYS);
        KeyFiles copy = filesOf(directory);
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
        copy.conform(rootFile());
        directory.takeStoreFileOf(holder);
    }

    /** Takes the operator's files that the holder lacks from a directory that is about to be erased. They may be the only copies. */
    void rescueFrom(StoreDirectory directory) throws IOException {
        KeyFiles leaving = filesOf(directory);
        for (String name : leaving.exists("") ? names(leaving) : List.<String>of()) {
            if (isOperators(name) && !files.exists(name)) {
                files.replace(name, leaving.readSmall(name, KeyFiles.MAX_BYTES));
                LOG.warn("keys/{} was only in {}, and is moved to {}", name, directory.path(), holder.path());
            }
        }
    }

    private static boolean isOperators(String name) {
        return !name.equals(RootCredentials.FILE) && !KeyChecks.TLS_FILES.contains(name);
    }

    /** The files that a backup has beside the metadata, by their paths. */
    SortedMap<String, byte[]> belongings() throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        found.put(StoreDirectory.STORE, holder.storeContent());
        found.put(BackupSource.CLUSTER_KEY, KeyVersions.inUse(key).bytes());
        intact().forEach((name, content) -> found.put(StoreDirectory.KEYS + "/" + name, content));
        return found;
    }

    /** The verified files, and those of an operator, for which there is no check. */
    private Map<String, byte[]> intact() throws IOException {
        Map<String, byte[]> intact = verified();
        for (String name : names(files)) {
            if (isOperators(name) && !files.isUnopenable(name)) {
                intact.put(name, files.readSmall(name, KeyFiles.MAX_BYTES));
            }
        }
        return intact;
    }

    /** The right contents of the holder's files. One that is damaged and has no intact copy is left out. */
    private Map<String, byte[]> verified() throws IOException {
        Map<String, byte[]> verified = new LinkedHashMap<>();
        if (files.exists(RootCredentials.FILE)) {
            if (root == null) {
                root = KeyFiles.read(files, RootCredentials.FILE)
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
    private static boolean put(SmallFiles keys, String name, byte[] content) throws IOException {
        Optional<byte[]> before = KeyFiles.read(keys, name);
        if (before.isPresent() && Arrays.equals(before.get(), content)) {
            return false;
        }
        keys.replace(name, content);
        return true;
    }

    /** The names of the files that are copied and backed up. */
    private static List<String> names(KeyFiles keys) throws IOException {
        return keys.list().stream()
                .filter(name -> !name.equals(KeyFiles.REPLACED_KEY))
                .toList();
    }

    private Map<String, byte[]> readable(StoreDirectory directory) {
        KeyFiles keys = filesOf(directory);
        try {
            return read(keys, names(keys));
        } catch (IOException e) {
            LOG.debug("{} has no readable keys", directory.path(), e);
            return Map.of();
        }
    }

    private static Map<String, byte[]> read(SmallFiles keys, List<String> names) {
        Map<String, byte[]> found = new TreeMap<>();
        names.forEach(name -> KeyFiles.read(keys, name).ifPresent(content -> found.put(name, content)));
        return found;
    }
}
