package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectOwnership;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.KeySamples;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.sender.Identity;
import java.util.Set;

/** Decides whether a sender may read or change every object that is or will be under a prefix of a bucket of its own account. Thread-safe. */
public final class FolderAccess {
    private static final Set<String> READ = Set.of("s3:GetObject");
    private static final Set<String> DELETE = Set.of("s3:DeleteObject", "s3:DeleteObjectVersion");
    private static final Set<String> DELETE_BUCKET = Set.of("s3:DeleteBucket", "s3:ForceDeleteBucket");

    private final AccessCheck access;
    private final ResourceFacts resources;

    public FolderAccess(AccessCheck access, ResourceFacts resources) {
        this.access = access;
        this.resources = resources;
    }

    /** Only policies count. An answer that depends on the tags of an object is a no, because tags differ from object to object. */
    public boolean mayReadAll(Request request, Bucket bucket, String prefix) throws RequestException {
        return allowsAll(request, READ, bucket, prefix);
    }

    public boolean allowsAll(Request request, Set<String> actions, Bucket bucket, String prefix)
            throws RequestException {
        for (String key : samples(request, bucket, prefix)) {
            if (!allows(request, actions, bucket, key)) {
                return false;
            }
        }
        return true;
    }

    /** The same for one key, and every object that will have it. */
    public boolean mayReadWhateverIsAt(Request request, Bucket bucket, String key) throws RequestException {
        return allows(request, READ, bucket, key);
    }

    public boolean allows(Request request, Set<String> actions, Bucket stored, String key) throws RequestException {
        Bucket bucket = stored.withSettings(
                stored.settings().with(new BucketSetting.OwnershipControls(ObjectOwnership.BUCKET_OWNER_ENFORCED)));
        return Permit.ANY.equals(access.ask(question(request, actions, bucket, key)));
    }

    void requirePurgeNotDenied(Request request, Bucket bucket) throws RequestException {
        Target whole = new Target.BucketTarget(bucket.name());
        boolean denied =
                access.askUnlessDenied(new AccessQuestion(request, DELETE_BUCKET, whole, bucket, null)) == null;
        for (String key : samples(request, bucket, "")) {
            denied = denied || access.askUnlessDenied(question(request, DELETE, bucket, key)) == null;
        }
        if (denied) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "A policy denies deleting this bucket, or some of its objects or versions. Remove that denial first.");
        }
    }

    /** The keys that stand for all keys under the prefix. */
    public Set<String> samples(Request request, Bucket bucket, String prefix) throws RequestException {
        RequestFacts facts = new RequestFacts(question(request, READ, bucket, prefix), resources, null, null);
        String tenant = request.identity() instanceof Identity.Signed signed
                ? signed.account().tenant()
                : "";
        Resource.InS3 everything = Resource.InS3.of(bucket, prefix, tenant);
        return KeySamples.under(everything, request.identity().rights(), resources.policy(bucket), facts);
    }

    private static AccessQuestion question(Request request, Set<String> actions, Bucket bucket, String key) {
        return new AccessQuestion(request, actions, new Target.ObjectTarget(bucket.name(), key), bucket, null);
    }
}
