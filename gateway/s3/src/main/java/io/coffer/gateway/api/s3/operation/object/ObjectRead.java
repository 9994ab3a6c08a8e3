package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.PartNumbers;
import io.coffer.gateway.api.s3.operation.VersionRevisions;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CustomerKey;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.ReadConditions;
import io.coffer.gateway.core.header.RequestedRange;
import io.coffer.gateway.core.header.ResponseOverrides;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.ResumableRead;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.tier.Restores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps that GetObject and HeadObject share: they select the version and the range, evaluate the conditions and build the headers. Errors come
 * in this order: a malformed request, a missing object, a failed condition, an unsatisfiable range.
 */
final class ObjectRead {
    private static final int OK = 200;
    private static final int PARTIAL_CONTENT = 206;
    private static final int NOT_MODIFIED = 304;

    private static final Set<String> READ_TAGS = Set.of("s3:GetObjectTagging");
    private static final Set<String> READ_RETENTION = Set.of("s3:GetObjectRetention");
    private static final Set<String> READ_HOLD = Set.of("s3:GetObjectLegalHold");

    private final ObjectService objects;
    private final Buckets buckets;
    private final AccessCheck access;
    private final ObjectEncryption encryption;
    private final ExpiryHeaders expiry;
    private final ReplicationHeader replication;

    ObjectRead(
            ObjectService objects,
            Buckets buckets,
            AccessCheck access,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        this.objects = objects;
        this.buckets = buckets;
        this.access = access;
        this.encryption = encryption;
        this.expiry = expiry;
        this.replication = new ReplicationHeader(expiry.documents());
    }

    /**
     * The result of the lookup.
     *
     * @param status 200, 206 or 304
     * @param length the length of the body; a 304 has none
     * @param keys the object's data keys; null if it is not encrypted
     */
    record Found(
            int status,
            Headers headers,
            long length,
            Bucket bucket,
            ObjectReply reply,
            @Nullable DataKeys keys) {
        boolean hasBody() {
            return status != NOT_MODIFIED;
        }
    }

