package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the master keys to another encryption key, such as the operator's, and tells how far that is. Thread-safe. */
public final class Takeover {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

    private final KeyStore store;
    private final MetadataService metadata;
    private final KeyDocument document;
    private final RootKeys roots;
    private final RootWrapping underRoot;
    private final InstantSource clock;

    Takeover(
            KeyStore store,
            MetadataService metadata,
            KeyDocument document,
            RootKeys roots,
            RootWrapping underRoot,
            InstantSource clock) {
        this.store = store;
        this.metadata = metadata;
        this.document = document;
        this.roots = roots;
        this.underRoot = underRoot;
        this.clock = clock;
    }

    /** Call it before the first request. Without it, this gateway counts as the only one. */
    public void shareWith(RootKeyPoll gateways) {
        underRoot.shareWith(gateways);
    }

    /** Says so if this process lacks the encryption key that the key store was last seen to use. It never waits. */
    public Optional<String> notReady() {
        return RootWrapping.leading(document.lastSeen())
                .filter(key ->
                        !roots.isEmpty() && roots.named(key.newest().root()).isEmpty())
                .map(key ->
                        ("it lacks the encryption key %s, which wraps the master keys: configure that key and restart."
                                        + " If it is lost, so are its objects, and 'coffer admin kms key rotate %s' lets uploads continue")
                                .formatted(key.newest().root(), key.id()));
    }

    /** Whether another encryption key than the current one wraps a version of this key. */
    public boolean needsRewrap(MasterKey key) {
        return store.hasRootKey()
                && key.versions().stream()
                        .anyMatch(version ->
                                !version.root().equals(roots.keys().getFirst().name()));
    }

    /** Lets uploads continue after an operator has accepted the loss of an encryption key. The objects under the lost key stay unreadable. */
    public void replaceLost() throws RequestException, KeyStoreException {
        for (MasterKey key : store.keys()) {
            if (BuiltInKey.isDefault(key) && roots.named(key.newest().root()).isEmpty()) {
                var _ = store.rotate(key.id());
            }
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
        List<String> lacking = underRoot.poll(first);
        if (lacking.isEmpty()) {
            var _ = rewrap(this::isMovable);
            LOG.info("the master keys are now wrapped with the encryption key {}", first.name());
        }
        return lacking;
    }

    private boolean isMovable(MasterKey key) {
        return key.versions().stream().anyMatch(this::isMovable);
    }

    /** Only {@link MasterKeyRenewal} moves keys between versions of the cluster key, because gateways disagree on those for a moment. */
    private boolean isMovable(MasterKey.Version version) {
        String first = roots.keys().getFirst().name();
        return roots.named(version.root()).isPresent()
                && !version.root().equals(first)
                && !(roots.isBuiltIn(first) && roots.isBuiltIn(version.root()));
    }

    /**
     * Wraps all master keys again with the first encryption key, as the rotation of a key inside Vault requires. Data and data keys do not change.
     *
     * @return the number of versions that were wrapped
     */
    public int rewrap() throws RequestException, KeyStoreException {
        underRoot.requireRootKey();
        List<String> lacking = metadata.hasReached(KnownVersions.RELEASE_0_6)
                ? underRoot.lacking(roots.keys().getFirst())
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

        try {
            return rewrap(
                    which,
                    key -> BuiltInKey.isOne(key)
                            ? BuiltInKey.isDefault(key)
                            : roots.isBuiltIn(key.newest().root()));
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
                        done.add(RootWrapping.of(key.id(), version.number()));
                    } else {
                        versions.add(version);
                    }
                }
                if (rotates.test(key) && isMovable(key.newest())) {
                    versions.add(underRoot.version(first, key.id(), key.newest().number() + 1, clock.millis()));
                }
                all.add(key.withVersions(versions));
            }
            return all;
        });
        return done.size();
    }

    private MasterKey.Version rewrapped(RootKey root, UUID id, MasterKey.Version version) throws KeyStoreException {
        try {
            return RootWrapping.wrapped(
                    root, id, version.number(), version.createdMillis(), underRoot.unwrap(id, version));
        } catch (IOException | GeneralSecurityException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, "key " + id + ": " + e.getMessage());
        }
    }
}
