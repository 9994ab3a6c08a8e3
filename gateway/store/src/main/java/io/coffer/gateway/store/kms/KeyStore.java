package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.cache.Recent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.WrappingKey;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that wrap data keys: made, rotated, disabled, and used. They are kept wrapped with the encryption key, and unwrapped once by each process
 * that uses them. Thread-safe.
 */
public final class KeyStore {
    private static final Logger LOG = LoggerFactory.getLogger(KeyStore.class);

    /** The owner of the built-in keys, which is no real account. */
    static final AccountId NOBODY = new AccountId("000000000000");

    private static final int MAX_DESCRIPTION = 200;

    /** The longest wait of a request for another one that creates a built-in key. */
    private static final Duration CREATION_PATIENCE = Duration.ofSeconds(15);

    private final MetadataService metadata;
    private final KeyDocument document;
    private final RootKeys roots;
    private final String region;
    private final InstantSource clock;
    private final SecureRandom random;
    private final OpenKeys open = new OpenKeys(Ticker.SYSTEM);
    private final Lock creation = new ReentrantLock();
    private final RootWrapping underRoot;
    private final Takeover takeover;
    private final ConvertedKey converted;
    private final MasterKeyRenewal renewal;

    /** The start of the last read that has found the upgrade unfinished; 0 if there was none. */
    private volatile long unfinishedMillis;

    /** @param region that keys' ARNs name */
    public KeyStore(MetadataService metadata, RootKeys roots, String region, InstantSource clock, SecureRandom random) {
        this.metadata = metadata;
        this.document = new KeyDocument(metadata, clock);
        this.roots = roots;
        this.region = region;
        this.clock = clock;
        this.random = random;
        this.underRoot = new RootWrapping(metadata, document, roots, random);
        this.takeover = new Takeover(this, metadata, document, roots, underRoot, clock);
        this.converted = new ConvertedKey(this, metadata, roots, region, clock, random);
        this.renewal = new MasterKeyRenewal(metadata, document, roots, underRoot, clock);
    }

    /** The part of a renewal of all secrets that concerns the master keys. */
    public MasterKeyRenewal renewal() {
        return renewal;
    }

    /** The change from one encryption key to another. */
    public Takeover takeover() {
        return takeover;
    }

    /** The key for the plaintext of earlier releases. */
    public ConvertedKey converted() {
        return converted;
    }

    RootWrapping rootWrapping() {
        return underRoot;
    }

    /** Whether this process has an encryption key, without which there are no keys. */
    public boolean hasRootKey() {
        return !roots.isEmpty();
    }

    /** Whether every gateway can read what this one encrypts. */
    public boolean isOffered() throws RequestException {
        return encryptsByDefault() || roots.origin() == RootKeys.Origin.SINGLE_NODE;
    }

    /** Whether the operator has given the encryption key. */
    public boolean hasGivenKey() {
        return roots.origin() == RootKeys.Origin.OPERATOR;
    }

    /** Whether every new object is encrypted. With the built-in key, that begins at cluster version 9. */
    public boolean encryptsByDefault() throws RequestException {
        return hasRootKey() && (hasGivenKey() || isUpgraded());
    }

    /** Each write asks, so an unfinished upgrade is read again only after a second, or if a change may have been announced. */
    private boolean isUpgraded() throws RequestException {
        long now = clock.millis();
        long age = now - unfinishedMillis;
        if (age < Recent.MAX_AGE_MILLIS && metadata.isCalmFor(age)) {
            return false;
        }
        boolean reached = metadata.hasReached(KnownVersions.RELEASE_0_6);
        if (!reached) {
            unfinishedMillis = now;
        }
        return reached;
    }

    // Use

    /** The key that a request names, by its id, its alias, or the ARN of either. KMS.NotFoundException, KMS.DisabledException. */
    public MasterKey named(String name) throws RequestException {
        MasterKey key;
        try {
            key = KeyNames.find(document.recall(), name);
        } catch (RequestException e) {
            key = KeyNames.find(document.find(), name);
        }
        requireEnabled(key);
        return key;
    }

    /** The ARN of the key that a request names, however it does; the name itself where there is no such key. */
    public String arnOf(String name) throws RequestException {
        for (boolean fresh : new boolean[] {false, true}) {
            Optional<MasterKey> key = KeyNames.lookUp(fresh ? document.find() : document.recall(), name);
            if (key.isPresent()) {
                return key.get().arn();
            }
        }
        return name;
    }

