package io.coffer.gateway.api.s3;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.metadata.RequestOrigin;
import java.io.IOException;

/** Runs an authorised operation, and keeps its decision valid while versions change. Thread-safe. */
record OperationRunner(AccessCheck access) {
    private static final String PUT_OBJECT = "s3:PutObject";

    /** A decision that depends on a version applies to no other. If a new version overtakes the operation, both are repeated. */
    S3Response run(Operation operation, Request decided, AccessQuestion question, CountedBody body, String hostId)
            throws RequestException, IOException {
        Request request = decided;
        Bucket bucket = decided.authorizedBucket();
        boolean isAttributed = bucket != null && RequestOrigin.isRecordedBy(bucket);
        for (int decisions = 1; ; decisions++) {
            try {
                return isAttributed ? Attribution.handle(operation, request, hostId) : operation.handle(request);
            } catch (RequestException e) {
                boolean again = e.error() == RequestError.SERVICE_UNAVAILABLE
                        && !request.permit().equals(Permit.ANY)
                        && (!body.touched() || request.notes().document() != null)
                        && decisions < Permit.MAX_DECISIONS;
                Permit now = again ? access.require(question) : request.permit();
                if (now.equals(request.permit())) {
                    throw mayReveal(e, operation.spec(), question)
                            ? e
                            : new RequestException(RequestError.ACCESS_DENIED)
                                    .because("the key does not exist, and the sender lacks s3:ListBucket");
                }
                request = request.with(now);
            }
        }
    }

    /**
     * A sender learns that a resource is missing only if it may list the bucket. A copy checks this itself for its source, which may
     * be in another bucket.
     */
    private boolean mayReveal(RequestException e, OperationSpec spec, AccessQuestion question) throws RequestException {
        boolean missing = e.error() == RequestError.NO_SUCH_KEY || e.error() == RequestError.NO_SUCH_VERSION;
        boolean copies = spec.actions().contains(PUT_OBJECT)
                && question.request().headers().contains(CopySource.HEADER);
        return !missing || copies || access.mayKnowWhatIsMissing(question);
    }
}
