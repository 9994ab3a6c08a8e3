package io.coffer.gateway.access.auth;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.ConditionKey;
import io.coffer.gateway.core.policy.Effort;
import io.coffer.gateway.core.policy.FactorFacts;
import io.coffer.gateway.core.policy.GivenFacts;
import io.coffer.gateway.core.policy.PolicyFacts;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.policy.ViewFacts;
import io.coffer.gateway.core.sender.Identity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the values of policy condition keys from a request and its resource, for one access decision. Used by that decision's
 * thread.
 */
final class RequestFacts implements PolicyFacts {
    private static final String V4 = "AWS4-HMAC-SHA256";
    private static final String V2 = "AWS";
    private static final String UNSIGNED = "UNSIGNED-PAYLOAD";

    /** A field that forms of version 4 have. */
    private static final String FORM_ALGORITHM = "x-amz-algorithm";

    /**
     * Actions of operations that act on the very version that was decided about. Amazon asks for no tags of what is overwritten or
     * deleted either.
     */
    private static final Set<String> ON_EXISTING = Set.of(
            "s3:DeleteObjectTagging",
            "s3:DeleteObjectVersionTagging",
            "s3:GetObject",
            "s3:GetObjectAcl",
            "s3:GetObjectAttributes",
            "s3:GetObjectLegalHold",
            "s3:GetObjectRetention",
            "s3:GetObjectTagging",
            "s3:GetObjectVersion",
            "s3:GetObjectVersionAcl",
            "s3:GetObjectVersionAttributes",
            "s3:GetObjectVersionTagging",
            "s3:PutObjectAcl",
            "s3:PutObjectLegalHold",
            "s3:PutObjectRetention",
            "s3:PutObjectTagging",
            "s3:PutObjectVersionAcl",
            "s3:PutObjectVersionTagging");

    private final AccessQuestion question;
    private final Request request;
    private final @Nullable Bucket bucket;
    private final @Nullable String prefix;
    private final ResourceFacts resources;
    private final EncryptionFacts encryption;
    private final @Nullable Turns turns;
    private @Nullable ObjectVersion version;
    private boolean looked;
    private @Nullable String copied;
    private String action = "";

    /**
     * @param prefix the value of {@code s3:prefix} in place of the request's own; null for that
     * @param turns in which a costly decision pauses; null for a call that has its turn already
     */
    RequestFacts(AccessQuestion question, ResourceFacts resources, @Nullable String prefix, @Nullable Turns turns) {
        this.turns = turns;
        this.question = question;
        this.request = question.request();
        this.bucket = question.bucket();
        this.prefix = prefix;
        this.resources = resources;
        this.encryption = new EncryptionFacts(question, resources);
    }

    AccessQuestion question() {
        return question;
    }

    EncryptionFacts encryption() {
        return encryption;
    }

    /** Which of the request's actions is decided about from now on. */
    void deciding(String next) {
        action = next;
    }

    /** The version that is acted on; null when there is none. Looked up once. */
    @Nullable
    ObjectVersion version() throws RequestException {
        String key = question.key();
        if (!looked && key != null && bucket != null) {
            version = resources.version(bucket, key, question.versionId());
            looked = true;
        }
        return version;
    }

    /** Returns the initiator of the addressed upload, or null if there is none. */
    @Nullable
    AccountId initiator() throws RequestException {
        String key = question.key();
        String upload = query(UploadIds.PARAMETER);
        return key == null || upload == null || bucket == null ? null : resources.initiator(bucket, key, upload);
    }

    /** That the request is allowed; of the version that was looked at, if one was. */
    Permit permit() {
        if (!looked) {
            return Permit.ANY;
        }
        return version == null ? Permit.NOTHING : new Permit.Only(version.version());
    }

