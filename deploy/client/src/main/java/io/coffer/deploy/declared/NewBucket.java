package io.coffer.deploy.declared;

import io.coffer.deploy.client.StoreClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A single bucket that a command creates. Unlike a declared one, it must not exist yet. */
public final class NewBucket {
    private final DeclaredBucket declared;

    /** @throws IllegalArgumentException with the rule that the name or the protection breaks */
    public NewBucket(String name, Optional<String> protection, boolean versioning, boolean objectLock) {
        declared = new DeclaredBucket(
                name,
                protection,
                Optional.of(versioning || objectLock),
                Optional.of(objectLock),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the name under which the admin API lists the bucket. */
    public String createIn(Store store, String account) throws IOException {
        String name = declared.name();
        if (store.accountId(account).isEmpty()) {
            throw new IOException("there is no account '" + account + "'");
        }
        // S3 may answer the repeated creation of a bucket with success.
        if (store.bucket(account, name).isPresent()) {
            throw new IOException("the bucket '" + name + "' exists already");
        }
        StoreClient s3 = store.s3(account);
        StoreClient.Answer created = s3.createBucket(name, declared.creationHeaders());
        if (!created.isOk()) {
            throw new IOException("the bucket '" + name + "' was not created. " + created.reason());
        }
        if (declared.versioning().orElse(false) && !declared.objectLock().orElse(false)) {
            StoreClient.Answer enabled = s3.bucket(
                    "PUT",
                    name,
                    "versioning",
                    DeclaredBucket.versioningXml(true).getBytes(StandardCharsets.UTF_8));
            if (!enabled.isOk()) {
                throw new IOException(
                        "the bucket '" + name + "' was created, but without versioning. " + enabled.reason());
            }
        }
        return store.bucket(account, name).map(Store.Bucket::name).orElse(name);
    }
}
