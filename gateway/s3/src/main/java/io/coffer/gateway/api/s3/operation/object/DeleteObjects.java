package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.identity.MfaDelete;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.DeleteConditions;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.DeleteRequest;
import io.coffer.gateway.core.xml.DeleteResult;
import io.coffer.gateway.core.xml.DeleteResult.Outcome;
import io.coffer.gateway.store.object.ObjectErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Deletes up to 1,000 objects or versions. Each is authorised separately and has its own outcome. */
public final class DeleteObjects implements Operation {
    private static final Set<String> DELETE = Set.of("s3:DeleteObject");

    private static final Set<String> DELETE_AND_READ = Set.of("s3:DeleteObject", "s3:GetObject");

    private static final OperationSpec SPEC = new OperationSpec(
            "DeleteObjects",
            Route.of("POST", Route.Kind.BUCKET, "delete"),
            DELETE,
            BodyPolicy.document(S3Limits.MAX_LONG_DOCUMENT_BYTES),
            true);

    private final LockOverrides overrides;
    private final Buckets buckets;
    private final MfaDelete mfa;
    private final AccessCheck access;

    public DeleteObjects(LockOverrides overrides, Buckets buckets, AccessCheck access, MfaDelete mfa) {
        this.overrides = overrides;
        this.buckets = buckets;
        this.mfa = mfa;
        this.access = access;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        DeleteRequest asked = DeleteRequest.parse(Documents.readPromised(request));
        Bucket bucket = buckets.of(request);
        DeleteConditions.refuseBypass(request.headers(), bucket);
        boolean bypassing = DeleteConditions.bypasses(request.headers());
        Outcome[] outcomes = new Outcome[asked.objects().size()];
        List<Planned> plan = new ArrayList<>();
        Map<String, String> reasons = new HashMap<>();
        for (int i = 0; i < outcomes.length; i++) {
            DeleteRequest.Item item = asked.objects().get(i);
            try {
                DeleteTarget target = target(item, bypassing);
                Target.ObjectTarget object = new Target.ObjectTarget(bucket.name(), item.key());
                Set<String> actions = revealsObject(item) ? DELETE_AND_READ : DELETE;
                access.require(new AccessQuestion(request, actions, object, bucket, item.versionId()));
                plan.add(new Planned(i, item, target));
            } catch (RequestException e) {
                if (e.error() == RequestError.SLOW_DOWN) {
                    // Nothing is deleted yet, and clients repeat only a request that fails as a whole.
                    throw e;
                }
                outcomes[i] = failed(item, e);
                reasons.put(item.key(), e.why());
            }
        }
        if (!plan.isEmpty()) {
            request.notes().chargeDeferred();
        }
        List<DeleteReply> replies = overrides.deleteAll(
                request,
                bucket,
                mfa.admit(request, bucket, plan.stream().map(Planned::target).toList()));
        for (int i = 0; i < plan.size(); i++) {
            outcomes[plan.get(i).index()] = outcome(plan.get(i), replies.get(i));
        }
        List<Outcome> all = Arrays.stream(outcomes).map(Objects::requireNonNull).toList();
        request.notes().deleted(all);
        List<Outcome> told = all.stream()
                .filter(outcome -> !asked.quiet() || outcome instanceof Outcome.Failed)
                .toList();
        return withDenials(S3Response.xml(200, Headers.EMPTY, new DeleteResult(told).toXml()), told, reasons);
    }

    /** Tells the audit log how many keys were denied, and why the first one was. */
    private static S3Response withDenials(S3Response response, List<Outcome> told, Map<String, String> reasons) {
        List<Outcome.Failed> denied = told.stream()
                .flatMap(outcome -> outcome instanceof Outcome.Failed failed ? Stream.of(failed) : Stream.empty())
                .filter(failed -> failed.code().equals(RequestError.ACCESS_DENIED.code()))
                .toList();
        if (denied.isEmpty()) {
            return response;
        }
        Outcome.Failed first = denied.getFirst();
        String reason = reasons.getOrDefault(first.key(), "");
        return response.withRefusedPart(new RequestException(RequestError.ACCESS_DENIED)
                .because("denied keys: " + denied.size() + "; the first is " + first.key() + ": "
                        + (reason.isEmpty() ? first.message() : reason)));
    }

    /** A deletion that can be tried, and its place in the request. */
    private record Planned(int index, DeleteRequest.Item item, DeleteTarget target) {}

    /** Whether success or failure says what the object is like. */
    private static boolean revealsObject(DeleteRequest.Item item) {
        boolean ofAny = item.etag() == null || item.etag().equals("*");
        return !ofAny || item.size() != null || item.lastModifiedTime() != null;
    }

    private static DeleteTarget target(DeleteRequest.Item item, boolean bypassing) throws RequestException {
        if (item.key().isEmpty()) {
            throw new RequestException(RequestError.USER_KEY_MUST_BE_SPECIFIED);
        }
        Keys.check(item.key());
        return DeleteConditions.target(
                item.key(), version(item.versionId()), item.etag(), item.size(), item.lastModifiedTime(), bypassing);
    }

    /** A malformed version id is answered with NoSuchVersion. */
    private static @Nullable VersionSelector version(@Nullable String id) throws RequestException {
        if (id == null) {
            return null;
        }
        try {
            return VersionIds.parse(id);
        } catch (RequestException e) {
            throw new RequestException(RequestError.NO_SUCH_VERSION);
        }
    }

    private static Outcome outcome(Planned planned, DeleteReply reply) {
        Refusal refusal = reply.refusal();
        if (refusal != null) {
            return failed(planned.item(), ObjectErrors.refused(refusal, planned.target()));
        }
        String marker = reply.deleteMarker() && reply.version() != null
                ? VersionIds.text(reply.version(), reply.nullVersion())
                : null;
        return new Outcome.Deleted(planned.item().key(), planned.item().versionId(), reply.deleteMarker(), marker);
    }

    private static Outcome failed(DeleteRequest.Item item, RequestException e) {
        return new Outcome.Failed(item.key(), item.versionId(), e.error().code(), String.valueOf(e.getMessage()));
    }
}