    @Override
    public @Nullable String value(ConditionKey key) throws RequestException {
        return switch (key.name()) {
            case S3_PREFIX -> prefix == null ? query("prefix") : prefix;
            case S3_DELIMITER -> query("delimiter");
            case S3_MAX_KEYS -> maxKeys();
            case S3_ACL -> header("x-amz-acl");
            case S3_GRANT_READ -> header("x-amz-grant-read");
            case S3_GRANT_WRITE -> header("x-amz-grant-write");
            case S3_GRANT_READ_ACP -> header("x-amz-grant-read-acp");
            case S3_GRANT_WRITE_ACP -> header("x-amz-grant-write-acp");
            case S3_GRANT_FULL_CONTROL -> header("x-amz-grant-full-control");
            case S3_COPY_SOURCE -> copySource();
            case S3_METADATA_DIRECTIVE -> header("x-amz-metadata-directive");
            case S3_ENCRYPTION -> encryption.method();
            case S3_ENCRYPTION_KEY -> encryption.keyNames().stream().findFirst().orElse(null);
            case S3_CUSTOMER_ALGORITHM -> encryption.customerAlgorithm();
            case S3_STORAGE_CLASS -> header("x-amz-storage-class");
            case S3_WEBSITE_REDIRECT -> header("x-amz-website-redirect-location");
            case S3_OBJECT_OWNERSHIP -> header("x-amz-object-ownership");
            case S3_CONTENT_SHA256 -> contentSha256();
            case S3_VERSION_ID -> question.versionId();
            case S3_SIGNATURE_VERSION -> signatureVersion();
            case S3_SIGNATURE_AGE -> signatureAge();
            case S3_AUTH_TYPE -> authType();
            case S3_EXISTING_OBJECT_TAG -> existingTag(key.parameter());
            case S3_REQUEST_OBJECT_TAG -> requestTags().get(key.parameter());
            case S3_REQUEST_OBJECT_TAG_KEYS ->
                requestTags().keySet().stream().findFirst().orElse(null);
            case AWS_REQUEST_TAG -> question.bucketTags().get(key.parameter());
            case AWS_TAG_KEYS -> bucketTagKeys().stream().findFirst().orElse(null);
            case S3_LOCK_MODE -> lockMode();
            case S3_LOCK_UNTIL ->
                lockEnd() == 0 ? null : Instant.ofEpochMilli(lockEnd()).toString();
            case S3_LOCK_DAYS -> lockEnd() == 0 ? null : remainingDays(lockEnd());
            case S3_EVENT_HOLD -> eventHold().map(EventHold::status).orElse(null);
            case S3_EVENT_HOLD_DAYS ->
                eventHold()
                        .map(EventHold::duration)
                        .map(duration -> Integer.toString(duration.nominalDays()))
                        .orElse(null);
            case S3_LEGAL_HOLD -> legalHold();
            case S3_IF_MATCH -> header("If-Match");
            case S3_IF_NONE_MATCH -> header("If-None-Match");
            case S3_RESOURCE_ACCOUNT, AWS_RESOURCE_ACCOUNT ->
                Objects.toString(bucket == null ? principal().account() : bucket.owner(), null);
            case S3_LOCATION_CONSTRAINT -> locationConstraint();
            case S3_INVENTORY_FIELDS ->
                question.inventoryFields().stream().findFirst().orElse(null);
            case S3_CREATION_OPERATION -> createsObject();
            case AWS_SOURCE_IP -> GivenFacts.sourceIp(request.peer().address().getAddress());
            case S3_TLS_VERSION -> request.peer().tls();
            case AWS_SECURE_TRANSPORT -> Boolean.toString(request.secure());
            case AWS_CURRENT_TIME -> Instant.ofEpochMilli(request.nowMillis()).toString();
            case AWS_EPOCH_TIME -> Long.toString(TimeUnit.MILLISECONDS.toSeconds(request.nowMillis()));
            case AWS_MFA_AGE -> FactorFacts.age(principal(), TimeUnit.MILLISECONDS.toSeconds(request.nowMillis()));
            case AWS_USER_AGENT -> header("User-Agent");
            case AWS_REFERER -> header("Referer");
            case AWS_REQUESTED_REGION -> region();
            // The rest is about the sender, or belongs to services that aren't here.
            default -> otherValues(key).stream().findFirst().orElse(null);
        };
    }

