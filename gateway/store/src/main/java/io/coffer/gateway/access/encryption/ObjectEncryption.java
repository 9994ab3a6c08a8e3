package io.coffer.gateway.access.encryption;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.CustomerKey;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.EncryptionHeaders.Wish;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.object.CopyEncryption;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.SealRenewer;
import io.coffer.gateway.store.payload.WrappingKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides how what a request writes is encrypted, and with which keys what it reads is opened: what the request says comes first, then what
 * the bucket says, then what the cluster does. Thread-safe.
 */
public final class ObjectEncryption {
    private static final ByteBuffer NO_CHECK = ByteBuffer.allocate(0);

    private final KeyStore keys;
    private final CustomerKeyRule rule;
    private final SecureRandom random;

    public ObjectEncryption(KeyStore keys, CustomerKeyRule rule, SecureRandom random) {
        this.keys = keys;
        this.rule = rule;
        this.random = random;
    }

    /** The effective encryption of a bucket's new objects; empty if there is none. */
    public Optional<BucketEncryption> of(Bucket bucket) throws RequestException {
        BucketEncryption set = bucket.settings().encryption();
        if (set != null && set.method() != null || !keys.encryptsByDefault()) {
            return Optional.ofNullable(set);
        }
        return Optional.of(new BucketEncryption(
                Encryption.Method.STORE_KEY,
                "",
                set != null && set.bucketKey(),
                set == null ? BucketEncryption.Blocked.NOTHING_SAID : set.blocked()));
    }

    /** Whether more than the store's default has asked for an encryption: a named key, the bucket's setting, or the operator's encryption key. */
    public boolean isChosen(Bucket bucket, Encryption.Method method) {
        BucketEncryption set = bucket.settings().encryption();
        return method != Encryption.Method.STORE_KEY || (set != null && set.method() != null) || keys.hasGivenKey();
    }

    /** Chooses the encryption of a new object or upload. */
    public WriteEncryption ofWrite(Request request, Bucket bucket) throws RequestException {
        return ofWrite(request, bucket, null);
    }

    /**
     * The encryption of an object that takes the place of another. If that one has none, the bucket's default applies. An object that is written
     * again also gets the bucket's managed key in place of the store's key.
     */
    public WriteEncryption ofSuccessor(Request request, Bucket bucket, @Nullable Encryption former)
            throws RequestException {
        if (former == null) {
            return ofWrite(request, bucket);
        }
        return withTagsOfProtocol(
                request,
                switch (former.method()) {
                    case STORE_KEY ->
                        request.write().condition().ifMatch().isEmpty() && hasManagedDefault(bucket)
                                ? byDefault(request, bucket)
                                : storeKey();
                    case MANAGED_KEY -> managedKey(request, former.key(), former.context(), former.bucketKey());
                    case CUSTOMER_KEY ->
                        throw new RequestException(
                                RequestError.INVALID_REQUEST,
                                "The object is encrypted with a customer's key (SSE-C), which this change cannot keep.");
                });
    }

    private static boolean hasManagedDefault(Bucket bucket) {
        BucketEncryption set = bucket.settings().encryption();
        return set != null && set.method() == Encryption.Method.MANAGED_KEY;
    }

    private static WriteEncryption withTagsOfProtocol(Request request, WriteEncryption chosen) {
        return request.write().isOfSwift() ? chosen.withMd5Tags() : chosen;
    }

    /**
     * Chooses the encryption of an object that the store itself writes for the bucket's owner, such as an access log.
     */
    public WriteEncryption ofOwnWrite(Bucket bucket) throws RequestException {
        return ofOwnWrite(bucket, of(bucket).orElse(null));
    }

    /** The same with a setting that takes the place of the bucket's. */
    public WriteEncryption ofOwnWrite(Bucket bucket, @Nullable BucketEncryption set) throws RequestException {
        if (set == null || set.method() == null) {
            return none();
        }
        if (set.method() != Encryption.Method.MANAGED_KEY) {
            return storeKey();
        }
        MasterKey key = managed(set.key().isEmpty() ? null : set.key());
        requireServes(key, bucket);
        return with(key, "", set.bucketKey());
    }

