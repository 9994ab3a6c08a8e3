package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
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
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives an object another key of its bucket, in one moment and without copying a byte. Amazon has it for directory buckets; here it is for all: in
 * one with versions it is a new version under the new key, and a delete marker over the old one.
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

    private final MetadataService metadata;
    private final Buckets buckets;
    private final AccessCheck access;

    public RenameObject(MetadataService metadata, Buckets buckets, AccessCheck access) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.access = access;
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

        SameGroup.require(bucket, key, source);
        Target from = new Target.ObjectTarget(bucket.name(), source);
        Permit permit = access.require(new AccessQuestion(request, MOVE, from, bucket, null));
        if (permit instanceof Permit.Nothing) {
            // What comes in between was not decided about.
            throw new RequestException(RequestError.NO_SUCH_KEY).with("Key", source);
        }
        VersionId version = permit instanceof Permit.Only(VersionId decided) ? decided : null;
        ClientToken token = token(request, bucket, source, sourceCondition, condition);
        try {
            PutReply reply = metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.RenameObject(
                            partition,
                            source,
                            version,
                            sourceCondition,
                            key,
                            condition,
                            bucket.versioning(),
                            bucket.owner(),
                            token));
            Headers.Builder response = new Headers.Builder();
            VersionIds.write(bucket, reply.version(), reply.nullVersion(), response);
            return S3Response.empty(200, response.build());
        } catch (RefusedException e) {
            throw switch (e.refusal()) {
                case PRECONDITION_FAILED -> WriteConditions.failed(RenameConditions.named(condition));
                case SOURCE_CONDITION_FAILED ->
                    WriteConditions.failed(RenameSource.HEADER + "-" + RenameConditions.named(sourceCondition));
                default -> ObjectErrors.refused(e, source, VersionSelector.LATEST);
            };
        }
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
        Checksummer checksummer = ChecksumAlgorithm.SHA256.newChecksummer();
        checksummer.update(StandardCharsets.UTF_8.encode(text));
        return checksummer.digest();
    }
}