    @Override
    public List<String> values(ConditionKey key) throws RequestException {
        if (key.name() == ConditionKey.Name.S3_REQUEST_OBJECT_TAG_KEYS) {
            return List.copyOf(requestTags().keySet());
        }
        if (key.name() == ConditionKey.Name.AWS_TAG_KEYS) {
            return bucketTagKeys();
        }
        if (key.name() == ConditionKey.Name.S3_INVENTORY_FIELDS) {
            return question.inventoryFields();
        }
        if (key.name() == ConditionKey.Name.S3_ENCRYPTION_KEY) {
            return encryption.keyNames();
        }
        return key.name() == ConditionKey.Name.OTHER ? otherValues(key) : PolicyFacts.super.values(key);
    }

    private List<String> otherValues(ConditionKey key) {
        if (key.equals(ViewFacts.KEY)) {
            return bucket != null && bucket.isView() ? List.of(bucket.name()) : List.of();
        }
        return principal().values(key);
    }

    @Override
    public void pause() throws RequestException {
        if (turns == null) {
            PolicyFacts.super.pause();
            return;
        }
        try (Turns.Turn _ = turns.enter(Party.of(request.identity(), bucket))) {
            Effort.rest();
        }
    }

    private @Nullable String query(String name) {
        return request.query().first(name);
    }

