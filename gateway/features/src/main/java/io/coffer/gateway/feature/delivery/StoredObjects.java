package io.coffer.gateway.feature.delivery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.feature.delivery.cache.FoundObject;
import io.coffer.gateway.feature.delivery.cache.ObjectSource;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.object.ObjectService;
import org.jspecify.annotations.Nullable;

/** The objects as they are stored now. Those under the store's own keys are decrypted, and those under a customer's key refused. Thread-safe. */
public final class StoredObjects implements ObjectSource {
    private final ObjectService objects;
    private final KeyStore keys;
    private final VersionSelector selector;

    public StoredObjects(ObjectService objects, KeyStore keys) {
        this(objects, keys, VersionSelector.LATEST);
    }

    private StoredObjects(ObjectService objects, KeyStore keys, VersionSelector selector) {
        this.objects = objects;
        this.keys = keys;
        this.selector = selector;
    }

    /** A source that finds this version in place of the current one. */
    public ObjectSource at(VersionSelector version) {
        return new StoredObjects(objects, keys, version);
    }

    @Override
    public @Nullable FoundObject find(Bucket bucket, String key) throws RequestException {
        if (key.isEmpty()) {
            return null;
        }
        ObjectVersion version = objects.lookup().find(bucket, key, selector);
        if (version == null) {
            return null;
        }
        requireKey(bucket, version);
        objects.lookup().restores().requireReadable(bucket, version);
        return new FoundObject(bucket.id(), version);
    }

    /** This is checked with every lookup, so bytes that a cache holds are not served for more than a second after their key was taken away. */
    private void requireKey(Bucket bucket, ObjectVersion version) throws RequestException {
        Encryption encryption = version.attributes().encryption();
        if (encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY) {
            MasterKey key = keys.kept(encryption.key());
            if (!key.enabled() || !key.serves(bucket.owner())) {
                throw new RequestException(
                        RequestError.ACCESS_DENIED,
                        "The object's encryption key is disabled, or does not serve the bucket's owner.");
            }
        }
    }

    @Override
    public S3Response.Body open(Bucket bucket, FoundObject object, long offset, long length) throws RequestException {
        ObjectVersion version = object.version();
        return objects.open(
                bucket,
                version,
                offset,
                length,
                keys.opening(version.attributes().encryption()));
    }
}
