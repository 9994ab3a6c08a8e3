package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the buckets that requests name. Thread-safe. */
public final class Buckets {
    private static final String EXPECTED_OWNER = "x-amz-expected-bucket-owner";
    private static final String EXPECTED_SOURCE_OWNER = "x-amz-source-expected-bucket-owner";
    private static final Pattern ACCOUNT_ID = Pattern.compile("[0-9]{12}");

    private final MetadataService metadata;

    public Buckets(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** The bucket of the request's target. NoSuchBucket, or AccessDenied when it isn't whose the client expects. */
    public Bucket of(Request request) throws RequestException {
        Bucket authorized = request.authorizedBucket();
        Bucket bucket = authorized == null ? metadata.bucket(request.bucket(), request.tenant()) : authorized;
        checkOwner(bucket, request.headers().first(EXPECTED_OWNER));
        return bucket;
    }

    /** The bucket as it is now, because a request has found its bucket before it read its body. */
    public Bucket again(Bucket bucket) throws RequestException {
        return metadata.again(bucket);
    }

    /** AccessDenied when the source of a copy isn't whose the client expects. */
    static void checkSourceOwner(Bucket source, Request request) throws RequestException {
        checkOwner(source, request.headers().first(EXPECTED_SOURCE_OWNER));
    }

    private static void checkOwner(Bucket bucket, @Nullable String expected) throws RequestException {
        if (expected == null) {
            return;
        }
        if (!ACCOUNT_ID.matcher(expected).matches()) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_OWNER,
                    RequestError.INVALID_BUCKET_OWNER.message() + " [" + expected + "]");
        }
        if (!expected.equals(bucket.owner().value())) {
            throw new RequestException(RequestError.ACCESS_DENIED)
                    .because("the client expects another owner of the bucket than " + bucket.owner());
        }
    }
}