    /**
     * The encryption of a replica: the method of its original, or else the bucket's default. The bucket's managed key also replaces the store's key.
     *
     * @param original names its key as this cluster may know it
     * @param keyRequired whether the replica must get that key; otherwise the bucket's default key or the built-in one stands in for it
     * @param sender null for a replica from this cluster
     */
    public WriteEncryption ofReplica(
            Bucket bucket, @Nullable Encryption original, boolean keyRequired, @Nullable Request sender)
            throws RequestException {
        if (original == null) {
            return ofOwnWrite(bucket);
        }
        if (original.method() == Encryption.Method.CUSTOMER_KEY) {
            refuseBlocked(bucket);
            return new WriteEncryption(original, null, null, keys, random);
        }
        if (original.method() == Encryption.Method.STORE_KEY) {
            return !keyRequired && hasManagedDefault(bucket) ? ofOwnWrite(bucket) : storeKey();
        }
        MasterKey key;
        try {
            key = managed(original.key());
        } catch (RequestException e) {
            if (keyRequired || e.error() != RequestError.KMS_NOT_FOUND) {
                throw e;
            }
            key = managed(of(bucket)
                    .map(BucketEncryption::key)
                    .filter(name -> !name.isEmpty())
                    .orElse(null));
        }
        requireServes(key, bucket);
        if (sender != null) {
            KmsAction.ENCRYPT.require(sender, key);
        }
        return with(key, original.context(), original.bucketKey());
    }

    /** The absence of encryption. */
    public WriteEncryption none() {
        return new WriteEncryption(null, null, null, keys, random);
    }

    /** The encryption of a part of an upload that has none. From cluster version 9, its bytes are sealed nevertheless. */
    public WriteEncryption ofUnencryptedUpload() throws RequestException {
        return keys.converted().isUsable() ? storeKey().undeclared() : none();
    }

