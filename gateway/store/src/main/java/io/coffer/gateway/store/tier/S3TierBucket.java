package io.coffer.gateway.store.tier;

import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** The place of a tier in an S3 store. */
public final class S3TierBucket implements TierBucket {

    private static final String PROBE = "coffer-probe";
    private static final String MD5_OF_NOTHING = "1B2M2Y8AsgTpgAmY7PhCfg==";

    /** A client may be waiting for a read. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    /** A write that blocks has no other limit, so a slower upload is given up. */
    private static final long MIN_BYTES_PER_SECOND = 8 << 10;

    private final Remotes remotes;
    private final LockSettings locks;
    private final InstantSource clock;
    private final StorageClass.Tier tier;

    /** By the address of the object. All places share it. */
    private final Map<String, Written> written;

    /** The version that the cluster has written, and the lock that it is known to have. */
    private record Written(String version, TierLock lock) {}

    private S3TierBucket(
            Remotes remotes,
            LockSettings locks,
            InstantSource clock,
            Map<String, Written> written,
            StorageClass.Tier tier) {
        this.remotes = remotes;
        this.locks = locks;
        this.clock = clock;
        this.written = written;
        this.tier = tier;
    }

    /** Opens the places at some remotes. */
    public static Function<StorageClass.Tier, TierBucket> at(Remotes remotes, LockSettings locks, InstantSource clock) {
        Map<String, Written> written = Caches.of(HeapShare.TIER_VERSIONS.bytes(), 300);
        return tier -> new S3TierBucket(remotes, locks, clock, written, tier);
    }

    @Override
    public void put(String name, Content content) throws RemoteException, RequestException {
        Duration timeout = READ_TIMEOUT.plusSeconds(content.length() / MIN_BYTES_PER_SECOND);
        PutObjectResponse answer = call(s3 -> s3.putObject(
                put -> put.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .contentMD5(content.md5Base64())
                        .metadata(content.notes())
                        .storageClass(content.remoteClass().isEmpty() ? null : content.remoteClass())
                        .overrideConfiguration(call -> call.apiCallAttemptTimeout(timeout)),
                RequestBody.fromContentProvider(content.body()::get, content.length(), "application/octet-stream")));
        // A recovery must be able to claim the place, in order to fetch the objects that are left.
        if (expires(answer) && !name.equals(TierOwner.NAME)) {
            throw new RemoteException(EXPIRING);
        }
    }

    /** The answer to a write announces an expiry without any further permission. */
    private static boolean expires(PutObjectResponse answer) {
        return answer.expiration() != null && answer.expiration().contains("expiry-date");
    }

    @Override
    public byte[] get(String name, long offset, int length) throws RemoteException, RequestException {
        return inWritten(name, version -> get(name, version, offset, length));
    }

    /** A call about one version; null stands for the current one. */
    @FunctionalInterface
    private interface VersionCall<T> {
        T on(@Nullable String version) throws RemoteException, RequestException;
    }

    /** Makes a call about the version that the cluster has written. */
    private <T> T inWritten(String name, VersionCall<T> call) throws RemoteException, RequestException {
        // Only the owner object is ever replaced.
        if (!tier.versioned() || name.equals(TierOwner.NAME)) {
            return call.on(null);
        }
        RemoteVersions versions = versionsOf(name);
        try {
            return call.on(writtenOf(versions).version());
        } catch (RemoteException e) {
            if (e.status() != 404 || written.remove(addressOf(versions)) == null) {
                throw e;
            }
            return call.on(writtenOf(versions).version());
        }
    }

    private byte[] get(String name, @Nullable String version, long offset, int length)
            throws RemoteException, RequestException {
        return call(s3 -> s3.getObject(
                get -> get.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .versionId(version)
                        .range("bytes=" + offset + "-" + (offset + length - 1))
                        .overrideConfiguration(call -> call.apiCallTimeout(READ_TIMEOUT)),
                (_, body) -> read(body, length)));
    }

