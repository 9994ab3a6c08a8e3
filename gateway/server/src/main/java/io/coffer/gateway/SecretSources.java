package io.coffer.gateway;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupSchedule;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.gateway.api.swift.SwiftService;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.link.LinkBook;
import io.coffer.gateway.feature.exposure.ExposedSecrets;
import io.coffer.gateway.feature.exposure.IdentitySecrets;
import io.coffer.gateway.feature.exposure.SecretKind;
import io.coffer.gateway.feature.exposure.SecretSource.Viewer;
import io.coffer.gateway.feature.health.KnownCertificate;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.metadata.StoredSecrets;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Finds the secrets of all layers that a renewal cannot replace. */
record SecretSources(
        Gateway.Dependencies dependencies,
        StoreLayer store,
        AccessLayer access,
        FeatureLayer features,
        SwiftService swift) {
    ExposedSecrets exposed() {
        return new ExposedSecrets(
                store.metadata,
                dependencies.sealer().sealer(),
                dependencies.clock(),
                List.of(
                        new IdentitySecrets(store.metadata, access.identities, dependencies.clock()),
                        this::ofServices,
                        this::ofLinks,
                        this::ofCertificates,
                        this::ofEncryption,
                        this::ofBackups));
    }

    private void ofServices(Viewer viewer) throws RequestException {
        store.remotes.forEachSecret((name, secret) ->
                viewer.undated(name.equals(RemoteBucket.PAIR) ? SecretKind.PAIR : SecretKind.REMOTES, name, secret));
        features.events.targets().forEachSecret(as(SecretKind.EVENT_TARGETS, viewer));
        features.clusterSettings.forEachSecret(as(SecretKind.SETTINGS, viewer));
        new StoredSecrets(store.metadata, dependencies.sealer().sealer())
                .forEachHook(as(SecretKind.PURGE_HOOKS, viewer));
        viewer.dated(
                SecretKind.METRICS_TOKEN, "Prometheus", features.scrapes.token().replacedMillis());
    }

    private void ofLinks(Viewer viewer) throws RequestException {
        store.bucketService.forEachWith(DocumentKind.DELIVERY, bucket -> {
            LinkBook book = LinkBook.readable(
                    bucket, store.documents, dependencies.sealer().sealer());
            book.keys()
                    .values()
                    .forEach(key ->
                            viewer.dated(SecretKind.DELIVERY_LINKS, bucket.qualifiedName(), key.createdMillis()));
            book.links()
                    .values()
                    .forEach(link ->
                            viewer.dated(SecretKind.DELIVERY_LINKS, bucket.qualifiedName(), link.createdMillis()));
        });
        swift.forEachLinkKey(as(SecretKind.SWIFT_LINK_KEYS, viewer));
    }

    /** The expiry tells a certificate from its successor. */
    private void ofCertificates(Viewer viewer) throws RequestException {
        for (KnownCertificate one : features.health.certificates().all(store.maps.get())) {
            boolean isRenewed =
                    one.kind() == KnownCertificate.Kind.NODE || one.kind() == KnownCertificate.Kind.AUTHORITY;
            if (!isRenewed && one.expiresMillis() != 0) {
                viewer.undated(
                        one.kind() == KnownCertificate.Kind.ACME
                                ? SecretKind.ACME_CERTIFICATES
                                : SecretKind.CERTIFICATES,
                        one.node().isEmpty() ? one.name() : one.name() + " of " + one.node(),
                        one.name() + '\n' + one.expiresMillis());
            }
        }
    }

    /** A metaserver has no encryption key, so the names come from the key store. */
    private void ofEncryption(Viewer viewer) throws RequestException {
        Set<String> builtIn = dependencies.sealer().sealer().key().versions().stream()
                .map(version -> new LocalRootKey(version, dependencies.secrets()).name())
                .collect(Collectors.toSet());
        store.keys.keys().stream()
                .map(key -> key.newest().root())
                .distinct()
                .filter(name -> !builtIn.contains(name))
                .forEach(name -> viewer.undated(SecretKind.ENCRYPTION_KEY, name, name));
    }

    private void ofBackups(Viewer viewer) throws RequestException {
        try {
            BackupAgenda agenda = features.backups.agenda();
            if (agenda.stopped()) {
                viewer.dated(SecretKind.BACKUP_PASSPHRASE, "the stopped backups", 0);
            } else {
                agenda.schedule()
                        .map(BackupSchedule::order)
                        .ifPresent(order -> viewer.undated(SecretKind.BACKUP_PASSPHRASE, "the schedule", order.key()));
            }
        } catch (BackupException e) {
            throw new RequestException(
                    RequestError.SERVICE_UNAVAILABLE, "The backups cannot be read: " + e.getMessage());
        }
    }

    private static BiConsumer<String, String> as(SecretKind kind, Viewer viewer) {
        return (name, secret) -> viewer.undated(kind, name, secret);
    }
}