    private static void requireServes(MasterKey key, Bucket bucket) throws RequestException {
        if (!key.serves(bucket.owner())) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED, "The key " + key.arn() + " does not serve the bucket's owner.");
        }
    }

    /** The keys with which the store itself reads a version for the bucket's owner. */
    public DataKeys ofOwnRead(Bucket bucket, ObjectVersion version) throws RequestException {
        return ofOwnRead(bucket, version.attributes());
    }

    /** The same for the attributes of a version or an upload. */
    public DataKeys ofOwnRead(Bucket bucket, ObjectAttributes attributes) throws RequestException {
        Encryption encryption = attributes.encryption();
        if (encryption == null) {
            return keys.opening(null);
        }
        if (encryption.method() == Encryption.Method.CUSTOMER_KEY) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The object is encrypted with a customer's key (SSE-C), so only another Coffer can take it.");
        }
        if (encryption.method() == Encryption.Method.MANAGED_KEY) {
            requireServes(keys.kept(encryption.key()), bucket);
        }
        return keys.opening(encryption);
    }

    /** Wraps data keys with the newest version of their key. */
    public SealRenewer renewer(UUID key, String context) throws RequestException {
        return new SealRenewer(new DataKeys(name -> keys.wrapping(name, context)), keys.newest(key, context), random);
    }

    /** The name by which another cluster may know the counterpart of a key: its alias if it has one. */
    public String portableName(String arn) throws RequestException {
        String alias = keys.kept(arn).alias();
        return alias.isEmpty() ? arn : alias;
    }

    /** AccessDenied unless the sender may decrypt with every key that serves the bucket's owner. */
    public void requireDecryptAll(Request request, Bucket bucket) throws RequestException {
        for (MasterKey key : keys.isOffered() ? keys.keys() : List.<MasterKey>of()) {
            if (key.serves(bucket.owner())) {
                KmsAction.DECRYPT.require(request, key);
            }
        }
    }

    /**
     * Chooses the encryption of a copy. A copy under the source's own key has the source's encryption, and may share
     * its bytes.
     */
    public CopyEncryption ofCopy(Request request, Bucket bucket, ObjectVersion source) throws RequestException {
        WriteEncryption chosen = ofWrite(request, bucket, source.attributes().encryption());
        return new CopyEncryption(chosen, ofRead(request, source, CustomerKey.Place.SOURCE));
    }

    /** Chooses the encryption of a copied part. */
    public CopyEncryption ofPartCopy(Request request, Upload upload, ObjectVersion source) throws RequestException {
        return new CopyEncryption(ofPart(request, upload), ofRead(request, source, CustomerKey.Place.SOURCE));
    }

    private WriteEncryption ofWrite(Request request, Bucket bucket, @Nullable Encryption source)
            throws RequestException {
        WriteEncryption chosen = switch (request.write().encryption(mayTravel(request))) {
            case Wish.Nothing() -> byDefault(request, bucket);
            case Wish.StoreKey() -> storeKey();
            case Wish.ManagedKey(String name, String context, Boolean bucketKey) ->
                managedKey(request, name, context, bucketKey == null ? isBucketKeyDefault(bucket) : bucketKey);
            case Wish.CustomersKey(CustomerKey key) -> {
                refuseBlocked(bucket);
                yield customersKey(source != null && isKeyOf(source, key) ? source : ofKey(key), key);
            }
        };
        return withTagsOfProtocol(request, chosen);
    }

    private Encryption ofKey(CustomerKey key) {
        return new Encryption(Encryption.Method.CUSTOMER_KEY, "", "", false, KeyCheck.of(key.bytes(), random));
    }

    private WriteEncryption byDefault(Request request, Bucket bucket) throws RequestException {
        BucketEncryption set = bucket.settings().encryption();
        if (set == null || set.method() == null) {
            if (!keys.encryptsByDefault()) {
                return none();
            }
            return isChosen(bucket, Encryption.Method.STORE_KEY)
                    ? storeKey()
                    : storeKey().implied();
        }
        return switch (set.method()) {
            case STORE_KEY -> storeKey();
            case MANAGED_KEY -> managedKey(request, set.key().isEmpty() ? null : set.key(), "", set.bucketKey());
            case CUSTOMER_KEY -> throw new IllegalStateException("no bucket has a customer's key");
        };
    }

    private static boolean isBucketKeyDefault(Bucket bucket) {
        BucketEncryption set = bucket.settings().encryption();
        return set != null && set.method() == Encryption.Method.MANAGED_KEY && set.bucketKey();
    }

    private WriteEncryption storeKey() throws RequestException {
        requireOffered();
        return new WriteEncryption(
                Encryption.STORE_KEY, keys.wrapping(keys.builtIn(BuiltInKey.STORE), ""), null, keys, random);
    }

    private WriteEncryption managedKey(Request request, @Nullable String name, String context, boolean bucketKey)
            throws RequestException {
        MasterKey key = managed(name);
        KmsAction.ENCRYPT.require(request, key);
        return with(key, context, bucketKey);
    }

    private MasterKey managed(@Nullable String name) throws RequestException {
        requireOffered();
        return name == null ? keys.builtIn(BuiltInKey.MANAGED) : keys.named(name);
    }

    private WriteEncryption with(MasterKey key, String context, boolean bucketKey) throws RequestException {
        Encryption encryption = new Encryption(Encryption.Method.MANAGED_KEY, key.arn(), context, bucketKey, NO_CHECK);
        return new WriteEncryption(encryption, keys.wrapping(key, context), null, keys, random);
    }

    private WriteEncryption customersKey(Encryption encryption, CustomerKey key) {
        return new WriteEncryption(
                encryption, new WrappingKey(DataSeal.Wrapper.CUSTOMER, key.bytes(), ""), key, keys, random);
    }

    /** NotImplemented in a cluster without an encryption key of the operator, until its upgrade is finished. */
    public void requireOffered() throws RequestException {
        if (!keys.isOffered()) {
            throw new RequestException(
                            RequestError.NOT_IMPLEMENTED,
                            "Until its upgrade is finished, this cluster encrypts only with keys that the client sends (SSE-C).")
                    .with("Header", EncryptionHeaders.METHOD);
        }
    }

    private void refuseBlocked(Bucket bucket) throws RequestException {
        BucketEncryption set = bucket.settings().encryption();
        boolean blocked = set != null && set.blocked() == BucketEncryption.Blocked.CUSTOMER_KEYS_BLOCKED;
        if (blocked || rule == CustomerKeyRule.NEVER) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "Access Denied because server-side encryption with customer-provided keys (SSE-C) is blocked"
                            + (blocked ? " for this bucket." : " by this server."));
        }
    }

    private boolean mayTravel(Request request) {
        return request.secure() || rule != CustomerKeyRule.HTTPS;
    }

    private static boolean isKeyOf(Encryption encryption, CustomerKey key) {
        return encryption.method() == Encryption.Method.CUSTOMER_KEY
                && KeyCheck.holds(encryption.keyCheck(), key.bytes());
    }

    /** Returns the encryption of a part, which its upload determines. */
    public WriteEncryption ofPart(Request request, Upload upload) throws RequestException {
        EncryptionHeaders.refuseMethod(request.headers());
        CustomerKey customers = CustomerKey.parse(request.headers(), CustomerKey.Place.TARGET, mayTravel(request));
        Encryption encryption = upload.attributes().encryption();
        boolean wantsKey = encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY;
        if (customers == null && wantsKey) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The multipart upload initiate requested encryption. Subsequent part requests must include the"
                            + " appropriate encryption parameters.");
        }
        if (customers != null && !wantsKey) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The multipart upload initiate did not request encryption. Subsequent part requests must not include"
                            + " encryption parameters.");
        }
        if (customers != null && encryption != null) {
            if (!isKeyOf(encryption, customers)) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "The provided encryption parameters did not match the ones used originally.");
            }
            return customersKey(encryption, customers);
        }
        if (encryption == null) {
            return ofUnencryptedUpload();
        }
        requireOffered();
        MasterKey key;
        if (encryption.method() == Encryption.Method.MANAGED_KEY) {
            key = keys.usable(encryption.key());
            KmsAction.ENCRYPT.require(request, key);
        } else {
            key = keys.builtIn(BuiltInKey.STORE);
        }
        return new WriteEncryption(encryption, keys.wrapping(key, encryption.context()), null, keys, random);
    }

    /** Whether an object's encryption may be one that it has got from the store, and not from a client. */
    public boolean mayBeConverted(@Nullable Encryption encryption) throws RequestException {
        return Encryption.STORE_KEY.equals(encryption) && keys.converted().isUsable();
    }

    /** A completion needn't have the customer's key of its upload; one that has must have the right one. */
    public void checkCompletion(Request request, Upload upload) throws RequestException {
        CustomerKey customers = CustomerKey.parse(request.headers(), CustomerKey.Place.TARGET, mayTravel(request));
        Encryption encryption = upload.attributes().encryption();
        if (customers != null && (encryption == null || !isKeyOf(encryption, customers))) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The provided encryption parameters did not match the ones used originally.");
        }
    }

    /**
     * The keys of a version that is read, or copied. A customer's key is checked.
     *
     * @param place where the request has the customer's key
     */
    public DataKeys ofRead(Request request, ObjectVersion version, CustomerKey.Place place) throws RequestException {
        CustomerKey customers = CustomerKey.parse(request.headers(), place, mayTravel(request));
        Encryption encryption = version.attributes().encryption();
        boolean wantsKey = encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY;
        if (customers != null && !wantsKey) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "The encryption parameters are not applicable to this object.");
        }
        if (encryption == null) {
            return keys.opening(null);
        }
        if (!wantsKey) {
            // A checksum tells of the bytes; the rest of what HEAD answers doesn't.
            boolean reads = !request.method().equals("HEAD") || ChecksumFields.askedFor(request.headers());
            if (reads && encryption.method() == Encryption.Method.MANAGED_KEY) {
                KmsAction.DECRYPT.require(request, keys.kept(encryption.key()));
            }
            return keys.opening(encryption);
        }
        if (customers == null) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The object was stored using a form of Server Side Encryption. The correct parameters must be provided"
                            + " to retrieve the object.");
        }
        if (!isKeyOf(encryption, customers)) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("the object was encrypted with another key than the customer's in the request");
        }
        return new DataKeys(name -> {
            if (!name.isCustomer()) {
                throw new GeneralSecurityException("another key than the customer's has wrapped the data key");
            }
            return new WrappingKey(name, customers.bytes(), "");
        });
    }

    /** AccessDenied unless the sender may read what is encrypted with this key. */
    public static void requireDecrypt(Request request, MasterKey key) throws RequestException {
        KmsAction.DECRYPT.require(request, key);
    }

    public static boolean mayDecrypt(Request request, MasterKey key) {
        try {
            requireDecrypt(request, key);
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    /**
     * Adds a version's encryption headers to a response. A customer's key, if there is one, has been checked already.
     */
    public static void write(Request request, ObjectVersion version, Headers.Builder response) throws RequestException {
        Encryption encryption = version.attributes().encryption();
        EncryptionHeaders.write(encryption, response);
        if (encryption != null && encryption.method() == Encryption.Method.CUSTOMER_KEY) {
            CustomerKey key = CustomerKey.parse(request.headers(), CustomerKey.Place.TARGET, true);
            if (key != null) {
                key.write(response);
            }
        }
    }
}