    /** Every name of the key that is kept with an upload, this ARN first. */
    public List<String> namesOf(String arn) throws RequestException {
        return KeyNames.lookUp(document.recall(), arn).map(KeyNames::all).orElse(List.of(arn));
    }

    /** The key that is kept with an object or an upload. KMS.NotFoundException. */
    public MasterKey kept(String arn) throws RequestException {
        UUID id = KeyNames.idIn(arn);
        for (MasterKey key : document.recall()) {
            if (key.id().equals(id)) {
                return key;
            }
        }
        for (MasterKey key : document.find()) {
            if (key.id().equals(id)) {
                return key;
            }
        }
        throw new RequestException(RequestError.KMS_NOT_FOUND, "Key '" + arn + "' does not exist");
    }

    /** The same where it is to encrypt. KMS.NotFoundException, KMS.DisabledException. */
    public MasterKey usable(String arn) throws RequestException {
        MasterKey key = kept(arn);
        requireEnabled(key);
        return key;
    }

    public MasterKey builtIn(BuiltInKey which) throws RequestException {
        Optional<MasterKey> known =
                builtIn(which == BuiltInKey.MANAGED ? document.recall() : document.recallForBuiltIn(), which);
        if (known.isPresent()) {
            return known.get();
        }
        // The first uploads come together, and would otherwise use up each other's attempts to write the key store.
        lockCreation();
        try {
            known = builtIn(document.lastSeen(), which);
            if (known.isPresent()) {
                return known.get();
            }
            MasterKey made = which == BuiltInKey.CONVERTED
                    ? converted.make()
                    : make(NOBODY, which.alias(), which.description(), which.users());
            return builtIn(document.change(keys -> builtIn(keys, which).isPresent() ? keys : with(keys, made)), which)
                    .orElseThrow();
        } catch (KeyStoreException e) {
            LOG.error("cannot create the key {}: {}", which.alias(), e.getMessage());
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        } finally {
            creation.unlock();
        }
    }

