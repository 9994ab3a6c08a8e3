package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.xml.DefaultStorageClassConfiguration;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.util.Optional;

/** Chooses the storage class of a new object: the one that its request names, or else the default of its bucket. Thread-safe. */
public record NewObjectClasses(ClassCatalog catalog, BucketDocuments documents) {
    /** Marks the attributes with the class. The error is InvalidStorageClass. */
    public ObjectAttributes assign(Request request, Bucket bucket, ObjectAttributes given) throws RequestException {
        if (request.write().isOfSwift() && request.headers().contains(StorageClasses.HEADER)) {
            // Swift's clients cannot name a class, so this is that of a copy's source.
            return inherit(bucket, given, ClassMark.nameIn(given));
        }
        // The attributes omit STANDARD, which overrides the default too.
        Optional<String> usual =
                defaultOf(bucket).filter(_ -> !request.headers().contains(StorageClasses.HEADER));
        return catalog.assign(
                bucket, usual.map(name -> ClassMark.NONE.onto(given, name)).orElse(given));
    }

    /** Marks the attributes with the class of a former object, or with STANDARD if that class takes no objects any more. */
    ObjectAttributes inherit(Bucket bucket, ObjectAttributes given, String name) throws RequestException {
        return catalog.assign(
                bucket, ClassMark.NONE.onto(given, name.isEmpty() || catalog.takes(bucket, name) ? name : ""));
    }

    /** Empty for STANDARD. A default lapses with its class, because uploads that name no class must not fail for it. */
    public Optional<String> defaultOf(Bucket bucket) throws RequestException {
        DefaultStorageClassConfiguration stored = documents.find(
                bucket,
                DocumentKind.DEFAULT_STORAGE_CLASS,
                DefaultStorageClassConfiguration.class,
                DefaultStorageClassConfiguration::parse);
        return stored != null && catalog.takes(bucket, stored.name()) ? Optional.of(stored.name()) : Optional.empty();
    }

    /** The protection policy of the uploads that name no class; empty for the configured one. */
    public String usualPolicy(Bucket bucket) throws RequestException {
        return catalog.policyFor(
                bucket,
                catalog.assign(
                        bucket,
                        ClassMark.NONE.onto(
                                ObjectAttributes.EMPTY, defaultOf(bucket).orElse(""))));
    }
}