    /** As the listing takes it, which reads more spellings of a number than policies do. */
    private @Nullable String maxKeys() {
        String text = query("max-keys");
        try {
            return text == null ? null : Integer.toString(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return text;
        }
    }

    private @Nullable String header(String name) {
        return request.headers().first(name);
    }

    private Principal principal() {
        return request.identity().principal();
    }

    private @Nullable String locationConstraint() {
        AccessQuestion.NewBucket created = question.created();
        return created == null || created.constraint().isEmpty() ? null : created.constraint();
    }

    private @Nullable String region() {
        AccessQuestion.NewBucket created = question.created();
        if (created != null) {
            return created.region();
        }
        return bucket == null ? null : bucket.region();
    }

    /**
     * As policies write it, whatever a client encodes and however it spells the bucket: {@code bucket/key}. A bucket of another tenant than
     * the sender's is {@code tenant:bucket}.
     */
    private @Nullable String copySource() throws RequestException {
        String header = header(CopySource.HEADER);
        if (header == null) {
            return null;
        }
        CopySource source;
        try {
            source = request.copySource();
        } catch (RequestException e) {
            // The operation will refuse it.
            return header;
        }
        if (copied == null) {
            Bucket found = resources.bucket(source.bucket(), request.tenant());
            copied = found == null
                    ? source.bucket()
                    : found.nameIn(request.identity().tenant());
        }
        return copied + '/' + source.key();
    }

    private @Nullable String contentSha256() {
        String sent = header("x-amz-content-sha256");
        if (sent != null) {
            return sent;
        }
        return isPresigned() && V4.equals(signatureVersion()) ? UNSIGNED : null;
    }

    private boolean isPresigned() {
        QueryParameters query = request.query();
        return V4Claim.isIn(query) || V2Verifier.isIn(query);
    }

    /** Whether the request is signed in a way that leaves its host name open to change. The policy of a form names its bucket anyway. */
    boolean leavesHostUnsigned() {
        return V2.equals(signatureVersion()) && !isForm();
    }

    private @Nullable String signatureVersion() {
        if (!(request.identity() instanceof Identity.Signed)) {
            return null;
        }
        return isSignedByV2(request) ? V2 : V4;
    }

    static boolean isSignedByV2(Request request) {
        if (!(request.identity() instanceof Identity.Signed)) {
            return false;
        }
        String authorization = request.headers().first("Authorization");
        if (authorization != null) {
            return !authorization.startsWith(V4);
        }
        return !V4Claim.isIn(request.query())
                && (V2Verifier.isIn(request.query()) || !request.headers().contains(FORM_ALGORITHM));
    }

    /** A signed request with no signature in its headers or query is a form. */
    private boolean isForm() {
        return request.identity() instanceof Identity.Signed && header("Authorization") == null && !isPresigned();
    }

    private @Nullable String authType() {
        if (!(request.identity() instanceof Identity.Signed)) {
            return null;
        }
        if (isForm()) {
            return "POST";
        }
        return isPresigned() ? "REST-QUERY-STRING" : "REST-HEADER";
    }

    /** Milliseconds since it was signed; unknown of a link or a form of version 2, which say only when they end. */
    private @Nullable String signatureAge() {
        if (!(request.identity() instanceof Identity.Signed)) {
            return null;
        }
        Headers headers = request.headers();
        String time = V4Claim.isIn(request.query())
                ? query("X-Amz-Date")
                : headers.contains("x-amz-date") || isForm() ? headers.first("x-amz-date") : headers.first("Date");
        if (time == null) {
            return null;
        }
        OptionalLong signed = SignatureTime.parse(time);
        return signed.isEmpty() ? null : Long.toString(Math.max(0, request.nowMillis() - signed.getAsLong()));
    }

    private @Nullable String existingTag(String tag) throws RequestException {
        ObjectVersion existing = ON_EXISTING.contains(action) ? version() : null;
        return existing == null ? null : existing.attributes().tags().get(tag);
    }

    /** Malformed input yields no tags, because the operation refuses it. */
    private Map<String, String> requestTags() {
        if (question.change() instanceof VersionChange.Tags(Map<String, String> changed)) {
            return changed;
        }
        try {
            return request.write().tags().tags();
        } catch (RequestException e) {
            return Map.of();
        }
    }

    private List<String> bucketTagKeys() {
        return action.equals("s3:UntagResource")
                ? request.query().all("tagKeys")
                : List.copyOf(question.bucketTags().keySet());
    }

    private @Nullable String lockMode() {
        if (question.change() instanceof VersionChange.Retention retention) {
            RetentionMode mode = retention.mode();
            return mode == null ? null : mode.name();
        }
        return request.write().retentionMode();
    }

    /** Milliseconds since 1970; 0 for none, or one that isn't well-formed: the operation refuses that. */
    private long lockEnd() {
        if (question.change() instanceof VersionChange.Retention retention) {
            return retention.untilMillis();
        }
        return request.write().retentionEndMillis();
    }

    private Optional<EventHold> eventHold() {
        return Optional.ofNullable(
                question.change() instanceof VersionChange.Retention retention
                        ? retention.eventHold()
                        : request.write().eventHold());
    }

    private String remainingDays(long endMillis) {
        long millis = Math.max(0, endMillis - request.nowMillis());
        return Long.toString(Math.ceilDiv(millis, TimeUnit.DAYS.toMillis(1)));
    }

    private @Nullable String legalHold() {
        if (question.change() instanceof VersionChange.LegalHold(boolean hold)) {
            return hold ? "ON" : "OFF";
        }
        return request.write().legalHold();
    }

    /** Applies to writes only. Neither uploading a part nor starting an upload creates an object, but a check stands for a creation. */
    private @Nullable String createsObject() {
        QueryParameters query = request.query();
        boolean post = request.method().equals("POST");
        if (!post && !request.method().equals("PUT")) {
            return null;
        }
        return Boolean.toString(
                query.contains("uploadId")
                        ? post
                        : !query.contains("uploads") || request.headers().contains(UploadCheck.HEADER));
    }
}