    private static byte[] read(AbortableInputStream body, int length) {
        try {
            byte[] bytes = body.readNBytes(length);
            if (body.read() >= 0) {
                body.abort();
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the answer broke off", e);
        }
    }

    @Override
    public Head head(String name) throws RemoteException, RequestException {
        HeadObjectResponse head = inWritten(
                name,
                version -> call(s3 -> s3.headObject(get -> get.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .versionId(version)
                        .overrideConfiguration(call -> call.apiCallTimeout(READ_TIMEOUT)))));
        String restore = head.restore();
        Access access;
        if (restore != null) {
            access = restore.contains("ongoing-request=\"true\"") ? Access.RESTORING : Access.READABLE;
        } else {
            access = StorageClass.Tier.isArchiveClass(head.storageClassAsString()) ? Access.ARCHIVED : Access.READABLE;
        }
        if (head.contentLength() == null) {
            throw new RemoteException("the answer to a HEAD has no Content-Length");
        }
        return new Head(head.contentLength(), access);
    }

    @Override
    public void restore(String name, int days, Retrieval retrieval) throws RemoteException, RequestException {
        inWritten(
                name,
                version -> call(s3 -> s3.restoreObject(post -> post.bucket(tier.bucket())
                        .key(tier.prefix() + name)
                        .versionId(version)
                        .restoreRequest(wish -> wish.days(days).glacierJobParameters(job -> job.tier(retrieval.word())))
                        .overrideConfiguration(call -> call.apiCallTimeout(READ_TIMEOUT)))));
    }

    @Override
    public boolean delete(String name) throws RemoteException, RequestException {
        if (!tier.versioned()) {
            deleteCurrent(name);
            return true;
        }
        RemoteVersions versions = versionsOf(name);
        written.remove(addressOf(versions));
        return versions.deleteAll(clock.millis());
    }

    private void deleteCurrent(String name) throws RemoteException, RequestException {
        try {
            call(s3 -> s3.deleteObject(delete -> delete.bucket(tier.bucket()).key(tier.prefix() + name)));
        } catch (RemoteException e) {
            if (!e.code().equals("NoSuchKey")) {
                throw e;
            }
        }
    }

    @Override
    public List<Listed> list(String after) throws RemoteException, RequestException {
        if (tier.versioned()) {
            return listVersions(after);
        }
        return call(s3 -> {
            for (ListObjectsV2Response page : s3.listObjectsV2Paginator(list -> list.bucket(tier.bucket())
                    .prefix(tier.prefix())
                    .delimiter("/")
                    .startAfter(after.isEmpty() ? null : tier.prefix() + after))) {
                if (!page.contents().isEmpty()) {
                    return page.contents().stream()
                            .map(object -> new Listed(
                                    object.key().substring(tier.prefix().length()),
                                    object.size(),
                                    StorageClass.Tier.isArchiveClass(object.storageClassAsString())))
                            .toList();
                }
            }
            return List.of();
        });
    }

    /** Shows the first version of each object, even behind a delete marker. */
    private List<Listed> listVersions(String after) throws RemoteException, RequestException {
        return call(s3 -> {
            Map<String, Listed> first = new LinkedHashMap<>();
            for (ListObjectVersionsResponse page : s3.listObjectVersionsPaginator(list -> list.bucket(tier.bucket())
                    .prefix(tier.prefix())
                    .delimiter("/")
                    .keyMarker(after.isEmpty() ? null : tier.prefix() + after))) {
                for (ObjectVersion version : page.versions()) {
                    String name = version.key().substring(tier.prefix().length());
                    if (!name.equals(after)) {
                        first.put(
                                name,
                                new Listed(
                                        name,
                                        version.size(),
                                        StorageClass.Tier.isArchiveClass(version.storageClassAsString())));
                    }
                }
                // The next page may have older versions of the last object.
                if (first.size() > 1 && Boolean.TRUE.equals(page.isTruncated())) {
                    return List.copyOf(first.values()).subList(0, first.size() - 1);
                }
            }
            return List.copyOf(first.values());
        });
    }

    /** The answer to a write shows versioning without any further permission. */
    @Override
    public Versioning testVersioning() throws RemoteException, RequestException {
        PutObjectResponse answer = call(s3 -> s3.putObject(
                put -> put.bucket(tier.bucket()).key(tier.prefix() + PROBE).contentMD5(MD5_OF_NOTHING),
                RequestBody.empty()));
        String version = answer.versionId();
        if (version == null
                || version.equals("null")
                || !remotes.client(tier.remote()).mayKeepVersions(tier.bucket())) {
            deleteCurrent(PROBE);
            return new Versioning(false, expires(answer), "");
        }
        try {
            call(s3 -> s3.headObject(head ->
                    head.bucket(tier.bucket()).key(tier.prefix() + PROBE).versionId(version)));
            return new Versioning(
                    true,
                    expires(answer),
                    versionsOf(PROBE).deleteAll(clock.millis())
                            ? ""
                            : "the bucket has a default retention, so deletions would free no space there");
        } catch (RemoteException e) {
            if (!RemoteVersions.isRefusal(e) && !e.code().equals("NotImplemented")) {
                throw e;
            }
            return new Versioning(
                    true,
                    expires(answer),
                    "the bucket has versioning, so its key needs s3:ListBucketVersions, s3:GetObjectVersion and s3:DeleteObjectVersion, and it must have no default retention: "
                            + e.getMessage());
        }
    }

    @Override
    public boolean mayHoldLocked() throws RequestException {
        return !locks.tiers().isEmpty()
                && remotes.find(tier.remote())
                        .filter(remote -> mayHoldLockedAt(remote.endpoint(), remote.accessKey()))
                        .isPresent();
    }

    @Override
    public boolean mayHoldLockedAt(String endpoint, String accessKey) {
        // A new pairing gives that remote any endpoint.
        return !tier.remote().equals(RemoteBucket.PAIR)
                && locks.tiers().contains(LockSettings.entry(endpoint, accessKey, tier.bucket()));
    }

    @Override
    public void lock(String name, TierLock lock) throws RemoteException, RequestException {
        RemoteVersions versions = versionsOf(name);
        Remote remote = versions.client().remote();
        if (!mayHoldLockedAt(remote.endpoint(), remote.accessKey())) {
            throw new RemoteException("the setting locks.tiers of this gateway does not name "
                    + LockSettings.entry(remote.endpoint(), remote.accessKey(), tier.bucket()));
        }
        long now = clock.millis();
        Written known = writtenOf(versions);
        if (!known.lock().covers(lock.at(now))) {
            written.remove(addressOf(versions));
            written.put(
                    addressOf(versions),
                    new Written(known.version(), versions.raise(known.version(), lock.at(now), now)));
        }
    }

    private RemoteVersions versionsOf(String name) throws RemoteException, RequestException {
        return new RemoteVersions(remotes.client(tier.remote()), tier.bucket(), tier.prefix() + name);
    }

    private Written writtenOf(RemoteVersions versions) throws RemoteException {
        Written known = written.get(addressOf(versions));
        if (known == null) {
            known = new Written(versions.first(), TierLock.NONE);
            written.put(addressOf(versions), known);
        }
        return known;
    }

    private static String addressOf(RemoteVersions versions) {
        return versions.client().remote().endpoint() + "/" + versions.bucket() + "/" + versions.key();
    }

    private <T> T call(RemoteClient.Call<T> call) throws RemoteException, RequestException {
        return remotes.client(tier.remote()).call(call);
    }
}
