package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.lifecycle.LifecycleTransition;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.LifecycleDocument;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.TransitionMinimum;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.xml.LifecycleConfiguration;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle rules of a bucket.
 *
 * @param random a source for the calling thread
 */
record LifecycleRulesCodec(
        BucketDocuments documents, BucketService changes, ClassCatalog classes, Supplier<RandomGenerator> random)
        implements RemovableCodec<LifecycleRules> {
    @Override
    public LifecycleRules parse(ByteBuffer document, Request request) throws RequestException {
        boolean varies = TransitionMinimum.varies(request.headers());
        return new LifecycleRules(
                LifecycleConfiguration.parse(document, random.get()).rules(), varies);
    }

    @Override
    public @Nullable LifecycleRules find(Bucket bucket) throws RequestException {
        return LifecycleDocument.find(documents, bucket);
    }

    @Override
    public void put(Bucket bucket, LifecycleRules asked, Request request) throws RequestException {
        if (request.switches().get(Switch.LIFECYCLE) == Choices.LifecycleRules.NONCURRENT_ONLY
                && asked.rules().stream().anyMatch(LifecycleRulesCodec::removesCurrentVersions)) {
            throw request.switches().notOffered(Switch.LIFECYCLE);
        }
        for (String name : asked.rules().stream()
                .flatMap(rule -> rule.transitions().stream())
                .map(LifecycleTransition::storageClass)
                .distinct()
                .toList()) {
            if (classes.active(name).isEmpty()) {
                throw StorageClasses.undefined(name);
            }
            classes.require(bucket, name);
        }
        changes.store(
                bucket, DocumentKind.LIFECYCLE, LifecycleDocument.write(asked), ExpectedRevision.of(request.headers()));
    }

    private static boolean removesCurrentVersions(LifecycleRule rule) {
        return rule.expiration() != null && !(rule.expiration() instanceof LifecycleRule.Expiration.LoneMarker);
    }

    @Override
    public void remove(Bucket bucket, Request request) throws RequestException {
        changes.store(bucket, DocumentKind.LIFECYCLE, null, ExpectedRevision.of(request.headers()));
    }

    @Override
    public ByteBuffer toXml(LifecycleRules found) {
        return new LifecycleConfiguration(found.rules()).toXml();
    }

    @Override
    public String revision(LifecycleRules stored) {
        return Revisions.of(List.of(Revisions.of(toXml(stored)), Boolean.toString(stored.minimumVaries())));
    }

    @Override
    public Headers headers(LifecycleRules told) {
        Headers.Builder headers = new Headers.Builder();
        TransitionMinimum.write(told.minimumVaries(), headers);
        return headers.build();
    }
}
