package io.coffer.gateway.api.s3;

import io.coffer.common.metadata.bucket.Origin;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.RequestOrigin;
import java.io.IOException;
import java.util.Objects;

/** Names a request in the change log and the history of its bucket. */
final class Attribution {
    private static final int MAX_AGENT_CHARS = 256;

    private Attribution() {}

    /** Runs an operation in a bucket that has a change log or a recovery window. */
    static S3Response handle(Operation operation, Request request, String hostId) throws RequestException, IOException {
        String agent = Objects.requireNonNullElse(request.headers().first("user-agent"), "");
        Origin origin = new Origin(
                operation.spec().name(),
                principal(request),
                request.peer().address().getAddress().getHostAddress(),
                request.id(),
                hostId,
                agent.substring(0, Math.min(agent.length(), MAX_AGENT_CHARS)));
        String accessKey = actor(request.identity());
        S3Response response = RequestOrigin.during(origin, accessKey, () -> operation.handle(request));
        return response.content() instanceof S3Response.Content.Slow(var document, var early)
                ? new S3Response(
                        response.status(),
                        response.headers(),
                        new S3Response.Content.Slow(
                                () -> RequestOrigin.during(origin, accessKey, document::make), early),
                        response.refusedPart())
                : response;
    }

    private static String principal(Request request) {
        Principal principal = request.identity().principal();
        return principal instanceof Principal.Anonymous ? "Anonymous" : "AWS:" + principal.userId();
    }

    /** The key of a session can be neither looked up nor disabled, so a session acts as the key or the person that began it. */
    private static String actor(Identity identity) {
        String key = identity instanceof Identity.Signed signed
                ? signed.standing().lineage().accessKey()
                : "";
        return key.isEmpty() ? identity.principal().arn() : key;
    }
}
