package io.coffer.gateway.store.object;

import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CustomerKey;
import io.coffer.gateway.core.header.EncryptionContext;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.payload.BodyDigests;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.SealRenewer;
import io.coffer.gateway.store.payload.WrappingKey;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The encryption that was chosen for one write. */
public final class WriteEncryption {
    private static final int ETAG_BYTES = 16;

    private final @Nullable Encryption encryption;
    private final @Nullable WrappingKey key;
    private final @Nullable CustomerKey customers;
    private final KeyStore keys;
    private final SecureRandom random;
    private final boolean alwaysMd5;
    private final boolean isImplied;

    public WriteEncryption(
            @Nullable Encryption encryption,
            @Nullable WrappingKey key,
            @Nullable CustomerKey customers,
            KeyStore keys,
            SecureRandom random) {
        this(encryption, key, customers, keys, random, false, false);
    }

    private WriteEncryption(
            @Nullable Encryption encryption,
            @Nullable WrappingKey key,
            @Nullable CustomerKey customers,
            KeyStore keys,
            SecureRandom random,
            boolean alwaysMd5,
            boolean isImplied) {
        this.isImplied = isImplied;
        this.alwaysMd5 = alwaysMd5;
        this.encryption = encryption;
        this.key = key;
        this.customers = customers;
        this.keys = keys;
        this.random = random;
    }

    /** The description that is stored with the version; null if it is not encrypted. */
    public @Nullable Encryption encryption() {
        return encryption;
    }

    /** For one body; null when it isn't encrypted. */
    public @Nullable BodySealer sealer() {
        if (key == null) {
            return null;
        }
        DataSeal.Wrapper name = key.name();
        String context = encryption == null ? "" : encryption.context();
        return key.sealer(random, name.isCustomer() ? null : () -> keys.newest(name.id(), context));
    }

    /** @param opening opens the data keys of the bytes that a copy takes over */
    SealRenewer renewer(DataKeys opening, UUID wrapper, String context) throws RequestException {
        return new SealRenewer(opening, keys.newest(wrapper, context), random);
    }

    /** The same encryption, for a protocol whose ETags are always MD5s. */
    public WriteEncryption withMd5Tags() {
        return new WriteEncryption(encryption, key, customers, keys, random, true, isImplied);
    }

    /** The same encryption, for a write that has it only because the store encrypts everything. */
    public WriteEncryption implied() {
        return new WriteEncryption(encryption, key, customers, keys, random, alwaysMd5, true);
    }

    boolean isImplied() {
        return isImplied;
    }

    /** SSE-S3 for a version or upload that may also have plaintext. It seals new bytes, but its description is that of no encryption. */
    public WriteEncryption undeclared() {
        return new WriteEncryption(null, key, customers, keys, random, alwaysMd5, false);
    }

    /** Whether an ETag is the MD5 of the bytes; otherwise nothing can be told from it. */
    public boolean hasMd5Tags() {
        return alwaysMd5 || encryption == null || encryption.hasMd5Tags();
    }

    /** The ETag of bytes that were just written. */
    public String etag(BodyDigests digests) {
        return hasMd5Tags() ? digests.md5Hex() : randomTag();
    }

    /** An ETag that says nothing about the bytes. */
    public String randomTag() {
        byte[] bytes = new byte[ETAG_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Adds the headers that tell the client the encryption. */
    public void write(Headers.Builder response) {
        EncryptionHeaders.write(encryption, response);
        if (encryption != null && !encryption.context().isEmpty()) {
            response.add(EncryptionContext.HEADER, EncryptionContext.header(encryption.context()));
        }
        if (customers != null) {
            customers.write(response);
        }
    }
}
