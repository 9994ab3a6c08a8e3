package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.RenameConditions;
import io.coffer.gateway.core.header.RenameSource;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.Rename;
import io.coffer.gateway.store.object.SealRenewals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Moves an object to another key of its bucket, atomically and without copying its bytes. Amazon offers this only for directory buckets; here it
 * works in every bucket. Between partitions the bytes move, so the response can begin before the rename ends.
 */
public final class RenameObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "RenameObject",
            Route.of("PUT", Route.Kind.OBJECT, "renameObject"),
            Set.of("s3:PutObject"),
            BodyPolicy.NONE);

    private static final Set<String> MOVE = Set.of("s3:GetObject", "s3:DeleteObject");
    private static final String TOKEN = "x-amz-client-token";
    private static final Pattern TOKENS = Pattern.compile("[!-~]{1,64}");

    private final ObjectService objects;
    private final Buckets buckets;
    private final AccessCheck access;
    private final SealRenewals seals;

    public RenameObject(ObjectService objects, Buckets buckets, AccessCheck access, SealRenewals seals) {
        this.objects = objects;
        this.buckets = buckets;
        this.access = access;
        this.seals = seals;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        Headers headers = request.headers();
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        Bucket bucket = buckets.of(request);
        String source = RenameSource.parse(headers.first(RenameSource.HEADER), bucket::isNamed);
        if (source.equals(key)) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "This rename request is illegal because it renames an object to itself.");
        }
        ObjectCondition sourceCondition = RenameConditions.ofSource(headers);
        ObjectCondition condition = RenameConditions.ofTarget(headers);

        Target from = new Target.ObjectTarget(bucket.name(), source);
        Permit permit = access.require(new AccessQuestion(request, MOVE, from, bucket, null));
        if (permit instanceof Permit.Nothing) {
            // The permit does not cover a version that is written meanwhile.
            throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", source);
        }
        VersionId version = permit instanceof Permit.Only(VersionId decided) ? decided : null;
        ClientToken token = token(request, bucket, source, sourceCondition, condition);
        Rename rename = new Rename(bucket, source, version, sourceCondition, key, condition, token);
        return objects.rename(rename)
                .map(reply -> response(bucket, reply))
                .orElseGet(() -> S3Response.slow(
                        () -> response(bucket, objects.transfers().rename(rename, seals))));
    }

    private static S3Response response(Bucket bucket, PutReply reply) {
        Headers.Builder response = new Headers.Builder();
        VersionIds.write(bucket, reply.version(), reply.nullVersion(), response);
        return S3Response.empty(200, response.build());
    }

    private static @Nullable ClientToken token(
            Request request, Bucket bucket, String source, ObjectCondition sourceCondition, ObjectCondition condition)
            throws RequestException {
        String token = request.headers().first(TOKEN);
        if (token == null) {
            return null;
        }
        if (!TOKENS.matcher(token).matches()) {
            throw RequestException.invalidArgument(
                    "A client token has 1 to 64 printable ASCII characters", TOKEN, token);
        }
        String account = request.identity() instanceof Identity.Signed who
                ? who.accountId().value()
                : "";
        ByteBuffer name = ByteBuffer.wrap(sha256(bucket.id() + "\n" + account + "\n" + token));
        byte[] parameters = sha256(source + "\n" + request.key() + "\n" + sourceCondition + "\n" + condition);
        return new ClientToken(name.getLong(), name.getLong(), ByteBuffer.wrap(parameters));
    }

    private static byte[] sha256(String text) {
        return ChecksumAlgorithm.SHA256.digest(text.getBytes(StandardCharsets.UTF_8));
    }
}
