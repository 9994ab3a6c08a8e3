package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.DataKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wraps the versions of master keys with an encryption key that every gateway has, and moves them to a new one. Thread-safe. */
final class RootWrapping {
    private static final Logger LOG = LoggerFactory.getLogger(RootWrapping.class);

    private final MetadataService metadata;
    private final KeyDocument document;
    private final RootKeys roots;
    private final InstantSource clock;
    private final SecureRandom random;

    /** Null for a gateway that is the only one. */
    private volatile @Nullable RootKeyPoll gateways;

    RootWrapping(
            MetadataService metadata, KeyDocument document, RootKeys roots, InstantSource clock, SecureRandom random) {
        this.metadata = metadata;
        this.document = document;
        this.roots = roots;
        this.clock = clock;
        this.random = random;
    }

    void shareWith(RootKeyPoll all) {
        gateways = all;
    }

    MasterKey.Version version(RootKey root, UUID id, int number, long now) throws KeyStoreException {
        byte[] key = new byte[DataKey.BYTES];
        random.nextBytes(key);
        return wrapped(root, id, number, now, key);
    }

    static MasterKey.Version wrapped(RootKey root, UUID id, int number, long created, byte[] key)
            throws KeyStoreException {
        try {
            return new MasterKey.Version(number, created, root.name(), root.wrap(of(id, number), key));
        } catch (IOException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    byte[] unwrap(UUID id, MasterKey.Version version) throws IOException, GeneralSecurityException {
        return roots.named(version.root())
                .orElseThrow(() -> new GeneralSecurityException(
                        "it was wrapped with the encryption key " + version.root() + ", which isn't here"))
                .unwrap(of(id, version.number()), version.wrapped());
    }

    private static String of(UUID id, int version) {
        return "key-store:" + id + "/" + version;
    }

    Optional<String> notReady() {
        return leading(document.lastSeen())
                .filter(key -> !roots.keys().isEmpty()
                        && roots.named(key.newest().root()).isEmpty())
                .map(key ->
                        ("it lacks the encryption key %s, which wraps the master keys: configure that key and restart."
                                        + " If it is lost, so are its objects, and 'coffer admin kms key rotate %s' lets uploads continue")
                                .formatted(key.newest().root(), key.id()));
    }

    /** The key whose newest version shows the encryption key in use. */
    private static Optional<MasterKey> leading(List<MasterKey> keys) {
        return keys.stream()
                .filter(BuiltInKey.STORE::is)
                .findFirst()
                .or(() -> keys.reversed().stream().findFirst());
    }

    /** The encryption key for a new version: this process's first one if all gateways have it, and otherwise the one that they already need. */
    RootKey commonRoot() throws RequestException, KeyStoreException {
        requireRootKey();
        RootKey first = roots.keys().getFirst();
        Optional<String> inUse =
                leading(document.find()).map(key -> key.newest().root());
        // Before version 9, a gateway of release 0.5.0 has no built-in key and does not answer.
        RootKey initial =
                metadata.hasReached(KnownVersions.RELEASE_0_6) ? roots.keys().getLast() : first;
        String common = inUse.orElse(initial.name());
        if (common.equals(first.name()) || lacking(first).isEmpty()) {
            return first;
        }
        return roots.named(common)
                .orElseThrow(() -> new KeyStoreException(
                        Reason.UNAVAILABLE,
                        "this gateway lacks the encryption key " + common
                                + ", and the gateways have no other in common"));
    }

    private void requireRootKey() throws KeyStoreException {
        if (roots.keys().isEmpty()) {
            throw new KeyStoreException(
                    Reason.NO_ROOT_KEY, "this process has no encryption key: send the request to a gateway");
        }
    }

    private List<String> poll(RootKey root) throws IOException {
        RootKeyPoll all = gateways;
        return all == null ? List.of() : all.lacking(root);
    }

    private List<String> lacking(RootKey root) throws KeyStoreException {
        try {
            return poll(root);
        } catch (IOException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Moves the master keys to this process's first encryption key, if all gateways have it. They are rotated in the same write, because
     * logs and backups keep their versions under the former key.
     *
     * @return the gateways for which it has to wait
     */
    List<String> takeOver() throws RequestException, KeyStoreException, IOException {
        if (document.find().stream().noneMatch(this::isMovable) || !metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return List.of();
        }
        RootKey first = roots.keys().getFirst();
        List<String> lacking = poll(first);
        if (lacking.isEmpty()) {
            var _ = rewrap(this::isMovable);
            LOG.info("the master keys are now wrapped with the encryption key {}", first.name());
        }
        return lacking;
    }

    private boolean isMovable(MasterKey key) {
        return key.versions().stream().anyMatch(this::isMovable);
    }

    private boolean isMovable(MasterKey.Version version) {
        return roots.named(version.root())
                .filter(root -> !root.name().equals(roots.keys().getFirst().name()))
                .isPresent();
    }

    int rewrap() throws RequestException, KeyStoreException {
        requireRootKey();
        List<String> lacking = metadata.hasReached(KnownVersions.RELEASE_0_6)
                ? lacking(roots.keys().getFirst())
                : List.of();
        if (!lacking.isEmpty()) {
            throw new KeyStoreException(
                    Reason.UNAVAILABLE,
                    "these gateways lack the encryption key or do not answer: " + String.join(", ", lacking));
        }
        return rewrap(_ -> true);
    }

    /** An operator can destroy a former key, but not the cluster key. So when that is left, the accounts' keys are rotated too if there is room. */
    private int rewrap(Predicate<MasterKey.Version> which) throws RequestException, KeyStoreException {
        String builtIn = roots.keys().getLast().name();
        try {
            return rewrap(
                    which,
                    key -> BuiltInKey.isOne(key)
                            ? BuiltInKey.isDefault(key)
                            : key.newest().root().equals(builtIn));
        } catch (KeyStoreException e) {
            if (e.reason() != Reason.FULL) {
                throw e;
            }
            int rewrapped = rewrap(which, BuiltInKey::isDefault);
            LOG.warn("the key store has no room to rotate all master keys, so the cluster key still opens later objects"
                    + " under the keys of accounts: rotate the important ones with 'coffer admin kms key rotate'");
            return rewrapped;
        }
    }

    private int rewrap(Predicate<MasterKey.Version> which, Predicate<MasterKey> rotates)
            throws RequestException, KeyStoreException {
        RootKey first = roots.keys().getFirst();
        Set<String> done = new HashSet<>();
        document.change(keys -> {
            done.clear();
            List<MasterKey> all = new ArrayList<>(keys.size());
            for (MasterKey key : keys) {
                List<MasterKey.Version> versions = new ArrayList<>();
                for (MasterKey.Version version : key.versions()) {
                    if (which.test(version)) {
                        versions.add(rewrapped(first, key.id(), version));
                        done.add(of(key.id(), version.number()));
                    } else {
                        versions.add(version);
                    }
                }
                if (rotates.test(key) && isMovable(key.newest())) {
                    versions.add(version(first, key.id(), key.newest().number() + 1, clock.millis()));
                }
                all.add(key.withVersions(versions));
            }
            return all;
        });
        return done.size();
    }

    private MasterKey.Version rewrapped(RootKey root, UUID id, MasterKey.Version version) throws KeyStoreException {
        try {
            return wrapped(root, id, version.number(), version.createdMillis(), unwrap(id, version));
        } catch (IOException | GeneralSecurityException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, "key " + id + ": " + e.getMessage());
        }
    }
}