    /** @param withBytes whether the answer's runs are wanted; a HEAD of the whole does without */
    Found find(Request request, boolean withBytes) throws RequestException {
        Headers headers = request.headers();
        String key = request.key();
        Keys.check(key);
        UnofferedHeaders.refuse(headers);
        EncryptionHeaders.refuseMethod(headers);
        VersionSelector version = VersionIds.of(request.query().first(VersionIds.PARAMETER));
        Map<String, String> overrides =
                ResponseOverrides.parse(request.query()::first, request.identity() instanceof Identity.Signed);
        int part = PartNumbers.ofRead(request);
        String rangeHeader = headers.first("Range");
        if (part > 0 && rangeHeader != null) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "Cannot specify both Range header and partNumber query parameter");
        }
        RequestedRange range =
                rangeHeader == null ? null : RequestedRange.parse(rangeHeader).orElse(null);

        Bucket bucket = buckets.of(request);
        ByteSelection whole = withBytes ? new ByteSelection.Range(0, Long.MAX_VALUE) : ByteSelection.NONE;
        Checked checked = lookUp(request, bucket, version, selection(part, range, whole));
        if (range != null && checked.modified() && !checked.isRangeCurrent(headers)) {
            // The key may have another version by now, or none.
            range = null;
            checked = lookUp(request, bucket, version, whole);
        }
        ObjectReply reply = checked.reply();
        ObjectVersion found = reply.version();
        DataKeys keys = checked.keys();
        if (!checked.modified()) {
            return new Found(NOT_MODIFIED, ObjectHead.notModified(bucket, found), 0, bucket, reply, keys);
        }
        if (range instanceof RequestedRange.Suffix(long last) && last > 0 && found.size() == 0) {
            // All bytes that there are, which is how programs begin that read a file from its end.
            range = null;
        }
        if (range != null && reply.length() == 0) {
            throw unsatisfiable(String.valueOf(rangeHeader), found.size());
        }
        long length = range == null && part == 0 ? found.size() : reply.length();
        Headers.Builder response = new Headers.Builder();
        ObjectHead.write(bucket, found, shown(request, bucket, found.attributes()), overrides, response);
        Optional<VersionRestore> restore = objects.lookup().restores().of(bucket, found);
        if (withBytes) {
            Restores.requireReadable(found, restore);
        }
        restore.ifPresent(known -> ObjectHead.restore(known, response));
        ObjectEncryption.write(request, found, response);
        replication.write(bucket, found, response);
        AppendableObjects.write(found, request.switches(), response);
        if (headers.contains(Revisions.HEADER)) {
            // Only on request, so that ordinary reads compute no hash.
            response.add(Revisions.HEADER, VersionRevisions.ofMetadata(found.etag(), found.attributes()));
        }
        if (version instanceof VersionSelector.Latest) {
            expiry.ofObject(bucket, key, found.size(), found.attributes().tags(), found.writtenMillis(), response);
        }
        boolean partial = (range != null || part > 0) && length > 0;
        if (partial) {
            response.add(
                    "Content-Range",
                    "bytes " + reply.offset() + "-" + (reply.offset() + length - 1) + "/" + found.size());
        }
        if (part > 0 && found.parts() > 0) {
            response.add("x-amz-mp-parts-count", Integer.toString(found.parts()));
        }
        if (range == null && ChecksumFields.askedFor(headers)) {
            int number = reply.part() == 0 ? part : reply.part();
            checksum(bucket, found, version, number, response);
        }
        return new Found(partial ? PARTIAL_CONTENT : OK, response.build(), length, bucket, reply, keys);
    }

    /**
     * A version that the request may read.
     *
     * @param modified false if the client has it already
     */
    private record Checked(ObjectReply reply, @Nullable DataKeys keys, boolean modified) {
        boolean isRangeCurrent(Headers headers) {
            return ReadConditions.isRangeCurrent(
                    headers, reply.version().etag(), reply.version().date());
        }
    }

    /** Looks a version up and makes every check that depends on it. */
    private Checked lookUp(Request request, Bucket bucket, VersionSelector version, ByteSelection selection)
            throws RequestException {
        ResumableRead resumable = request.notes().resumable();
        ObjectReply reply = resumable != null && selection instanceof ByteSelection.Range range
                ? objects.resume(bucket, request.key(), resumable, range, new PermittedVersion(request))
                : objects.get(bucket, request.key(), version, selection, new PermittedVersion(request));
        ObjectVersion found = reply.version();
        request.notes().reads(found);
        if (!request.notes().joinsSegments()) {
            ContentHeaders.refuseManifest(found.attributes());
        }
        DataKeys keys = encryption.ofRead(request, found, CustomerKey.Place.TARGET);
        ReadConditions conditions = ReadConditions.of(request.headers());
        return switch (conditions.check(found.etag(), found.date(), request.nowMillis())) {
            case ReadConditions.Outcome.Holds() -> new Checked(reply, keys, true);
            case ReadConditions.Outcome.NotModified _ -> new Checked(reply, keys, false);
            case ReadConditions.Outcome.Failed(String condition) ->
                throw new RequestException(RequestError.PRECONDITION_FAILED).with("Condition", condition);
        };
    }

    /**
     * The attributes that the client may see. A read shows tags, retention and holds only with the permission to get
     * them.
     */
    private ObjectAttributes shown(Request request, Bucket bucket, ObjectAttributes all) throws RequestException {
        VersionLock lock = all.lock();
        if (all.tags().isEmpty() && lock.equals(VersionLock.NONE)) {
            return all;
        }
        Map<String, String> tags = !all.tags().isEmpty() && may(request, bucket, READ_TAGS) ? all.tags() : Map.of();
        boolean tellsHold = (lock.hold() || lock.released()) && may(request, bucket, READ_HOLD);
        VersionLock told = (lock.mode() == null || may(request, bucket, READ_RETENTION)
                        ? lock.at(request.nowMillis())
                        : VersionLock.NONE)
                .withHoldOf(tellsHold ? lock : VersionLock.NONE);
        return all.withTags(tags).withLock(told);
    }

    private boolean may(Request request, Bucket bucket, Set<String> actions) throws RequestException {
        String versionId = request.query().first(VersionIds.PARAMETER);
        return access.ask(new AccessQuestion(request, actions, request.target(), bucket, versionId)) != null;
    }

    private static ByteSelection selection(int part, @Nullable RequestedRange range, ByteSelection whole) {
        if (part > 0) {
            return new ByteSelection.Part(part);
        }
        return switch (range) {
            case null -> whole;
            case RequestedRange.Suffix(long length) -> new ByteSelection.Suffix(length);
            case RequestedRange.Slice(long first, long last) ->
                new ByteSelection.Range(first, last == Long.MAX_VALUE ? Long.MAX_VALUE - first : last - first + 1);
        };
    }

    private static RequestException unsatisfiable(String range, long size) {
        return new RequestException(RequestError.INVALID_RANGE)
                .with("RangeRequested", range)
                .with("ActualObjectSize", Long.toString(size))
                .withHeader("Content-Range", "bytes */" + size);
    }

    /**
     * A range has no checksum; a part has its own, where the parts have any.
     *
     * @param part the number with which the part was uploaded; 0 for the whole object
     */
    private void checksum(
            Bucket bucket, ObjectVersion found, VersionSelector version, int part, Headers.Builder response)
            throws RequestException {
        StoredChecksum checksum = found.checksum();
        if (part == 0 || found.parts() == 0 || checksum == null) {
            ChecksumFields.write(checksum, found.parts(), response);
            return;
        }
        List<ObjectPart> parts = objects.lookup()
                .parts(bucket, found.key(), version, part - 1, 1)
                .parts();
        StoredChecksum own = parts.isEmpty() ? null : parts.getFirst().checksum();
        if (own != null && own.algorithm() == checksum.algorithm()) {
            ChecksumFields.writePart(own, checksum.type(), response);
        }
    }
}