    private void lockCreation() throws RequestException {
        try {
            if (creation.tryLock(CREATION_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
    }

    private static Optional<MasterKey> builtIn(List<MasterKey> keys, BuiltInKey which) {
        return keys.stream().filter(which::is).findFirst();
    }

    /**
     * The key that wraps new data keys.
     *
     * @param context the encryption context; empty for none
     */
    public WrappingKey wrapping(MasterKey key, String context) throws RequestException {
        return unwrap(key, key.newest(), context);
    }

    /**
     * The key that wraps new data keys, read from the current state. Fails with KMS.NotFoundException or
     * KMS.DisabledException.
     */
    public WrappingKey newest(UUID id, String context) throws RequestException {
        MasterKey key = find(id);
        return unwrap(key, key.newest(), context);
    }

    /** A key that may be used, as of this moment. KMS.NotFoundException, KMS.DisabledException. */
    public MasterKey find(UUID id) throws RequestException {
        for (MasterKey key : document.find()) {
            if (key.id().equals(id)) {
                requireEnabled(key);
                return key;
            }
        }
        throw new RequestException(RequestError.KMS_NOT_FOUND, "Key '" + id + "' does not exist");
    }

    /** The key that has wrapped a data key. Fails with KMS.NotFoundException or KMS.DisabledException. */
    public WrappingKey wrapping(DataSeal.Wrapper name, String context) throws RequestException {
        if (name.equals(DataSeal.Wrapper.DERIVING)) {
            return wrapping(builtIn(BuiltInKey.CONVERTED), "");
        }
        MasterKey key = byId(document.recallForBuiltIn(), name).orElse(null);
        if (key != null && !BuiltInKey.isOne(key)) {
            key = byId(document.recall(), name).orElse(null);
        }
        if (key == null) {
            key = byId(document.find(), name)
                    .orElseThrow(() ->
                            new RequestException(RequestError.KMS_NOT_FOUND, "Key '" + name.id() + "' does not exist"));
        }
        requireEnabled(key);
        for (MasterKey.Version version : key.versions()) {
            if (version.number() == name.version()) {
                return unwrap(key, version, context);
            }
        }
        throw new RequestException(RequestError.KMS_NOT_FOUND, "Key '" + key.arn() + "' does not exist");
    }

    /**
     * The keys for one read of a version or upload that is not under a customer's key.
     *
     * @param encryption null for plaintext, whose runs may have been sealed under the store's own keys by now
     */
    public DataKeys opening(@Nullable Encryption encryption) {
        return inContext(encryption == null ? "" : encryption.context());
    }

    /** The keys that open the seals of an encryption context. */
    public DataKeys inContext(String context) {
        return new DataKeys(name -> wrapping(name, context));
    }

    /** Returns the encryptor for a new body under a key as it was at most a second ago. KMS.NotFoundException, KMS.DisabledException. */
    public BodySealer sealer(UUID id, String context) throws RequestException {
        Optional<MasterKey> known = document.recall().stream()
                .filter(key -> key.id().equals(id) && key.enabled())
                .findFirst();
        return wrapping(known.isPresent() ? known.get() : find(id), context).sealer(random, null);
    }

    /** Returns the encryptor for a new body under the key of SSE-S3. */
    public BodySealer storeSealer() throws RequestException {
        MasterKey key = builtIn(BuiltInKey.STORE);
        return wrapping(key, "").sealer(random, () -> newest(key.id(), ""));
    }

    /** Finds the key only if it has the wanted version. The cache may lack a version that was added a moment ago. */
    private static Optional<MasterKey> byId(List<MasterKey> keys, DataSeal.Wrapper name) {
        return keys.stream()
                .filter(key -> key.id().equals(name.id()) && key.newest().number() >= name.version())
                .findFirst();
    }

    private static void requireEnabled(MasterKey key) throws RequestException {
        if (!key.enabled()) {
            throw new RequestException(RequestError.KMS_DISABLED, key.arn() + " is disabled.");
        }
    }

    private WrappingKey unwrap(MasterKey key, MasterKey.Version version, String context) throws RequestException {
        DataSeal.Wrapper name = new DataSeal.Wrapper(key.id(), version.number());
        return new WrappingKey(
                name,
                open.get(name, () -> underRoot.unwrap(key.id(), version)),
                context,
                key.renewed().from());
    }

    // Changes

    /** All keys, the built-in ones included. */
    public List<MasterKey> keys() throws RequestException {
        return document.find();
    }

    /**
     * Makes a key that serves its own account alone.
     *
     * @param alias without {@code alias/}; empty for none
     */
    public MasterKey create(AccountId account, String alias, String description)
            throws RequestException, KeyStoreException {
        String full = alias.isEmpty() ? "" : KeyNames.ALIAS + alias;
        if (!full.isEmpty() && (!KeyNames.isAlias(full) || BuiltInKey.reserves(full))) {
            throw new KeyStoreException(
                    Reason.INVALID,
                    "an alias has 1 to 250 letters, digits and /_-, and doesn't begin with aws/ or coffer/");
        }
        if (description.length() > MAX_DESCRIPTION) {
            throw new KeyStoreException(Reason.INVALID, "a description has at most " + MAX_DESCRIPTION + " characters");
        }
        MasterKey made = make(account, full, description, KeyUsers.OWNER);
        document.change(keys -> {
            if (!full.isEmpty() && keys.stream().anyMatch(key -> key.alias().equals(full))) {
                throw new KeyStoreException(Reason.ALIAS_EXISTS, "there is a key with the alias " + alias);
            }
            return with(keys, made);
        });
        return made;
    }

    /** Makes the counterpart of another cluster's key, with new key material. The function adds the given versions to its definition. */
    public void createLike(UUID id, Function<List<MasterKey.Version>, MasterKey> definition)
            throws RequestException, KeyStoreException {
        requireOffered();
        MasterKey made = definition.apply(List.of(underRoot.version(underRoot.commonRoot(), id, 1, clock.millis())));
        document.change(keys -> {
            if (BuiltInKey.isOne(made)
                    || keys.stream()
                            .anyMatch(key -> key.id().equals(id)
                                    || (!key.alias().isEmpty() && key.alias().equals(made.alias())))) {
                throw new KeyStoreException(Reason.ALIAS_EXISTS, "there is another key with the name " + made.alias());
            }
            return with(keys, made);
        });
    }

    private MasterKey make(AccountId account, String alias, String description, KeyUsers users)
            throws RequestException, KeyStoreException {
        requireOffered();
        UUID id = randomId();
        long now = clock.millis();
        return new MasterKey(
                id,
                account,
                region,
                description,
                alias,
                true,
                now,
                List.of(underRoot.version(underRoot.commonRoot(), id, 1, now)),
                1,
                users);
    }

    private void requireOffered() throws RequestException, KeyStoreException {
        if (hasRootKey() && !isOffered()) {
            throw new KeyStoreException(
                    Reason.NO_ROOT_KEY,
                    "the cluster encrypts once its upgrade is finished: run coffer admin upgrade finish");
        }
    }

    /** Version 4, as ids of keys are at Amazon. */
    private UUID randomId() {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        bytes[6] = (byte) (bytes[6] & 0x0f | 0x40);
        bytes[8] = (byte) (bytes[8] & 0x3f | 0x80);
        ByteBuffer words = ByteBuffer.wrap(bytes);
        return new UUID(words.getLong(), words.getLong());
    }

    private static List<MasterKey> with(List<MasterKey> keys, MasterKey made) {
        List<MasterKey> all = new ArrayList<>(keys);
        all.add(made);
        return all;
    }

    /** Adds a version, which wraps from now on. The earlier versions still unwrap their data keys. */
    public MasterKey rotate(UUID id) throws RequestException, KeyStoreException {
        long now = clock.millis();
        RootKey root = underRoot.commonRoot();
        return replace(id, key -> {
            if (BuiltInKey.CONVERTED.is(key)) {
                throw new KeyStoreException(
                        Reason.BUILT_IN, "the key of converted data can't be rotated, because restores depend on it");
            }
            List<MasterKey.Version> versions = new ArrayList<>(key.versions());
            versions.add(underRoot.version(root, id, key.newest().number() + 1, now));
            return key.withVersions(versions);
        });
    }

    /** A key that a renewal had no room to rotate is rotated before it is enabled. */
    public MasterKey setEnabled(UUID id, boolean enabled) throws RequestException, KeyStoreException {
        if (enabled && keys().stream().anyMatch(key -> key.id().equals(id) && key.awaitsRotation())) {
            var _ = rotate(id);
        }
        return replace(id, key -> {
            if (!enabled && BuiltInKey.isOne(key)) {
                throw new KeyStoreException(Reason.BUILT_IN, "a built-in key can't be disabled");
            }
            if (enabled && key.awaitsRotation()) {
                throw new KeyStoreException(Reason.UNAVAILABLE, "the key is being renewed: try again");
            }
            return key.withEnabled(enabled);
        });
    }

    public MasterKey setUsers(UUID id, KeyUsers users) throws RequestException, KeyStoreException {
        return setUsers(id, users, _ -> true);
    }

    /** @param replaces tests the users that are stored by then. If it fails, the key stays as it is */
    public MasterKey setUsers(UUID id, KeyUsers users, Predicate<KeyUsers> replaces)
            throws RequestException, KeyStoreException {
        return replace(id, key -> {
            if (BuiltInKey.isInternal(key)) {
                throw new KeyStoreException(
                        Reason.BUILT_IN,
                        (BuiltInKey.STORE.is(key) ? "the key of SSE-S3" : "the key of converted data")
                                + " serves whoever may use the bucket");
            }
            return replaces.test(key.users()) ? key.withUsers(users) : key;
        });
    }

    /** No data is wrapped with earlier versions, and none will be. */
    public MasterKey noteNeeded(UUID id, int from) throws RequestException, KeyStoreException {
        return replace(id, key -> key.withNeededFrom(from));
    }

    /** A change of one key. */
    @FunctionalInterface
    private interface KeyChange {
        MasterKey of(MasterKey key) throws KeyStoreException;
    }

    private MasterKey replace(UUID id, KeyChange change) throws RequestException, KeyStoreException {
        List<MasterKey> changed = document.change(keys -> {
            List<MasterKey> all = new ArrayList<>(keys.size());
            boolean found = false;
            for (MasterKey key : keys) {
                boolean isIt = key.id().equals(id);
                all.add(isIt ? change.of(key) : key);
                found |= isIt;
            }
            if (!found) {
                throw new KeyStoreException(Reason.NO_SUCH_KEY, "there is no key " + id);
            }
            return all;
        });
        return changed.stream().filter(key -> key.id().equals(id)).findFirst().orElseThrow();
    }
}
