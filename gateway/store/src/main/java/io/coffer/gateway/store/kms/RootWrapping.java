package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.DataKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Wraps the versions of master keys with an encryption key that every gateway has. Thread-safe. */
final class RootWrapping {
    private final MetadataService metadata;
    private final KeyDocument document;
    private final RootKeys roots;
    private final SecureRandom random;

    /** Null for a gateway that is the only one. */
    private volatile @Nullable RootKeyPoll gateways;

    RootWrapping(MetadataService metadata, KeyDocument document, RootKeys roots, SecureRandom random) {
        this.metadata = metadata;
        this.document = document;
        this.roots = roots;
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

    static String of(UUID id, int version) {
        return "key-store:" + id + "/" + version;
    }

    /** The key whose newest version shows the encryption key in use. */
    static Optional<MasterKey> leading(List<MasterKey> keys) {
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
        RootKey initial = metadata.hasReached(KnownVersions.RELEASE_0_6) ? roots.sealing() : first;
        // A version of the cluster key seals only when all trusted gateways have it.
        String common = inUse.map(name -> roots.isFormer(name) ? roots.sealing().name() : name)
                .orElse(initial.name());
        if (common.equals(first.name()) || lacking(first).isEmpty()) {
            return first;
        }
        return roots.named(common)
                .orElseThrow(() -> new KeyStoreException(
                        Reason.UNAVAILABLE,
                        "this gateway lacks the encryption key " + common
                                + ", and the gateways have no other in common"));
    }

    void requireRootKey() throws KeyStoreException {
        if (roots.isEmpty()) {
            throw new KeyStoreException(
                    Reason.NO_ROOT_KEY, "this process has no encryption key: send the request to a gateway");
        }
    }

    /** It does not wait for a gateway that is down and that the last renewal has not trusted, because that one may never return. */
    List<String> poll(RootKey root) throws IOException, RequestException {
        RootKeyPoll all = gateways;
        if (all == null) {
            return List.of();
        }
        Optional<Renewal> renewal = Renewal.stored(metadata)
                .read()
                .value()
                .filter(last -> last.step().isAfter(RenewalStep.DISTRUST));
        return all.lacking(
                root,
                gateway -> gateway.up() || renewal.isEmpty() || renewal.get().trusts(gateway.id()));
    }

    List<String> lacking(RootKey root) throws RequestException, KeyStoreException {
        try {
            return poll(root);
        } catch (IOException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, String.valueOf(e.getMessage()));
        }
    }
}
