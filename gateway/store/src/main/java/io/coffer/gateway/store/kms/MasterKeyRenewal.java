package io.coffer.gateway.store.kms;

import static com.google.common.base.Verify.verify;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStoreException.Reason;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Replaces the master keys after a renewal has replaced the cluster key. Thread-safe.
 *
 * <p>Invariant: the bucket groups are fenced only after every enabled key has its new version. An earlier fence would refuse all uploads
 * under that key.
 */
public final class MasterKeyRenewal {
    private final MetadataService metadata;
    private final KeyDocument document;
    private final RootKeys roots;
    private final RootWrapping underRoot;
    private final InstantSource clock;

    MasterKeyRenewal(
            MetadataService metadata,
            KeyDocument document,
            RootKeys roots,
            RootWrapping underRoot,
            InstantSource clock) {
        this.metadata = metadata;
        this.document = document;
        this.roots = roots;
        this.underRoot = underRoot;
        this.clock = clock;
    }

    /**
     * Gives each master key one new version, wraps again the versions under former cluster keys, and makes the bucket groups refuse new seals of
     * earlier versions. Call it once the new cluster key seals on all trusted nodes. It waits for no other gateway, and is idempotent.
     */
    public void run() throws RequestException, KeyStoreException {
        RootKey root = underRoot.commonRoot();
        List<MasterKey> keys;
        try {
            keys = renew(root, true);
        } catch (KeyStoreException e) {
            if (e.reason() != Reason.FULL) {
                throw e;
            }
            keys = renewEnabled(root);
        }
        fence(keys);
    }

    private List<MasterKey> renewEnabled(RootKey root) throws RequestException, KeyStoreException {
        try {
            return renew(root, false);
        } catch (KeyStoreException e) {
            throw e.reason() != Reason.FULL
                    ? e
                    : new KeyStoreException(
                            Reason.FULL,
                            "the key store has no room for a new version of every enabled master key. Disable keys"
                                    + " with 'coffer admin kms key disable' until the renewal continues");
        }
    }

    /** @param withDisabled without it, a disabled key gets its new version when it is enabled */
    private List<MasterKey> renew(RootKey root, boolean withDisabled) throws RequestException, KeyStoreException {
        // An intruder cannot foresee this mark, so no key can claim in advance that it was renewed.
        int mark = roots.sealing().name().hashCode();
        return document.change(keys -> {
            List<MasterKey> all = new ArrayList<>(keys.size());
            for (MasterKey key : keys) {
                List<MasterKey.Version> versions = new ArrayList<>();
                for (MasterKey.Version version : key.versions()) {
                    versions.add(roots.isFormer(version.root()) ? rewrapped(root, key.id(), version) : version);
                }
                MasterKey.Renewed renewed = key.renewed();
                if (!BuiltInKey.CONVERTED.is(key) && (renewed.from() == 0 || renewed.mark() != mark)) {
                    renewed = new MasterKey.Renewed(key.newest().number() + 1, mark);
                }
                if (renewed.from() > key.newest().number() && (withDisabled || key.enabled())) {
                    versions.add(underRoot.version(root, key.id(), renewed.from(), clock.millis()));
                }
                all.add(key.withVersions(versions).withRenewed(renewed));
            }
            return all;
        });
    }

    /** A damaged version stays as it is. It gives nothing away, and must not block the renewal. */
    private MasterKey.Version rewrapped(RootKey root, UUID id, MasterKey.Version version) throws KeyStoreException {
        try {
            return RootWrapping.wrapped(
                    root, id, version.number(), version.createdMillis(), underRoot.unwrap(id, version));
        } catch (GeneralSecurityException e) {
            return version;
        } catch (IOException e) {
            throw new KeyStoreException(Reason.UNAVAILABLE, "key " + id + ": " + e.getMessage());
        }
    }

    /** The fences also stop uploads in progress, and gateways that have not read the key store since. Both then wrap their data keys again. */
    private void fence(List<MasterKey> keys) throws RequestException {
        keys.forEach(key -> verify(
                !(key.enabled() && key.awaitsRotation()),
                "the key %s lacks the version that its fence requires",
                key.id()));
        Set<GroupId> fenced = new HashSet<>();
        for (List<GroupId> left = groupsExcept(fenced); !left.isEmpty(); left = groupsExcept(fenced)) {
            for (GroupId group : left) {
                for (MasterKey key : keys) {
                    fence(group, key);
                }
                fenced.add(group);
            }
        }
    }

    private void fence(GroupId group, MasterKey key) throws RequestException {
        try {
            if (key.renewed().from() > 0) {
                metadata.submit(group, new RenewSeals(key.id(), key.renewed().from(), List.of()));
            }
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private List<GroupId> groupsExcept(Set<GroupId> known) throws RequestException {
        return metadata.read(new ClusterQuery.GetClusterMap()).map().bucketGroups().stream()
                .filter(group -> !known.contains(group))
                .toList();
    }
}
